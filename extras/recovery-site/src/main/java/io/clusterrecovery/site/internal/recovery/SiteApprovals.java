package io.clusterrecovery.site.internal.recovery;

import io.clusterrecovery.Master;
import io.clusterrecovery.k8s.ControlPlane;
import io.clusterrecovery.k8s.CsrApprover;
import io.clusterrecovery.k8s.Machines;
import io.clusterrecovery.site.internal.nodes.Approvers;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Builds the approval of the new masters' certificate requests. */
public record SiteApprovals(Site site, SiteSettings settings) {
  CsrApprover approver(List<Master> masters, Instant restoredAt) {
    return approverBuilder(masters).createdAfter(restoredAt).build();
  }

  public CsrApprover.Builder approverBuilder(List<Master> masters) {
    List<String> vacant =
        Stream.concat(
                site.lostNames().stream(),
                masters.stream().filter(this::hasOnlyItsMachine).map(Master::name))
            .distinct()
            .toList();
    return approverBuilder(
        masters, vacant, master -> Machines.withAddresses(settings.kubernetes(), master));
  }

  /** {@return the same without what only the API knows} It is for a plan ahead of the restore. */
  public CsrApprover.Builder approverBeforeRestore(List<Master> masters) {
    return approverBuilder(masters, site.lostNames(), master -> master);
  }

  /** A new host's own Machine can be older than the run, and must not hold its request. */
  private boolean hasOnlyItsMachine(Master master) {
    return Machines.withAddresses(
                settings.kubernetes(), new Master(master.name(), master.address()))
            .addresses()
            .contains(master.name())
        && ControlPlane.findRegistration(settings.kubernetes(), master.name()).isEmpty();
  }

  private CsrApprover.Builder approverBuilder(
      List<Master> masters, List<String> vacant, UnaryOperator<Master> completing) {
    boolean keysOnHosts = settings.keysOnHosts() || settings.platform().keysOnHosts();
    CsrApprover.Builder approver =
        new Approvers(settings.kubernetes(), settings.limits())
            .admitting(
                masters,
                vacant,
                master -> keysOnHosts ? Optional.of(site.host(master)) : Optional.empty(),
                completing);
    settings.requester().ifPresent(approver::requester);
    return approver;
  }
}

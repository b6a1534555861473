package io.clusterrecovery.site.internal.operations;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.EtcdStore;
import io.clusterrecovery.etcd.internal.shared.LastRestore;
import io.clusterrecovery.internal.shared.net.DnsName;
import io.clusterrecovery.internal.shared.plan.Composition;
import io.clusterrecovery.internal.shared.plan.Filling;
import io.clusterrecovery.k8s.ClusterCleaner;
import io.clusterrecovery.k8s.CsrApprover;
import io.clusterrecovery.k8s.Readiness;
import io.clusterrecovery.site.internal.platform.KubeadmGrowth;
import io.clusterrecovery.site.internal.recovery.NamedStep;
import io.clusterrecovery.site.internal.recovery.Site;
import io.clusterrecovery.site.internal.recovery.SiteApprovals;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The operations and waits at the Kubernetes API. They need the time of the restore, which the
 * runbook or the survivor's record tells them when they plan.
 */
public record FilledKubernetes(Succession succession, Site site) {
  private static final String API = "wait for the API";
  private static final String NODES = "wait for the nodes";

  public CsrApprover.Builder approver() {
    return new ByRun<CsrApprover.Builder>() {
      @Override
      public CsrApprover.Builder base() {
        return site.parts().approvals().approverBuilder(List.of());
      }

      @Override
      public <R> Prepared<R> prepare(
          RunContext run, String operation, Function<CsrApprover.Builder, RecoveryStep<R>> build) {
        return succession.prepare(
            run,
            operation,
            masters -> build.apply(approver(masters, run)),
            FilledKubernetes.this::previewApproval);
      }
    }.attachTo(CsrApprover.on(site.kubernetes()));
  }

  private CsrApprover.Builder approver(List<Master> masters, RunContext run) {
    Composition.Earlier earlier = succession.declare(run);
    SiteApprovals approvals = site.parts().approvals();
    CsrApprover.Builder approver =
        earlier.willRestore()
            ? approvals.approverBeforeRestore(masters)
            : approvals.approverBuilder(masters);
    if (site.settings().joinsByKubeadm()
        && !Composition.hasEarlierWork(run)
        && earlier.restoredAt().isEmpty()) {
      approver.warn(KubeadmGrowth.APPROVAL_COMES_LATER);
    }
    Optional<LastRestore> recorded =
        earlier.restoredAt().isPresent() || earlier.willRestore()
            ? Optional.empty()
            : findRestore(run);
    return recorded
        .map(restore -> approver.createdAfter(restore.begun()))
        .orElseGet(approver::createdAfterRestore);
  }

  private Plan previewApproval(
      RunContext run,
      String operation,
      List<Master> there,
      Function<List<Master>, RecoveryStep<?>> step) {
    Plan.Builder plan = Plan.of(operation, site.kubernetes().getBasePath());
    for (String name : succession.masters().names()) {
      plan.change(
          Change.of(
                  "approve/" + name,
                  "approve the certificate requests of " + name,
                  name,
                  "pending",
                  "issued")
              .withoutUndo());
      if (!DnsName.isNodeName(name)) {
        plan.refuse(
            Code.STEP_REFUSED,
            "'%s' cannot be the name of a node.".formatted(name),
            "Use lower-case letters, digits, '-' and '.'.");
      }
    }
    return plan.build();
  }

  public ClusterCleaner.Builder cleaner() {
    return new ByRun<ClusterCleaner.Builder>() {
      @Override
      public ClusterCleaner.Builder base() {
        return ClusterCleaner.on(site.kubernetes());
      }

      @Override
      public <R> Prepared<R> prepare(
          RunContext run,
          String operation,
          Function<ClusterCleaner.Builder, RecoveryStep<R>> build) {
        Composition.Earlier earlier = succession.declare(run);
        if (Composition.hasEarlierWork(run)) {
          return Composition.defer(previewCleaning(operation), "the earlier steps come first");
        }
        ClusterCleaner.Builder whole =
            site.parts()
                .cleaning()
                .withoutTime(succession.masters().find())
                .store(EtcdStore.of(site.etcd()));
        findRestore(run)
            .map(LastRestore::verified)
            .or(earlier::restoredAt)
            .ifPresent(whole::restoredAt);
        return build.apply(whole).prepare(run);
      }
    }.attachTo(ClusterCleaner.on(site.kubernetes()));
  }

  private Plan previewCleaning(String operation) {
    Plan.Builder plan = Plan.of(operation, site.kubernetes().getBasePath());
    site.lostNames()
        .forEach(name ->
            plan.change(
                Change.of(
                        "clean/" + name,
                        "delete the old node and leases of " + name,
                        name,
                        "left over",
                        "gone")
                    .withoutUndo()));
    return plan.build();
  }

  public RecoveryStep<Readiness> api() {
    return waiting(API, "the API", _ -> site.parts().waits().apiAlone());
  }

  public RecoveryStep<Readiness> nodes() {
    List<String> names =
        Stream.concat(Stream.of(site.survivor().name()), succession.masters().names().stream())
            .filter(_ -> site.settings().layout().stacked())
            .toList();
    return waiting(
        NODES,
        String.join(", ", names),
        run ->
            site.parts()
                .waits()
                .controlPlane()
                .nodes(names)
                .heartbeatAfter(
                    findRestore(run).map(LastRestore::verified).orElseGet(run.clock()::now))
                .build());
  }

  /** A look at an API without etcd would only take time. */
  private static RecoveryStep<Readiness> waiting(
      String operation, String target, Function<RunContext, RecoveryStep<Readiness>> wait) {
    return new NamedStep<>(
        operation,
        run ->
            Composition.hasEarlierWork(run)
                ? Composition.defer(
                    Plan.of(operation, target).build(), "the earlier steps come first")
                : wait.apply(run).prepare(run));
  }

  private Optional<LastRestore> findRestore(RunContext run) {
    return LastRestore.on(site.host(site.survivor()), run.clock());
  }

  private abstract class ByRun<B> extends Filling<B> {
    @Override
    public boolean hasNewMasters() {
      return succession.masters().any();
    }

    @Override
    public Optional<B> findWhole() {
      return Optional.empty();
    }
  }
}

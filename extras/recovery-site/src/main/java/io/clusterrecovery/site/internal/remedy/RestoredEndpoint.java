package io.clusterrecovery.site.internal.remedy;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.LostMastersRecoveryBuilder;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryPart;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.RestoreResult;
import io.clusterrecovery.internal.shared.master.MasterSetUp;
import io.clusterrecovery.internal.shared.net.Certificates;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.internal.shared.threads.UnreadNotes;
import io.clusterrecovery.site.internal.cluster.Cluster;
import io.clusterrecovery.site.internal.recovery.EndpointMove;
import io.clusterrecovery.site.internal.recovery.LazyApiClient;
import io.clusterrecovery.site.internal.recovery.Site;
import java.security.cert.CertificateException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Moves kubeadm's endpoint to the survivor, if the restored data has an address that cannot lead
 * there.
 *
 * @param vacated the old addresses of masters that have moved
 */
public record RestoredEndpoint(Cluster cluster, Site site, List<Master> vacated) {
  private static final String TITLE = "correct the stored endpoint";

  public void addTo(LostMastersRecoveryBuilder<RestoreResult> recovery) {
    recovery
        .after(
            RecoveryPart.API,
            TITLE,
            found ->
                new RecoveryStep<Boolean>() {
                  @Override
                  public String operation() {
                    return TITLE;
                  }

                  @Override
                  public List<RemoteHost> hosts() {
                    return staying().stream().map(site::host).toList();
                  }

                  @Override
                  public Prepared<Boolean> prepare(RunContext run) {
                    Plan.Builder plan = Plan.of(TITLE, site.survivor().name());
                    Optional<Consumer<RunContext>> move =
                        EndpointMove.find(
                                cluster,
                                endpoint -> findOwner(endpoint, found.restored()),
                                staying())
                            .map(one -> one.addTo(plan));
                    return new Prepared<>(
                        plan.build(),
                        acting -> {
                          move.ifPresent(action -> action.accept(acting));
                          site.settings().client().ifPresent(LazyApiClient::forget);
                          return move.isPresent();
                        });
                  }
                })
        .describe(
            TITLE,
            "if it is a master's old address, change it to %s; workers then need that address"
                .formatted(site.survivor().address()));
  }

  private List<Master> staying() {
    return Stream.concat(
            Stream.of(site.survivor()),
            site.deadHosts().leaveOutOf(site.settings().layout().rejoining()).stream())
        .toList();
  }

  private Optional<Master> findOwner(String endpoint, RestoreResult restored) {
    if (!Master.isIpAddress(endpoint)
        || staying().stream().anyMatch(master -> MasterIdentity.of(master).hasAddress(endpoint))) {
      return Optional.empty();
    }
    String name =
        restored.formerMembers().stream()
            .filter(old ->
                old.started() && MasterIdentity.ofHost(List.of(endpoint)).isAt(old.peerUrls()))
            .map(EtcdMember::name)
            .findFirst()
            .orElse("old-master");
    return vacated.stream()
        .filter(old -> MasterIdentity.of(old).hasAddress(endpoint))
        .findFirst()
        .or(() ->
            certificateLacks(endpoint)
                ? Optional.of(new Master(name, endpoint))
                : Optional.empty());
  }

  /**
   * A host that was set up for that endpoint has it in its certificate, also if it is a load
   * balancer's.
   */
  private boolean certificateLacks(String address) {
    Optional<byte[]> file =
        site.host(site.survivor()).read(MasterSetUp.USUAL_CERTIFICATES + "/apiserver.crt");
    try {
      return file.isPresent()
          && Stream.ofNullable(Certificates.first(file.get()).getSubjectAlternativeNames())
              .flatMap(Collection::stream)
              .noneMatch(
                  name -> MasterIdentity.isSameAddress(String.valueOf(name.get(1)), address));
    } catch (CertificateException e) {
      UnreadNotes.add("whether the cluster's endpoint has to move", FailureText.of(e));
      return false;
    }
  }
}

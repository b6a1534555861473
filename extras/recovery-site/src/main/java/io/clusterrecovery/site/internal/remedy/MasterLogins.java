package io.clusterrecovery.site.internal.remedy;

import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.host.FailedObservation;
import io.clusterrecovery.internal.shared.host.FailedObservation.Reach;
import io.clusterrecovery.internal.shared.host.HostLogin;
import io.clusterrecovery.internal.shared.host.PortProbe;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.internal.shared.plan.OpenTasks;
import io.clusterrecovery.internal.shared.plan.Task;
import io.clusterrecovery.internal.shared.plan.TaskSubject;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.site.ClusterHost;
import io.clusterrecovery.site.MasterChange;
import io.clusterrecovery.site.internal.cluster.Cluster;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The logins to the masters of a {@link MasterChange}.
 *
 * @param failures those of the other masters that were asked, in the order of the description
 */
public record MasterLogins(
    Cluster cluster, List<ClusterHost> answering, Map<ClusterHost, FailedObservation> failures) {
  /** A host with the address of a new master is that master, and no longer the described one. */
  public static MasterLogins attempt(Cluster cluster, List<Master> fresh) {
    List<ClusterHost> asked =
        cluster.etcdHosts().stream()
            .filter(host ->
                fresh.stream()
                    .noneMatch(master -> MasterIdentity.isSameHost(master, host.master())))
            .toList();
    List<Optional<FailedObservation>> results =
        Concurrently.map(
            asked, host -> HostLogin.attempt(cluster.connections().briefly(host.master())));
    Map<ClusterHost, FailedObservation> failures = new LinkedHashMap<>();
    asked.forEach(
        host -> results.get(asked.indexOf(host)).ifPresent(look -> failures.put(host, look)));
    return new MasterLogins(
        cluster, asked.stream().filter(host -> !failures.containsKey(host)).toList(), failures);
  }

  /** Refuses unless one of the masters that stay has answered. */
  public void requireAnyOf(List<ClusterHost> staying) {
    if (failures.keySet().containsAll(staying)) {
      FailedObservation look = Objects.requireNonNull(failures.get(staying.get(0)));
      throw Refusals.refused(
          Code.ETCD_UNREACHABLE,
          "The SDK cannot log in to any master that stays, so it cannot ask etcd. "
              + look.about(staying.get(0).name()),
          look.why().next() + " 'recover diagnose' shows the state of each host.");
    }
  }

  /** Refuses unless each master that joins again has answered. */
  public void requireAllOf(List<ClusterHost> rejoining) {
    failures.forEach((host, look) -> {
      if (rejoining.contains(host)) {
        throw Refusals.refused(
            Code.HOST_UNREACHABLE,
            "The SDK cannot log in to %s, so that host cannot join again. %s"
                .formatted(host.name(), look.why().found()),
            look.why().next() + " If the host is gone, name a new host in its place.");
      }
    });
  }

  /**
   * {@return what a plan says of the hosts without a login} etcd turns a removed member away, so a
   * leaving host that is on is a task, and no reason to refuse.
   *
   * @param witness the master that tries the SSH ports of the leaving hosts, in this call
   */
  public Consumer<Plan.Builder> examine(List<ClusterHost> leaving, ClusterHost witness) {
    List<ClusterHost> on =
        Concurrently.map(leaving, host -> Optional.of(host).filter(one -> isOn(one, witness)))
            .stream()
            .flatMap(Optional::stream)
            .toList();
    return plan ->
        failures.forEach((host, look) -> {
          if (on.contains(host)) {
            plan.warn(
                "%s is on, and the SDK cannot log in. So it has not compared the data there, and does not fence that host."
                    .formatted(host.name()));
          }
          if (on.contains(host) || (leaving.contains(host) && isOldMaster(host))) {
            OpenTasks.plan(
                plan,
                Task.about(
                    TaskSubject.UNFENCED_HOST.of(cluster.connect(host.name()).name()),
                    "Stop etcd and the API server on %s for good, or switch that host off."
                        .formatted(host.name())));
          }
          if (on.contains(host) || look.reach() != Reach.SILENT) {
            look.tell(host.name(), plan);
          }
        });
  }

  /** The SDK leaves such a host alone, because its peers are not among the described masters. */
  private boolean isOldMaster(ClusterHost host) {
    return cluster
        .scope()
        .hintAt(host.master())
        .filter(hint -> hint.data().likeMaster() && hint.data().dropped())
        .isPresent();
  }

  private boolean isOn(ClusterHost host, ClusterHost witness) {
    FailedObservation look = failures.get(host);
    return look != null
        && look.isOn(() ->
            PortProbe.findsSsh(
                cluster.connect(witness.name()),
                cluster.connect(host.name()),
                List.of(host.master().address())));
  }
}

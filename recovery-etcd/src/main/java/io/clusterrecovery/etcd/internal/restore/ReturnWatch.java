package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Refusal;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.members.Sighting;
import io.clusterrecovery.internal.shared.plan.Permissions;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The look by which a run finds out, until its end, whether the old cluster has returned. A member
 * that has joined meanwhile can have an old one's address. So a sign of life counts only against
 * the member list of that moment. Thread-safe.
 */
final class ReturnWatch {
  private final EtcdEndpoints cluster;
  private final List<String> restored;
  private final Function<List<EtcdMember>, List<Sighting>> findRunning;
  private volatile List<EtcdMember> present;

  /**
   * Makes no look yet.
   *
   * @param restored the names of the restored cluster's members so far
   * @param present those members, as far as the caller has read them
   * @param findRunning asks the places, beside these members of the restored cluster
   */
  ReturnWatch(
      EtcdEndpoints cluster,
      List<String> restored,
      List<EtcdMember> present,
      Function<List<EtcdMember>, List<Sighting>> findRunning) {
    this.cluster = cluster;
    this.restored = restored;
    this.present = present;
    this.findRunning = findRunning;
  }

  /** Lets the run ask. */
  void handTo(RunContext run, String name) {
    Permissions.of(run).watchOldCluster(name, this::findRefusal);
  }

  private Optional<Refusal> findRefusal() {
    List<EtcdMember> known = readMembers().orElse(present);
    present = known;
    List<Sighting> running = findRunning.apply(known);
    if (running.isEmpty()) {
      return Optional.empty();
    }
    // An operator can have added a member during the look.
    List<EtcdMember> now = readMembers().orElse(known);
    List<String> names =
        Stream.concat(restored.stream(), namesOf(now).stream()).distinct().toList();
    return RunningOldMembers.againstGoingOn(
        now.equals(known) ? running : findRunning.apply(now), names, Optional.empty());
  }

  private Optional<List<EtcdMember>> readMembers() {
    try (EtcdClient client = cluster.connect(cluster.first())) {
      return Optional.of(client.members());
    } catch (EtcdCallException e) {
      return Optional.empty();
    }
  }

  static List<String> namesOf(List<EtcdMember> members) {
    return members.stream().filter(EtcdMember::started).map(EtcdMember::name).toList();
  }
}

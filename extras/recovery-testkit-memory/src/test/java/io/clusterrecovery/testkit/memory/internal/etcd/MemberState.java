package io.clusterrecovery.testkit.memory.internal.etcd;

import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.EtcdMember.Role;
import io.clusterrecovery.etcd.MemberHealth;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullUnmarked;

@NullUnmarked
enum MemberState {
  RUNNING,
  STOPPED,
  /** Its host is off, and can be switched on. */
  OFF,
  /** Its host no longer exists. */
  GONE,
  DATABASE_DAMAGED,
  LOG_DAMAGED,
  EMPTY,
  PORT_TAKEN,
  REMOVED,
  NEVER_STARTED,
  LEARNER,
  /** It is stopped, and has the data of another cluster. */
  FOREIGN,
  /** It is stopped, and lacks the newest write. */
  STALE,
  /** It runs, and only the SDK reaches it. */
  CUT_OFF,
  /** It has lost its data, and has founded an empty cluster. */
  SELF_FOUNDED,
  /** Likewise, and a client has written to that cluster. */
  SELF_FOUNDED_IN_USE,
  /** Somebody has forced a new cluster of its stale data, and a client has written to that. */
  FORCED;

  private static final Map<Integer, List<List<MemberState>>> CLUSTERS = new ConcurrentHashMap<>();

  /**
   * {@return each cluster of that size with states up to {@link #FOREIGN}, in one order, that has
   * or had a voter with data}
   */
  static List<List<MemberState>> clusters(int size) {
    return CLUSTERS.computeIfAbsent(size, MemberState::sorted);
  }

  private static List<List<MemberState>> sorted(int size) {
    return orders(size, EnumSet.range(RUNNING, FOREIGN)).stream()
        .filter(cluster -> cluster.equals(cluster.stream().sorted().toList()))
        .filter(cluster -> cluster.stream().anyMatch(MemberState::wasVoter))
        .toList();
  }

  /** {@return each list of so many of these states} */
  static List<List<MemberState>> orders(int size, Set<MemberState> states) {
    return size == 0
        ? List.of(List.of())
        : orders(size - 1, states).stream()
            .flatMap(first ->
                states.stream()
                    .map(next -> Stream.concat(first.stream(), Stream.of(next)).toList()))
            .toList();
  }

  /** {@return whether it had the cluster's data and a vote when the outage began} */
  boolean wasVoter() {
    return compareTo(REMOVED) < 0 || fallsBehind();
  }

  /** {@return whether a start, at most after the cure of a cause, gives the cluster its vote} */
  boolean canVote() {
    return this == RUNNING || this == STOPPED || this == OFF || this == PORT_TAKEN;
  }

  boolean fallsBehind() {
    return compareTo(STALE) >= 0;
  }

  boolean hasOwnWrite() {
    return this == SELF_FOUNDED_IN_USE || this == FORCED;
  }

  boolean isVoter() {
    return this != REMOVED && this != LEARNER;
  }

  /** {@return the members as the cluster has them when this has happened to one} */
  Agreed change(Agreed agreed, Machine machine, ModelEtcd etcd) {
    String id = machine.data.member();
    return switch (this) {
      case REMOVED -> agreed.remove(id);
      case NEVER_STARTED -> agreed.remove(id).add(etcd.newId(), machine.peerUrl(), Role.VOTER);
      case LEARNER ->
          new Agreed(
              agreed.revision(),
              agreed.keys(),
              agreed.members().stream()
                  .map(m ->
                      m.id().equals(id)
                          ? new EtcdMember(id, m.name(), m.peerUrls(), m.clientUrls(), Role.LEARNER)
                          : m)
                  .toList(),
              agreed.removed());
      default -> agreed;
    };
  }

  void strike(Machine machine, World world) {
    ModelEtcd etcd = world.etcd();
    switch (this) {
      case RUNNING, LEARNER -> {
        return;
      }
      case OFF, GONE -> {
        machine.on = false;
        machine.gone = this == GONE;
      }
      case DATABASE_DAMAGED -> machine.condition = MemberHealth.Data.DATABASE_DAMAGED;
      case LOG_DAMAGED -> machine.condition = MemberHealth.Data.LOG_DAMAGED;
      case PORT_TAKEN -> machine.portTaken = true;
      case CUT_OFF -> {
        world.machines().stream()
            .filter(other -> other != machine)
            .forEach(other -> world.cut(machine.name(), other.name()));
        return;
      }
      case SELF_FOUNDED, SELF_FOUNDED_IN_USE, FORCED -> {
        Agreed empty = new Agreed(1, new TreeMap<>(), List.of(), Set.of());
        machine.replace(
            this == FORCED ? etcd.forced(machine.data) : etcd.restored(empty, machine, 0));
        world.rivals.add(machine.data.life());
      }
      case STOPPED, STALE, REMOVED -> machine.enabled = false;
      case EMPTY, NEVER_STARTED -> {
        machine.enabled = false;
        machine.replace(null);
      }
      case FOREIGN -> {
        machine.enabled = false;
        machine.replace(etcd.restored(machine.data.agreed(), machine, 0));
      }
    }
    machine.endEtcd();
  }
}

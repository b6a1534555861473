package io.clusterrecovery.testkit.memory.internal.etcd;

import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.EtcdMember.Role;
import io.clusterrecovery.etcd.MemberHealth;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullUnmarked;

/** What a diagnosis can find a member in. */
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
  FOREIGN;

  /** {@return each cluster of that size, up to symmetry, that has or had a voter with data} */
  static List<List<MemberState>> clusters(int size) {
    List<List<MemberState>> all = List.of(List.of());
    for (int i = 0; i < size; i++) {
      all =
          all.stream()
              .flatMap(
                  first ->
                      Stream.of(values())
                          .filter(
                              next ->
                                  first.isEmpty()
                                      || next.compareTo(first.get(first.size() - 1)) >= 0)
                          .map(next -> Stream.concat(first.stream(), Stream.of(next)).toList()))
              .toList();
    }
    return all.stream()
        .filter(cluster -> cluster.stream().anyMatch(state -> state.compareTo(REMOVED) < 0))
        .toList();
  }

  /** {@return whether a start, at most after the cure of a cause, gives the cluster its vote} */
  boolean canVote() {
    return this == RUNNING || this == STOPPED || this == OFF || this == PORT_TAKEN;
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
                  .map(
                      m ->
                          m.id().equals(id)
                              ? new EtcdMember(
                                  id, m.name(), m.peerUrls(), m.clientUrls(), Role.LEARNER)
                              : m)
                  .toList(),
              agreed.removed());
      default -> agreed;
    };
  }

  void strike(Machine machine, ModelEtcd etcd) {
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
      case STOPPED, REMOVED -> machine.enabled = false;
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

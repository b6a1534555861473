package io.clusterrecovery.testkit.memory.internal.etcd;

import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.Quorum;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Why etcd refuses a change of its members. The rules and their order are those of etcd's {@code
 * server/etcdserver/server.go} ({@code mayAddMember}, {@code mayRemoveMember}, {@code
 * isLearnerReady}) and {@code server/etcdserver/api/membership/cluster.go}.
 *
 * @param by the member that was asked
 */
record Reconfiguration(ModelEtcd etcd, Machine by) {
  private static final Duration HEALTHY = Duration.ofSeconds(5);
  private static final double IN_SYNC = 0.9;
  private static final String NOT_ENOUGH =
      "etcdserver: re-configuration failed due to not enough started members";
  private static final String UNHEALTHY = "etcdserver: unhealthy cluster";

  Optional<String> againstAdding(URI peerUrl, EtcdMember.Role role) {
    List<EtcdMember> voters = agreed().voters();
    long started = voters.stream().filter(EtcdMember::started).count();
    boolean learner = role == EtcdMember.Role.LEARNER;
    boolean second = started == 1 && voters.size() == 1;
    if (!learner && !second && started < new Quorum(voters.size() + 1).needed()) {
      return Optional.of(NOT_ENOUGH);
    }
    if (etcd.connectedWith(by, voters, HEALTHY) < voters.size()) {
      return Optional.of(UNHEALTHY);
    }
    if (agreed().members().stream().anyMatch(m -> m.peerUrls().contains(peerUrl))) {
      return Optional.of("etcdserver: Peer URLs already exists");
    }
    return learner && agreed().members().size() > voters.size()
        ? Optional.of("etcdserver: too many learner members in cluster")
        : Optional.empty();
  }

  Optional<String> againstRemoving(String id) {
    Optional<EtcdMember> member = agreed().member(id);
    if (member.isEmpty()) {
      return Optional.of("etcdserver: member not found");
    }
    if (!member.get().votes()) {
      return Optional.empty();
    }
    List<EtcdMember> voters = agreed().voters();
    List<EtcdMember> others = voters.stream().filter(m -> !m.id().equals(id)).toList();
    long started = others.stream().filter(EtcdMember::started).count();
    if (started < new Quorum(others.size()).needed()) {
      return Optional.of(NOT_ENOUGH);
    }
    boolean down = etcd.connectedWith(by, List.of(member.get()), Duration.ZERO) == 0;
    long active = etcd.connectedWith(by, voters, HEALTHY);
    return down || active - 1 >= 1 + (voters.size() - 1) / 2
        ? Optional.empty()
        : Optional.of(UNHEALTHY);
  }

  Optional<String> againstPromoting(String id) {
    Optional<EtcdMember> member = agreed().member(id);
    if (member.isEmpty()) {
      return Optional.of("etcdserver: member not found");
    }
    if (member.get().votes()) {
      return Optional.of("etcdserver: can only promote a learner member");
    }
    if (etcd.indexOf(by, id) < IN_SYNC * by.leader().data().index()) {
      return Optional.of(
          "etcdserver: can only promote a learner member which is in sync with leader");
    }
    List<EtcdMember> voters = agreed().voters();
    long started = 1 + voters.stream().filter(EtcdMember::started).count();
    return started < new Quorum(voters.size() + 1).needed()
        ? Optional.of(NOT_ENOUGH)
        : Optional.empty();
  }

  private Agreed agreed() {
    return by.data().agreed();
  }
}

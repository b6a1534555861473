package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.client.EtcdClient.EndpointStatus;
import io.clusterrecovery.etcd.internal.members.LossConfirmation;
import io.clusterrecovery.etcd.internal.members.MemberEvidence;
import io.clusterrecovery.etcd.internal.members.QuorumDecision;
import io.clusterrecovery.etcd.internal.members.QuorumObservation;
import java.util.List;
import java.util.Optional;

/**
 * The decisions of the {@link RestoreGate}: pure functions of what was seen.
 *
 * @param planned the cluster as the plan has seen it
 * @param votersKnown whether the roles of the members are known
 * @param witnessRequired whether the caller's word alone is not enough
 */
record GateRules(QuorumObservation planned, boolean votersKnown, boolean witnessRequired) {

  List<Refusal> ofPlan() {
    return quorumNotLost(planned.members());
  }

  /** {@return why nothing may be stopped after this look at all members} */
  List<Refusal> beforeFences(QuorumObservation now) {
    List<Refusal> refusals = quorumNotLost(now.members());
    return refusals.isEmpty()
        ? now.members().stream().filter(this::lacksFence).map(GateRules::hostIsBack).toList()
        : refusals;
  }

  /**
   * {@return why the survivor's etcd must not be stopped}
   *
   * @param looked the look at all members before the fences
   * @param now the survivor's answer after the fences; empty if it gave none
   */
  List<Refusal> beforeStop(QuorumObservation looked, Optional<EndpointStatus> now) {
    if (now.isEmpty()) {
      return looked.status().isPresent() ? List.of(fellSilent()) : List.of();
    }
    if (now.get().seesLeader()) {
      return List.of(leaderIsBack());
    }
    Optional<EndpointStatus> first = planned.status().or(looked::status);
    boolean committed = first.isPresent() && now.get().raftIndex() > first.get().raftIndex();
    return committed ? List.of(hadQuorum()) : List.of();
  }

  private List<Refusal> quorumNotLost(List<MemberEvidence> members) {
    List<Refusal> refusals = QuorumDecision.refusals(members, votersKnown);
    return refusals.isEmpty() && witnessRequired ? LossConfirmation.refusals(members) : refusals;
  }

  /** The plan has a fence only for a member that it found on its host. The survivor needs none. */
  private boolean lacksFence(MemberEvidence now) {
    return now.standing() != MemberEvidence.Standing.SURVIVOR
        && now.host().hasMember()
        && planned.members().stream()
            .noneMatch(m -> m.member().id().equals(now.member().id()) && m.host().hasMember());
  }

  private static Refusal hostIsBack(MemberEvidence m) {
    return new Refusal(
        Code.PLAN_DRIFTED,
        "The host of %s answers now, and the plan does not keep etcd from starting there."
            .formatted(MemberName.label(m.member())),
        "If that member can work, start it, because the cluster may have quorum with it. If not,"
            + " run the step again.");
  }

  private static Refusal fellSilent() {
    return new Refusal(
        Code.QUORUM_UNKNOWN,
        "The survivor's etcd stopped answering, so the SDK cannot tell whether it has a leader.",
        "Run the step again.");
  }

  private static Refusal leaderIsBack() {
    return new Refusal(
        Code.QUORUM_IS_THERE,
        "etcd has quorum again: the survivor sees a leader.",
        "Do not restore, because a restore would lose data.");
  }

  private static Refusal hadQuorum() {
    return new Refusal(
        Code.QUORUM_IS_THERE,
        "etcd has committed entries since the plan was made, so it had quorum for a while.",
        "Find out which members came back. If they are off for good now, plan again: the restore"
            + " may lose more than this plan shows.");
  }
}

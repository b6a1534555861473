package io.clusterrecovery.etcd.internal.growth;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.Quorum;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.members.VoterReport;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Whether members may be removed, and in which order: pure functions of what the voters report.
 *
 * @param removed the members to remove; those that are gone already do not count
 */
record RetirementRules(List<VoterReport> reports, List<EtcdMember> removed) {

  /** Dead members go first: each removal of one leaves a larger share of the voters healthy. */
  List<EtcdMember> inOrder() {
    return removed.stream().sorted(Comparator.comparing(this::isHealthy)).toList();
  }

  /** A member that has founded a cluster of its own can have the old id, and reads from itself. */
  boolean isHealthy(EtcdMember member) {
    List<String> others = staying().stream().map(report -> report.voter().id()).toList();
    return reports.stream()
        .filter(report -> report.isHealthy() && report.voter().id().equals(member.id()))
        .anyMatch(
            report -> report.members().stream().map(EtcdMember::id).toList().containsAll(others));
  }

  private List<VoterReport> staying() {
    return reports.stream()
        .filter(report -> removed.stream().noneMatch(m -> m.id().equals(report.voter().id())))
        .toList();
  }

  /** {@return the cluster, with the endpoints of the healthy voters that stay first} */
  EtcdEndpoints staying(EtcdEndpoints cluster) {
    return cluster.preferring(
        staying().stream()
            .filter(VoterReport::isHealthy)
            .flatMap(report -> report.voter().clientUrls().stream())
            .toList());
  }

  List<Refusal> refusals() {
    if (removed.isEmpty()) {
      return List.of();
    }
    Optional<Refusal> down = withoutQuorum(reports);
    if (down.isPresent()) {
      return List.of(down.get());
    }
    long healthy = staying().stream().filter(VoterReport::isHealthy).count();
    if (healthy < new Quorum(staying().size()).needed()) {
      return List.of(
          new Refusal(
              Code.MEMBERSHIP_UNHEALTHY,
              "Without %s, etcd would have no quorum: %s of the %s voters that stay are healthy.%s"
                  .formatted(
                      MemberName.labels(removed),
                      healthy,
                      staying().size(),
                      MembershipRefusals.nameUnhealthy(staying())),
              "Repair or remove the broken members first, and keep at least one healthy voter."));
    }
    return new MembershipAgreement(staying()).refusals();
  }

  /** {@return the voters that were to stay, and that a later list lacks} */
  List<EtcdMember> goneFrom(List<VoterReport> later) {
    return staying().stream()
        .map(VoterReport::voter)
        .filter(voter -> later.stream().noneMatch(now -> now.voter().id().equals(voter.id())))
        .toList();
  }

  static Optional<Refusal> withoutQuorum(List<VoterReport> reports) {
    return reports.stream().filter(VoterReport::isHealthy).count()
            < new Quorum(reports.size()).needed()
        ? Optional.of(MembershipRefusals.tooFewHealthy(reports))
        : Optional.empty();
  }

  void tell(Plan.Builder plan) {
    refusals().forEach(plan::refuse);
    for (EtcdMember member : inOrder()) {
      plan.change(change(member));
      if (isHealthy(member)) {
        plan.warn(
            "%s is a healthy voter. Without it, quorum is %s of %s."
                .formatted(MemberName.label(member), staying().size() / 2 + 1, staying().size()));
      }
    }
  }

  static Change change(EtcdMember member) {
    return Change.of(
            "remove/" + member.id(),
            "remove the member " + MemberName.given(member),
            MemberName.given(member),
            "member " + member.id(),
            "no member")
        .withoutUndo();
  }
}

package io.clusterrecovery.etcd.internal.growth;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.Membership;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.members.ClusterCalls;
import io.clusterrecovery.etcd.internal.members.VoterReport;
import io.clusterrecovery.internal.shared.plan.FinishedWork;
import io.clusterrecovery.internal.shared.plan.InnerSteps;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The removal of one failed member, while the others have quorum.
 *
 * @param failed its name, or its id as etcd prints it
 */
public record MemberRemoval(EtcdEndpoints cluster, String failed, String operation) {

  public Prepared<Membership> prepared() {
    List<VoterReport> reports = new MembershipObserver(cluster).reports();
    Plan.Builder plan = Plan.of(operation, cluster.toString());
    reports.forEach(r -> plan.fact("voter " + MemberName.label(r.voter()), r.shown()));
    Optional<EtcdMember> member = member(reports);
    if (member.isEmpty()) {
      plan.note("etcd has no member " + failed + ", so it has been removed already.");
      return new Prepared<>(plan.build(), own -> membership(own));
    }
    refusals(reports, member.get()).forEach(plan::refuse);
    plan.change(change(member.get()));
    Plan planned = plan.build();
    String leaving = "voter " + MemberName.label(member.get());
    return new Prepared<>(
        FinishedWork.allow(
            planned,
            planned.facts().stream().filter(fact -> !fact.name().equals(leaving)).toList()),
        own -> remove(member.get(), own));
  }

  private Optional<EtcdMember> member(List<VoterReport> reports) {
    return MembershipRules.members(reports).stream()
        .filter(each -> each.name().equals(failed) || each.id().equals(failed))
        .findFirst();
  }

  static List<Refusal> refusals(List<VoterReport> reports, EtcdMember member) {
    List<Refusal> refusals = new ArrayList<>(new MembershipAgreement(reports).refusals());
    MembershipRefusals reasons = new MembershipRefusals(MembershipRules.members(reports));
    RetirementRules.withoutQuorum(reports).ifPresent(refusals::add);
    for (VoterReport report : reports) {
      boolean itself = report.voter().id().equals(member.id());
      if (itself && report.health() != VoterReport.Health.SILENT) {
        refusals.add(
            new Refusal(
                Code.LOST_MEMBER_ALIVE,
                "Member %s (%s) is to be removed, but its etcd still answers."
                    .formatted(MemberName.given(member), member.id()),
                "If you want to remove it, stop etcd on its host first."));
      } else if (!itself && !report.isHealthy()) {
        refusals.add(reasons.unhealthy(report));
      }
    }
    return refusals;
  }

  private static Change change(EtcdMember member) {
    return Change.of(
            "remove/" + member.id(),
            "remove the failed member",
            MemberName.given(member),
            "member " + member.id(),
            "no member")
        .withoutUndo();
  }

  private Membership remove(EtcdMember member, RunContext run) {
    run.confirm(List.of(change(member)));
    List<VoterReport> reports = new MembershipObserver(cluster).reports();
    InnerSteps.requireNone(refusals(reports, member), run);
    try (ClusterCalls calls = new ClusterCalls(cluster)) {
      run.change(
          change(member),
          () -> new DeadMember(calls, member, CountedVoters.of(reports), run).remove());
    }
    return membership(run);
  }

  private Membership membership(RunContext run) {
    List<VoterReport> reports = new MembershipObserver(cluster).reports();
    return new Membership(
        VoterReport.clusterId(reports).orElse(""),
        MembershipRules.members(reports),
        run.changed(),
        run.remaining());
  }
}

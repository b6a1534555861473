package io.clusterrecovery.etcd.internal.growth;

import io.clusterrecovery.Plan;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.MemberStarter;
import io.clusterrecovery.etcd.MemberStarter.Stage;
import io.clusterrecovery.etcd.internal.growth.MembershipAction.Refuse;
import io.clusterrecovery.etcd.internal.members.ClusterCalls;
import io.clusterrecovery.etcd.internal.members.VoterReport;
import io.clusterrecovery.internal.shared.plan.InnerSteps;
import java.util.List;

/** Looks at a new host and at the cluster once more, for a second try. */
record GrowthRetryObserver(GrowthSettings settings, ClusterCalls calls, RunContext run) {

  MemberGrowth of(MemberToAdd add) {
    List<VoterReport> reports = new MembershipObserver(calls).reports();
    Plan.Builder plan = Plan.of("grow etcd", add.name());
    MemberStarter.Start start =
        settings.starter().prepareStart(add.joining(Stage.NEW, reports), run, plan);
    List<MembershipAction> actions = MembershipForecast.of(reports, List.of(add));
    if (actions.getLast() instanceof Refuse refuse) {
      refuse.why().forEach(plan::refuse);
    }
    InnerSteps.requireNone(plan.build().refusals(), run);
    return MemberGrowth.of(add, Stage.NEW, start, actions);
  }
}

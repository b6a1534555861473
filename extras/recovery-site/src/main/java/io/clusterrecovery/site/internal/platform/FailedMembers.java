package io.clusterrecovery.site.internal.platform;

import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.Membership;
import io.clusterrecovery.etcd.internal.shared.MemberRemover;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import java.util.ArrayList;
import java.util.List;

/**
 * Removes the members of failed masters, as {@link MemberRemover} does. A resumed run leaves their
 * successors alone, which may have the same names.
 */
public record FailedMembers(EtcdCluster etcd, List<Master> failed)
    implements RecoveryStep<List<Membership>> {
  private static final String NONE = "none";

  @Override
  public String operation() {
    return "remove a failed member";
  }

  @Override
  public Prepared<List<Membership>> prepare(RunContext run) {
    List<EtcdMember> members = EtcdMember.listedBy(etcd);
    Plan.Builder plan = Plan.of(operation(), etcd.toString());
    List<Prepared<Membership>> removals = new ArrayList<>();
    for (Master master : failed) {
      String id =
          run.once(
              "id/" + master.name(),
              () ->
                  members.stream()
                      .filter(member -> isOf(master, member))
                      .map(EtcdMember::id)
                      .findFirst()
                      .orElse(NONE));
      if (id.equals(NONE)) {
        plan.note("etcd has no member " + master.name() + ", so it has been removed already.");
      } else {
        removals.add(MemberRemover.of(etcd, id).prepare(run));
      }
    }
    removals.forEach(removal -> plan.addAll(removal.plan()));
    return new Prepared<>(
        plan.build(),
        acting -> removals.stream().map(removal -> removal.act().apply(acting)).toList());
  }

  private static boolean isOf(Master master, EtcdMember member) {
    return MasterIdentity.of(master).hasMember(member.name(), member.peerUrls());
  }
}

package io.clusterrecovery.etcd;

import io.clusterrecovery.Change;
import io.clusterrecovery.etcd.internal.growth.MembershipChanges;
import io.clusterrecovery.internal.screen.RemainingTasks;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The members of a cluster, as every voter lists them.
 *
 * @param clusterId the cluster's id, in hexadecimal
 * @param members the members, by name
 * @param changed the changes of this call; empty if nothing had to be changed
 * @param remaining the tasks that people must still do, such as opening a peer port
 */
public record Membership(
    String clusterId, List<EtcdMember> members, List<Change> changed, List<String> remaining) {

  /** Copies the lists. */
  public Membership {
    members = List.copyOf(members);
    changed = List.copyOf(changed);
    remaining = List.copyOf(remaining);
  }

  @Override
  public String toString() {
    String text =
        "etcd cluster %s, %s of %s members vote%s%s"
            .formatted(
                clusterId,
                voters(),
                members.size(),
                members.stream().map(member -> "\n  " + member).collect(Collectors.joining()),
                Change.lines(changed));
    return RemainingTasks.after(text, remaining());
  }

  /** {@return the names of the members that this call has added or completed, in that order} */
  public List<String> added() {
    return MembershipChanges.joined(changed);
  }

  /** {@return the names of the members that this call has removed; the id of one without a name} */
  public List<String> removed() {
    return MembershipChanges.removed(changed);
  }

  /** {@return how many voters there are} */
  public int voters() {
    return (int) members.stream().filter(EtcdMember::votes).count();
  }
}

package io.clusterrecovery.etcd.internal.growth;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Code;
import io.clusterrecovery.Poll;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.etcd.internal.members.ClusterCalls;
import io.clusterrecovery.internal.shared.Setting;
import java.time.Duration;
import java.util.List;

/**
 * The active alarms of a cluster. One alarm of any member stops the writes of all members, and
 * stays when that member is removed.
 *
 * @param active each as {@code EtcdClient.alarms} gives it, ending with the member's id
 */
record Alarms(List<String> active) {
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final Duration PACE = Duration.ofMillis(300);

  static Alarms read(ClusterCalls calls, RunContext run) {
    return run.await(
        Wait.named("etcd's list of alarms", LIMIT).every(PACE),
        () -> calls.ask(client -> Poll.done(new Alarms(client.alarms()))));
  }

  /** {@return those that one of these members has raised} */
  Alarms of(List<String> ids) {
    return new Alarms(active.stream().filter(alarm -> ids.contains(memberOf(alarm))).toList());
  }

  boolean isEmpty() {
    return active.isEmpty();
  }

  boolean areAllNoSpace() {
    return active.stream().allMatch(alarm -> alarm.startsWith("NOSPACE "));
  }

  /** {@return the refusal of a cluster whose voters have these alarms} */
  Refusal refusal() {
    return new Refusal(
        Code.ALARM_ACTIVE,
        "etcd has the active alarm %s, so it accepts no writes.".formatted(this),
        areAllNoSpace()
            ? "Raise --quota-backend-bytes of that member, or free space with 'etcdctl compact' and 'etcdctl defrag'. Then run 'etcdctl alarm disarm', and run the step again."
            : "That member's data differs from the others'. Stop its etcd, run 'etcdctl alarm disarm', and replace the member with %s."
                .formatted(Setting.REPLACE));
  }

  /** {@return the refusal to promote the learner that has raised these alarms} */
  Refusal againstPromoting(MemberToAdd learner) {
    return new Refusal(
        Code.ALARM_ACTIVE,
        "The new member %s has raised the alarm %s.".formatted(learner.name(), this),
        areAllNoSpace()
            ? "Give etcd on %s the --quota-backend-bytes of the other members, then run the step again."
                .formatted(labelOf(learner.host()))
            : "Check the disk of %s, run 'etcdctl alarm disarm', then run the step again."
                .formatted(labelOf(learner.host())));
  }

  /** {@return the task that alarms of removed members leave} */
  String task() {
    return "Run 'etcdctl alarm disarm': etcd accepts no writes, because a removed member has left the alarm %s."
        .formatted(this);
  }

  private static String memberOf(String alarm) {
    return alarm.substring(alarm.lastIndexOf(' ') + 1);
  }

  @Override
  public String toString() {
    return String.join(", ", active);
  }
}

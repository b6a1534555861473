package io.clusterrecovery.etcd.internal.growth;

import io.clusterrecovery.Poll;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.members.ClusterCalls;
import java.time.Duration;

/** A failed member that is taken off the list of the cluster. */
record DeadMember(ClusterCalls calls, EtcdMember member, CountedVoters counted, RunContext run) {
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final Duration PACE = Duration.ofMillis(300);

  /** Removes it by its id; returns once the cluster is proven not to list it. */
  void remove() {
    run.await(
        Wait.named("member " + MemberName.given(member) + " removed", LIMIT).every(PACE),
        () ->
            calls.ask(client -> {
              if (isListed(client)) {
                client.remove(member.id());
              }
              return isListed(client)
                  ? Poll.notYet("etcd still lists the member")
                  : Poll.done(member.id());
            }));
  }

  private boolean isListed(EtcdClient client) {
    return counted.without(member).readMembers(client, run).stream()
        .anyMatch(m -> m.id().equals(member.id()));
  }
}

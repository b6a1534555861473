package io.clusterrecovery.etcd.internal.growth;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.MemberStarter;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.members.ClusterCalls;
import io.clusterrecovery.internal.shared.plan.InnerSteps;
import io.clusterrecovery.internal.shared.plan.OpenTasks;
import io.clusterrecovery.internal.shared.plan.TaskSubject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Verifies the goal of a growth, after all voters have shown the same list: etcd takes writes, has
 * no alarm, survives the loss of any minority, and lists no replaced member.
 */
record GrowthVerification(GrowthSettings settings, ClusterCalls calls, RunContext run) {
  private static final Duration WRITE_LIMIT = Duration.ofMinutes(1);
  private static final Duration PACE = Duration.ofMillis(300);

  /**
   * Fails, or leaves a task, for each part of the goal that is missed.
   *
   * @param removed the members that this run has removed
   */
  void verify(List<EtcdMember> members, List<EtcdMember> removed) {
    requireListed(members, removed);
    closeTasksOfJoined(members);
    // The write comes first, because a member that is over its quota raises the alarm at a write.
    Optional<String> refusedWrite = write();
    List<EtcdMember> voters = members.stream().filter(EtcdMember::votes).toList();
    List<String> tasks = peerTasks(new PeerProbe(settings).probe(voters, members));
    Alarms alarms = Alarms.read(calls, run);
    Alarms ofMembers = alarms.of(members.stream().map(EtcdMember::id).toList());
    if (!ofMembers.isEmpty()) {
      InnerSteps.requireNone(List.of(ofMembers.refusal()), run);
    } else if (alarms.isEmpty() && refusedWrite.isPresent()) {
      throw missed("etcd accepts no writes: " + refusedWrite.get());
    }
    // A growth by other members tries the ports from other hosts.
    String added =
        settings.adds().stream().map(MemberToAdd::name).sorted().collect(Collectors.joining(", "));
    run.remainsFor(TaskSubject.PEER_PORTS.of(added), tasks);
    run.remainsFor(
        TaskSubject.ALARMS.name(), alarms.isEmpty() ? List.of() : List.of(alarms.task()));
  }

  private void closeTasksOfJoined(List<EtcdMember> members) {
    for (MemberToAdd add : settings.adds()) {
      List<String> hosts =
          MembershipRules.byPeerUrl(members, add.peerUrl()).stream()
              .flatMap(
                  member -> Stream.concat(member.peerUrls().stream(), member.clientUrls().stream()))
              .map(Urls::host)
              .toList();
      TaskSubject.joinedAt(hosts).forEach(subject -> OpenTasks.close(run, subject));
      OpenTasks.close(run, TaskSubject.UNFENCED_HOST.of(add.host().name()));
    }
  }

  private void requireListed(List<EtcdMember> members, List<EtcdMember> removed) {
    for (MemberToAdd add : settings.adds()) {
      if (MembershipRules.stage(members, add) != MemberStarter.Stage.VOTER) {
        throw missed("etcd does not list %s as a voter".formatted(add.name()));
      }
    }
    for (EtcdMember member : members) {
      if (removed.stream().anyMatch(gone -> gone.id().equals(member.id()))
          || settings.adds().stream().anyMatch(add -> add.replacesById(member))) {
        throw missed("etcd still lists the replaced member " + member.id());
      }
    }
  }

  /** {@return etcd's words if it refuses the write for an alarm} */
  private Optional<String> write() {
    return run.await(
        Wait.named("etcd accepts a write", WRITE_LIMIT).every(PACE),
        () -> calls.ask(client -> Poll.done(write(client))));
  }

  private Optional<String> write(EtcdClient client) {
    try {
      client.writeTest("io.clusterrecovery/" + run.runId());
      return Optional.empty();
    } catch (EtcdCallException e) {
      if (!e.says("database space exceeded") && !e.says("corrupt cluster")) {
        throw e;
      }
      return Optional.of(FailureText.of(e));
    }
  }

  private static List<String> peerTasks(PeerProbe.Result ports) {
    List<String> tasks = new ArrayList<>();
    for (PeerProbe.Closed port : ports.closed()) {
      tasks.add(
          "%s: %s. Until then, etcd may not survive the loss of a member."
              .formatted(port.resolved() ? "Open the peer port" : "Correct the DNS record", port));
    }
    for (RecoveryException failure : ports.failures().values()) {
      tasks.add(
          "Check that each member reaches the peer ports of the others. The SDK could not: "
              + failure.found());
    }
    return tasks;
  }

  private RecoveryException missed(String found) {
    return run.failure(
        Code.VERIFICATION_FAILED,
        found + ".",
        "Look at etcd's log, and find out who else changes this cluster. Then run the step again.",
        null);
  }
}

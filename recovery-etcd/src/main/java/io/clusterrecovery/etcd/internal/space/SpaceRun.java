package io.clusterrecovery.etcd.internal.space;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.Poll;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdClient.EndpointStatus;
import io.clusterrecovery.etcd.internal.serving.DatabaseQuota;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Takes the steps of etcd's guide "Maintenance: Space quota" on the members that serve.
 *
 * @param quotas of those members whose settings are known
 */
record SpaceRun(List<SpaceMember> members, Map<String, DatabaseQuota> quotas) {
  /** For one member's compaction or defragmentation. */
  private static final Duration WORK_LIMIT = Duration.ofMinutes(20);

  private static final Duration RETURN_LIMIT = Duration.ofMinutes(5);

  List<Change> changes() {
    List<Change> changes = new ArrayList<>(List.of(compaction()));
    members.forEach(member -> changes.add(defragmentation(member)));
    changes.add(disarming());
    return changes;
  }

  void carryOut(RunContext run) {
    try {
      long revision =
          awaitAll(run).values().stream().mapToLong(EndpointStatus::revision).min().orElseThrow();
      run.change(
          compaction(),
          () -> members.forEach(member -> member.tell(WORK_LIMIT, etcd -> etcd.compact(revision))));
      List<SpaceMember> left = new ArrayList<>(members);
      while (!left.isEmpty()) {
        // The leader can change on the way, so each turn looks again.
        Map<SpaceMember, EndpointStatus> now = awaitAll(run);
        SpaceMember next =
            left.stream()
                .min(Comparator.comparing(member -> leads(Objects.requireNonNull(now.get(member)))))
                .orElseThrow();
        left.remove(next);
        run.change(defragmentation(next), () -> next.tell(WORK_LIMIT, EtcdClient::defragment));
        requireRoom(next, run);
      }
      awaitAll(run);
      run.change(
          disarming(), () -> members.getFirst().tell(Duration.ZERO, EtcdClient::disarmNoSpace));
      proveWrite(run);
    } catch (EtcdCallException e) {
      throw failure(e, run);
    }
  }

  /** Each member checks its own quota, and raises the alarm for all. */
  private void proveWrite(RunContext run) {
    members.forEach(member ->
        member.tell(
            Duration.ZERO, etcd -> etcd.writeTest("io.clusterrecovery/space/" + run.runId())));
    run.line("etcd takes writes again.");
  }

  private static RuntimeException failure(EtcdCallException e, RunContext run) {
    boolean full = e.says("database space exceeded");
    return run.failure(
        full ? Code.DATABASE_FULL : Code.ETCD_UNREACHABLE,
        "A call to etcd has failed: %s.".formatted(FailureText.of(e)),
        full
            ? "Delete objects, or raise etcd's --quota-backend-bytes. Then try again."
            : "Look at that member's log and disk. When it serves, resume the run.",
        e);
  }

  private static boolean leads(EndpointStatus status) {
    return status.leader().equals(status.memberId());
  }

  /** No member pauses before all others serve. */
  private Map<SpaceMember, EndpointStatus> awaitAll(RunContext run) {
    return run.await(
        Wait.named("each member of etcd serves", RETURN_LIMIT),
        () -> {
          Map<SpaceMember, EndpointStatus> seen = new HashMap<>();
          for (SpaceMember member : members) {
            Optional<EndpointStatus> status = member.findServing();
            if (status.isEmpty()) {
              return Poll.notYet("etcd on %s does not serve".formatted(member.name()));
            }
            seen.put(member, status.get());
          }
          return Poll.done(seen);
        });
  }

  /** Only now is it known how much the database needs besides keys and values. */
  private void requireRoom(SpaceMember member, RunContext run) {
    long bytes = member.ask(RETURN_LIMIT, EtcdClient::status).databaseBytes();
    run.line("The database on %s now has %s MiB.".formatted(member.name(), bytes >> 20));
    Optional<Refusal> excess =
        Optional.ofNullable(quotas.get(member.name()))
            .flatMap(quota -> SpaceRules.findExcess(member.name(), quota, bytes));
    if (excess.isPresent()) {
      throw run.failure(excess.get().code(), excess.get().found(), excess.get().next(), null);
    }
  }

  private static Change compaction() {
    return Change.of(
            "space/compact",
            "drop the old revisions",
            "all members",
            "all revisions",
            "each key's present value")
        .withoutUndo();
  }

  private static Change defragmentation(SpaceMember member) {
    return Change.of(
            "space/defragment@" + member.name(),
            "defragment the database",
            member.name(),
            "with free pages",
            "without free pages")
        .withoutUndo();
  }

  private static Change disarming() {
    return Change.of("space/disarm", "disarm any alarm NOSPACE", "etcd", "no writes", "writes");
  }
}

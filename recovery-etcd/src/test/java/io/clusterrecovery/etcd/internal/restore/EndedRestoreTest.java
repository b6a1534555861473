package io.clusterrecovery.etcd.internal.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.EtcdMember.Role;
import io.clusterrecovery.etcd.internal.client.EtcdClient.EndpointStatus;
import io.clusterrecovery.etcd.internal.history.RestoreRecord;
import io.clusterrecovery.etcd.internal.members.QuorumDecisionTest;
import io.clusterrecovery.etcd.internal.members.QuorumObservation;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class EndedRestoreTest {
  private static final Duration AMPLE = Duration.ofMinutes(5);
  private static final EtcdMember MEMBER = QuorumDecisionTest.member("a", Role.VOTER);

  private final RunContext run = RunContext.standalone();
  private final RestoreRecord record = record(run.runId().value());
  private final EndedRestore ended = EndedRestore.of(List.of(record), run).orElseThrow();
  private final EarlierRestore back = new EarlierRestore(record, seen("c1"), MEMBER);

  @Test
  void of_recordOfAnotherRun_isNotThisRuns() {
    assertThat(EndedRestore.of(List.of(record("20261125-000000-abcdef")), run)).isEmpty();
  }

  @Test
  void awaited_etcdIsStartedAnew_isLookedAtUntilItIsBack() {
    Deque<Optional<EarlierRestore>> looks =
        new ArrayDeque<>(List.of(Optional.empty(), Optional.of(back)));

    assertThat(ended.awaited(silent(), looks::remove, AMPLE, run)).contains(back);
    assertThat(looks).isEmpty();
  }

  @Test
  void awaited_etcdStaysSilent_isRefusedAfterTheLimitAndNotRestoredAgain() {
    Duration limit = Duration.ofSeconds(1);

    assertThat(ended.awaited(silent(), Optional::empty, limit, run)).isEmpty();
    assertThat(ended.refusal().code()).isEqualTo(Code.PLAN_DRIFTED);
    assertThat(ended.refusal().next()).contains("etcd's log", "start a new run");
  }

  @Test
  void awaited_anotherClusterAnswers_isNotWaitedFor() {
    assertThat(ended.awaited(seen("c2"), () -> Optional.of(back), AMPLE, run)).isEmpty();
  }

  private static RestoreRecord record(String run) {
    return new RestoreRecord(run, "a", "own data", "c1", "2026-11-26T10:46:58Z", 7);
  }

  private static QuorumObservation silent() {
    return new QuorumObservation(List.of(), Optional.empty(), QuorumObservation.Source.THIS_RUN, 0);
  }

  private static QuorumObservation seen(String cluster) {
    return new QuorumObservation(
        List.of(),
        Optional.of(new EndpointStatus(cluster, "id-a", "0", 9, 7, "3.6.16", Role.VOTER, 1)),
        QuorumObservation.Source.ETCD,
        7);
  }
}

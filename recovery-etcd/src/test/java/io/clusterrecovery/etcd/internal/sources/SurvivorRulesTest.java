package io.clusterrecovery.etcd.internal.sources;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.ClusterIdentity;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.EtcdMember.Role;
import io.clusterrecovery.etcd.KubernetesContents;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.SnapshotFixture;
import io.clusterrecovery.etcd.SurvivorAdvice;
import io.clusterrecovery.etcd.SurvivorOption;
import io.clusterrecovery.etcd.internal.history.MemberHistory;
import io.clusterrecovery.etcd.internal.sources.SurvivorState.Known;
import io.clusterrecovery.etcd.internal.sources.SurvivorState.Source;
import io.clusterrecovery.etcd.internal.sources.SurvivorState.Unknown;
import io.clusterrecovery.etcd.internal.status.ProcessState;
import io.clusterrecovery.etcd.internal.storage.WalHead;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SurvivorRulesTest {
  private static final Instant NOON = Instant.parse("2026-05-01T12:00:00Z");

  @Test
  void advice_highestCommitIndex_isRecommendedAndTheOthersLossIsTold() {
    SurvivorAdvice advice = advice(voter("m0", 90, 80, -5), voter("m1", 100, 88, 0));

    assertThat(advice.recommended()).contains("m1");
    assertThat(advice.options()).extracting(SurvivorOption::name).containsExactly("m1", "m0");
    assertThat(advice.options()).extracting(SurvivorOption::revisionsLost).containsExactly(0L, 8L);
    assertThat(advice.options())
        .extracting(o -> o.timeLost().orElseThrow())
        .containsExactly(Duration.ZERO, Duration.ofSeconds(5));
    assertThat(advice.toString())
        .contains(
            "Restore from m1.",
            "highest known commit index of all voters: 100",
            "m1 (voter): raft index 100, revision 88",
            "no other choice is newer",
            "would lose 8 revisions, 5 s");
  }

  @Test
  void advice_sameIndex_isTheHigherRevisionThenTheFirstNameAndSaysSo() {
    assertThat(advice(voter("m0", 9, 5, 0), voter("m1", 9, 6, 0)).recommended()).contains("m1");
    SurvivorAdvice tie = advice(voter("m1", 9, 5, 0), voter("m0", 9, 5, 0));
    assertThat(tie.recommended()).contains("m0");
    assertThat(tie.reasons()).contains("m1 has the same commit index.");
  }

  @Test
  void advice_learnerWithMost_isNeverRecommended() {
    Known learner =
        new Known("m2", "c", Optional.empty(), Role.LEARNER, 99, 9, Optional.empty(), Source.ETCD);

    SurvivorAdvice advice = advice(voter("m0", 90, 8, 0), learner);

    assertThat(advice.recommended()).contains("m0");
    assertThat(advice.reasons()).contains("m2 has a higher commit index, but it is a learner.");
    assertThat(advice(learner).recommended()).isEmpty();
    assertThat(advice(learner).reasons())
        .containsExactly("The SDK could not read the data of any voter.");
  }

  @Test
  void advice_arbiterWithMost_isNeverRecommended() {
    Known ahead = voter("m1", 100, 88, 0);
    Candidate arbiter = new Candidate(ahead, Optional.of(history(ahead)), Optional.empty(), true);

    SurvivorAdvice advice =
        SurvivorRules.advice(
            List.of(arbiter, candidates(voter("m0", 90, 80, -5)).get(0)), Optional.empty());

    assertThat(advice.recommended()).contains("m0");
    assertThat(advice.toString())
        .contains("of all masters: 90", "m1 is an arbiter.", "would lose 8 revisions");
    assertThat(SurvivorRules.advice(List.of(arbiter), Optional.empty()).toString())
        .startsWith(
            "No survivor is recommended.\n  The SDK could not read the data of any master.");
  }

  @Test
  void advice_severalEtcdClusters_recommendsNobodyAndComparesNothing() {
    Known other =
        new Known("m1", "d", Optional.empty(), Role.VOTER, 99, 9, Optional.empty(), Source.ETCD);

    SurvivorAdvice advice = advice(voter("m0", 90, 8, 0), other);

    assertThat(advice.recommended()).isEmpty();
    assertThat(advice.options()).isEmpty();
    assertThat(advice.reasons())
        .containsExactly("The candidates belong to different etcd clusters: d on m1, c on m0.");
  }

  @Test
  void advice_severalKubernetesClusters_recommendsNobody() {
    Known other =
        new Known("m1", "c", identity("uid-2"), Role.VOTER, 9, 9, Optional.empty(), Source.ETCD);

    SurvivorAdvice advice = advice(voter("m0", 90, 8, 0), other);

    assertThat(advice.recommended()).isEmpty();
    assertThat(advice.toString()).contains("kube-system is uid-1 on m0, uid-2 on m1");
  }

  @Test
  void advice_oneThatIsNotKnown_isAReason() {
    SurvivorAdvice advice = advice(voter("m0", 9, 8, 0), new Unknown("m1", "its disk is gone"));

    assertThat(advice.recommended()).contains("m0");
    assertThat(advice.reasons())
        .contains("The data of m1 is unknown and may be newer: its disk is gone.");
    assertThat(advice(new Unknown("m1", "its disk is gone")).recommended()).isEmpty();
  }

  @Test
  void advice_seenByItsFiles_saysThatItsLogMayHoldMore() {
    Known files =
        new Known(
            "m0", "c", identity("uid-1"), Role.VOTER, 9, 8, Optional.empty(), Source.OWN_DATA);

    assertThat(advice(files).reasons()).anyMatch(r -> r.startsWith("The SDK read the files of m0"));
  }

  @Test
  void advice_olderSnapshotOfTheSameCluster_isAnOptionWithItsLoss() {
    SurvivorAdvice advice =
        SurvivorRules.advice(candidates(voter("m0", 90, 80, 0)), Optional.of(snapshot("uid-1")));

    assertThat(advice.options()).extracting(SurvivorOption::name).containsExactly("m0", "snapshot");
    assertThat(advice.options().get(1).revisionsLost()).isEqualTo(73);
    assertThat(advice.options().get(1).timeLost()).contains(Duration.ofMinutes(10));
  }

  @Test
  void advice_snapshotThatMayBeOfAnotherCluster_isNotCompared() {
    for (String uid : List.of("uid-2", "")) {
      SurvivorAdvice advice =
          SurvivorRules.advice(candidates(voter("m0", 90, 3, 0)), Optional.of(snapshot(uid)));

      assertThat(advice.options()).extracting(SurvivorOption::name).containsExactly("m0");
      assertThat(advice.options().get(0).revisionsLost()).isZero();
      assertThat(advice.toString()).contains("The snapshot was not compared");
    }
  }

  @Test
  void advice_damagedMember_countsByItsDatabaseAlone() {
    Candidate sound = candidates(voter("m0", 50, 40, 0)).get(0);

    SurvivorAdvice older = SurvivorRules.advice(List.of(sound, damaged(10, 6)), Optional.empty());
    SurvivorAdvice newer = SurvivorRules.advice(List.of(sound, damaged(60, 47)), Optional.empty());

    assertThat(older.toString()).startsWith("Restore from m0.");
    assertThat(newer.toString())
        .startsWith("Restore on m1.")
        .contains("Of m1, only a copy of the database", "would lose 7 revisions");
  }

  /** The raft index of m1 is the higher one. */
  @ParameterizedTest
  @CsvSource({
    "STOPPED, STOPPED, c, 1, m0",
    "STOPPED, FENCED, d, 70, m0",
    "STOPPED, FENCED, c, 70, m1",
    "FENCED, FENCED, c, 70, m1",
    "FENCED, FENCED, d, 70, ''"
  })
  void advice_blankOrFencedData_countsOnlyWithinOneHistory(
      ProcessState first, ProcessState second, String cluster, long revision, String best) {
    SurvivorAdvice advice =
        SurvivorRules.advice(
            List.of(stored("m0", first, "c", 5, 40), stored("m1", second, cluster, 90, revision)),
            Optional.empty());

    assertThat(advice.recommended().orElse("")).isEqualTo(best);
    assertThat(advice.toString().contains("m1 was not compared")).isEqualTo(best.equals("m0"));
  }

  private static Candidate stored(
      String name, ProcessState state, String cluster, long index, long revision) {
    List<EtcdMember> members =
        Stream.of("m0", "m1")
            .map(id -> new EtcdMember(id, id, List.of(), List.of(), Role.VOTER))
            .toList();
    Known known =
        new Known(
            name,
            cluster,
            Optional.empty(),
            Role.VOTER,
            index,
            revision,
            Optional.empty(),
            Source.OWN_DATA);
    return new Candidate(
        known, Optional.of(history(known, state, members)), Optional.empty(), false);
  }

  private static Candidate damaged(long index, long revision) {
    Known member = voter("m1", index, revision, 0);
    return new Candidate(member, Optional.of(history(member)), Optional.of("out of step"), false);
  }

  private static SurvivorAdvice advice(SurvivorState... states) {
    return SurvivorRules.advice(candidates(states), Optional.empty());
  }

  private static List<Candidate> candidates(SurvivorState... states) {
    return Stream.of(states)
        .map(state ->
            new Candidate(
                state,
                state instanceof Known known ? Optional.of(history(known)) : Optional.empty(),
                Optional.empty(),
                false))
        .toList();
  }

  private static MemberHistory history(Known known) {
    return history(known, ProcessState.ANSWERS, List.of());
  }

  private static MemberHistory history(Known known, ProcessState state, List<EtcdMember> members) {
    return new MemberHistory(
        known.name(),
        state,
        Optional.of(new WalHead(known.name(), known.clusterId())),
        members,
        Optional.empty(),
        known.revision(),
        known.identity(),
        false,
        List.of());
  }

  private static Known voter(String name, long index, long revision, int secondsAfterNoon) {
    Optional<Instant> newest = Optional.of(NOON.plusSeconds(secondsAfterNoon));
    return new Known(
        name, "c", identity("uid-1"), Role.VOTER, index, revision, newest, Source.ETCD);
  }

  private static Optional<ClusterIdentity> identity(String uid) {
    return uid.isEmpty() ? Optional.empty() : Optional.of(new ClusterIdentity("/registry", uid));
  }

  private static Snapshot snapshot(String uid) {
    Optional<Instant> newest = Optional.of(NOON.minus(Duration.ofMinutes(10)));
    return SnapshotFixture.holding(new KubernetesContents(identity(uid), newest, List.of()));
  }
}

package io.clusterrecovery.etcd.internal.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.host.EtcdOnHost;
import io.clusterrecovery.etcd.internal.members.MemberEvidence;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.ClientAnswer;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.PeerPort;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.Standing;
import io.clusterrecovery.etcd.internal.members.QuorumDecisionTest;
import io.clusterrecovery.testkit.FakeClock;
import io.clusterrecovery.testkit.internal.machine.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class RestoreGateTest {
  private final FakeClock clock = new FakeClock();
  private final RunContext run = RunContext.builder().clock(clock).build();
  private final AtomicInteger looks = new AtomicInteger();
  private final List<String> fenced = new ArrayList<>();
  private volatile ClientAnswer others = ClientAnswer.SILENT;
  private boolean leaderless = true;
  private int questions;

  @Test
  void pass_quorumIsThere_isRefusedAndNobodyIsFenced() {
    RestoreGate gate = gate();
    others = ClientAnswer.READ_SUCCEEDED;

    assertThatThrownBy(() -> gate.pass(run))
        .isInstanceOfSatisfying(
            RefusedException.class, e -> assertThat(e.code()).isEqualTo(Code.QUORUM_IS_THERE));

    assertThat(fenced).isEmpty();
  }

  /** Roles of a database that does not tell who votes must not decide whether hosts are fenced. */
  @Test
  void refusals_votersNotKnownAndAllOthersDown_provesTheLossWhateverTheirRolesAre() {
    List<MemberEvidence> seen =
        List.of(
            evidence("a", EtcdMember.Role.VOTER, Standing.SURVIVOR),
            evidence("b", EtcdMember.Role.LEARNER, Standing.VOUCHED_LOST),
            evidence("c", EtcdMember.Role.LEARNER, Standing.VOUCHED_LOST));

    assertThat(new RestoreGate(() -> seen, () -> true, false, false).refusals(seen)).isEmpty();
    assertThat(new RestoreGate(() -> seen, () -> true, true, false).refusals(seen)).isNotEmpty();
  }

  private static MemberEvidence evidence(String name, EtcdMember.Role role, Standing standing) {
    return new MemberEvidence(
        QuorumDecisionTest.member(name, role),
        standing,
        ClientAnswer.SILENT,
        PeerPort.SILENT,
        EtcdOnHost.NOT_GIVEN);
  }

  @Test
  void pass_afterAnApproach_takesThatProof() {
    RestoreGate gate = gate();

    gate.approach(run);
    clock.advance(Duration.ofSeconds(30));
    gate.pass(run);

    assertThat(looks).hasValue(1);
    assertThat(fenced).containsExactly("b");
  }

  @Test
  void pass_approachThatSawQuorum_isRefused() {
    RestoreGate gate = gate();
    others = ClientAnswer.READ_SUCCEEDED;

    gate.approach(run);

    assertThatThrownBy(() -> gate.pass(run)).isInstanceOf(RefusedException.class);
    assertThat(fenced).isEmpty();
  }

  @Test
  void pass_moreThanThirtySecondsAfterAnApproach_looksAgain() {
    RestoreGate gate = gate();
    gate.approach(run);
    awaitLooks(1);
    others = ClientAnswer.READ_SUCCEEDED;
    clock.advance(Duration.ofSeconds(31));

    assertThatThrownBy(() -> gate.pass(run)).isInstanceOf(RefusedException.class);

    assertThat(looks).hasValue(2);
    assertThat(fenced).isEmpty();
  }

  @Test
  void approach_againSoonAfter_goesOnWithThatProof() {
    RestoreGate gate = gate();
    gate.approach(run);
    clock.advance(Duration.ofSeconds(15));
    gate.approach(run);
    gate.pass(run);
    assertThat(looks).hasValue(1);
  }

  @Test
  void approach_againMuchLater_beginsAnew() {
    RestoreGate gate = gate();
    gate.approach(run);
    awaitLooks(1);
    others = ClientAnswer.READ_SUCCEEDED;
    clock.advance(Duration.ofSeconds(16));
    gate.approach(run);

    assertThatThrownBy(() -> gate.pass(run)).isInstanceOf(RefusedException.class);
    assertThat(looks).hasValue(2);
  }

  @Test
  void pass_soonAfterThePlanHasLooked_takesThatProof() {
    RestoreGate gate = gate();
    gate.seen(List.of(), clock.elapsed());
    clock.advance(Duration.ofSeconds(20));
    gate.approach(run);
    clock.advance(Duration.ofSeconds(10));
    assertThatThrownBy(() -> gate.pass(run)).isInstanceOf(RefusedException.class);
    assertThat(looks).hasValue(0);
  }

  /** Members that come back elect a leader, of which the survivor knows at once. */
  @Test
  void pass_leaderSinceThePlanHasLooked_looksAgain() {
    RestoreGate gate = gate();
    gate.seen(evidence(), clock.elapsed());
    gate.approach(run);
    leaderless = false;
    others = ClientAnswer.READ_SUCCEEDED;
    assertThatThrownBy(() -> gate.pass(run)).isInstanceOf(RefusedException.class);
    assertThat(looks).hasValue(2);
  }

  @Test
  void approach_longAfterThePlanHasLooked_looksAgain() {
    RestoreGate gate = gate();
    gate.seen(List.of(), clock.elapsed());
    clock.advance(Duration.ofSeconds(21));
    gate.approach(run);
    gate.pass(run);
    assertThat(looks).hasValue(1);
    assertThat(fenced).containsExactly("b");
  }

  @Test
  void pass_twiceAfterOneApproach_looksAgain() {
    RestoreGate gate = gate();
    gate.approach(run);
    gate.pass(run);
    gate.pass(run);
    assertThat(looks).hasValue(2);
  }

  /** An etcd that has started without quorum accepts connections, and answers nothing. */
  @Test
  void pass_survivorWasSilent_looksAgainAndDoesNotWaitForItsWord() {
    RestoreGate gate = gate();
    gate.seen(List.of(member("a", Standing.SURVIVOR, ClientAnswer.SILENT)), clock.elapsed());

    gate.approach(run);
    gate.approach(run);
    gate.pass(run);

    assertThat(questions).isZero();
    assertThat(looks).hasValue(1);
    assertThat(fenced).containsExactly("b");
  }

  @Test
  void approach_survivorFellSilentAfterThePlan_asksItOnce() {
    RestoreGate gate = gate();
    gate.seen(evidence(), clock.elapsed());
    leaderless = false;

    gate.approach(run);
    gate.approach(run);
    gate.pass(run);

    assertThat(questions).isOne();
    assertThat(looks).hasValue(2);
  }

  private boolean hasNoLeader() {
    questions++;
    return leaderless;
  }

  private void awaitLooks(int wanted) {
    Await.until(wanted + " looks", Duration.ofSeconds(30), () -> looks.get() >= wanted);
  }

  private RestoreGate gate() {
    RestoreGate gate = new RestoreGate(this::evidence, this::hasNoLeader, true, false);
    Plan nothing = Plan.of("fence", "b").build();
    gate.fence(unused -> fenced.add("b"), nothing, Plan.of("restore", "a"));
    return gate;
  }

  private List<MemberEvidence> evidence() {
    ClientAnswer answer = others;
    looks.incrementAndGet();
    return List.of(
        member("a", Standing.SURVIVOR, ClientAnswer.SEES_NO_LEADER),
        member("b", Standing.VOUCHED_LOST, answer),
        member("c", Standing.VOUCHED_LOST, ClientAnswer.SILENT));
  }

  private static MemberEvidence member(String name, Standing standing, ClientAnswer answer) {
    EtcdMember member = QuorumDecisionTest.member(name, EtcdMember.Role.VOTER);
    PeerPort port = standing == Standing.SURVIVOR ? PeerPort.NOT_ASKED : PeerPort.SILENT;
    return new MemberEvidence(member, standing, answer, port, EtcdOnHost.NOT_GIVEN);
  }
}

package io.clusterrecovery.etcd.internal.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.client.EtcdClient.EndpointStatus;
import io.clusterrecovery.etcd.internal.members.EtcdOnHost;
import io.clusterrecovery.etcd.internal.members.EtcdOnHost.Etcd;
import io.clusterrecovery.etcd.internal.members.MemberEvidence;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.ClientAnswer;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.PeerPort;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.Standing;
import io.clusterrecovery.etcd.internal.members.QuorumDecisionTest;
import io.clusterrecovery.etcd.internal.members.QuorumObservation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestoreGateTest {
  private final RunContext run = RunContext.standalone();
  private final List<String> done = new ArrayList<>();
  private ClientAnswer others = ClientAnswer.SILENT;
  private Etcd onHost = Etcd.UNKNOWN;
  private Optional<EndpointStatus> survivor = status("0 7");
  private Runnable duringFence = () -> {};
  private List<Refusal> elsewhere = List.of();

  @Test
  void prove_etcdRunsAtAnotherPlace_fencesNothing() {
    elsewhere = List.of(new Refusal(Code.LOST_MEMBER_ALIVE, "The old a runs.", "Stop it."));

    assertThatThrownBy(() -> gate().prove(RunContext.standalone()))
        .hasMessageContaining("The old a runs.");
    assertThat(done).containsExactly("look");
  }

  @Test
  void pass_eachTime_looksThenFencesThenAsksTheSurvivor() {
    RestoreGate gate = gate();

    gate.pass(run);
    gate.pass(run);

    assertThat(done).containsExactly("look", "fence", "ask", "look", "fence", "ask");
    assertThat(gate.isPassed()).isTrue();
  }

  @Test
  void pass_runThatAsksBeforeEachChange_asksBeforeTheLook() {
    Change stop = Change.of("stop", "stop etcd", "a", "runs", "stopped");
    RunContext asking =
        RunContext.builder().confirming((step, change) -> done.add("confirm")).build();

    gate().pass(asking, List.of(stop));
    asking.change(stop, () -> done.add("stop"));

    assertThat(done).containsExactly("confirm", "look", "fence", "ask", "stop");
  }

  /** A status is the leader's id and the raft index; an empty one is silence. */
  @ParameterizedTest
  @CsvSource({
    // in the plan, in the look, after the fence
    "0 7, 0 7, 0 7, ''",
    "'',  '',  '',  ''",
    "0 7, '',  '',  ''",
    "'',  '',  0 7, ''",
    "0 7, 0 6, 0 6, ''",
    "0 7, 0 7, b 7, QUORUM_IS_THERE",
    "'',  '',  b 7, QUORUM_IS_THERE",
    "0 7, 0 7, '',  QUORUM_UNKNOWN",
    "0 7, 0 9, 0 9, QUORUM_IS_THERE",
    "'',  0 7, 0 9, QUORUM_IS_THERE"
  })
  void pass_byTheSurvivorsLastAnswer(String planned, String looked, String last, String refused) {
    survivor = status(planned);
    RestoreGate gate = gate();
    survivor = status(looked);
    duringFence = () -> survivor = status(last);

    assertThat(refusal(gate)).isEqualTo(refused);
  }

  @ParameterizedTest
  @CsvSource({
    "UNKNOWN,      DOES_NOT_RUN, PLAN_DRIFTED",
    "UNKNOWN,      CRASHES,      PLAN_DRIFTED",
    "NOT_THERE,    CRASHES,      PLAN_DRIFTED",
    "UNKNOWN,      NOT_THERE,    ''",
    "DOES_NOT_RUN, CRASHES,      ''",
    "CRASHES,      RUNS,         LOST_MEMBER_ALIVE",
    "UNKNOWN,      NO_LOGIN,     QUORUM_UNKNOWN"
  })
  void pass_lostHostHasChangedSinceThePlan(Etcd planned, Etcd now, String refused) {
    onHost = planned;
    RestoreGate gate = gate();
    onHost = now;

    assertThat(refusal(gate)).isEqualTo(refused);
  }

  @Test
  void addFence_withWarningAndForcedSetting_showsBothInTheWholePlan() {
    Plan.Builder whole = Plan.of("restore", "a");
    Plan own = Plan.of("fence", "b").warn("Careful.").forced("force()").remains("Tidy up.").build();

    gate().addFence(_ -> {}, own, whole);

    assertThat(whole.build().warnings()).containsExactly("Careful.");
    assertThat(whole.build().forced()).containsExactly("force()");
    assertThat(whole.build().remaining()).containsExactly("Tidy up.");
  }

  /** Roles of a database that does not tell who votes must not decide whether hosts are fenced. */
  @Test
  void ofPlan_votersNotKnownAndAllOthersDown_provesTheLossWhateverTheirRolesAre() {
    QuorumObservation seen = observation(EtcdMember.Role.LEARNER);

    assertThat(new GateRules(seen, false, false).ofPlan()).isEmpty();
    assertThat(new GateRules(seen, true, false).ofPlan()).isNotEmpty();
  }

  @Test
  void beforeFences_nobodyConfirmsTheLossAnyMore_refusesIfAWitnessIsRequired() {
    survivor = Optional.empty();
    QuorumObservation planned =
        survivorAnd(lost("b", EtcdMember.Role.VOTER, others, Etcd.DOES_NOT_RUN));
    QuorumObservation now = survivorAnd(lost("b", EtcdMember.Role.VOTER, others, Etcd.UNKNOWN));

    assertThat(new GateRules(planned, true, true).ofPlan()).isEmpty();
    assertThat(new GateRules(planned, true, true).beforeFences(now))
        .extracting(Refusal::code)
        .containsExactly(Code.LOSS_UNCONFIRMED);
    assertThat(new GateRules(planned, true, false).beforeFences(now)).isEmpty();
  }

  private String refusal(RestoreGate gate) {
    try {
      gate.pass(run);
      return "";
    } catch (RefusedException e) {
      return e.code().name();
    }
  }

  private RestoreGate gate() {
    RestoreGate gate =
        new RestoreGate(
            new GateRules(observation(EtcdMember.Role.VOTER), true, false),
            () -> {
              done.add("look");
              return observation(EtcdMember.Role.VOTER);
            },
            () -> elsewhere,
            () -> {
              done.add("ask");
              return survivor;
            },
            _ -> {},
            _ -> {});
    gate.addFence(
        _ -> {
          done.add("fence");
          duringFence.run();
        },
        Plan.of("fence", "b").build(),
        Plan.of("restore", "a"));
    return gate;
  }

  private QuorumObservation observation(EtcdMember.Role role) {
    return survivorAnd(
        lost("b", role, others, onHost), lost("c", role, ClientAnswer.SILENT, Etcd.NOT_ASKED));
  }

  private QuorumObservation survivorAnd(MemberEvidence... lost) {
    MemberEvidence own =
        new MemberEvidence(
            QuorumDecisionTest.member("a", EtcdMember.Role.VOTER),
            Standing.SURVIVOR,
            survivor.isPresent() ? ClientAnswer.SEES_NO_LEADER : ClientAnswer.SILENT,
            PeerPort.NOT_ASKED,
            EtcdOnHost.NOT_GIVEN);
    return new QuorumObservation(
        Stream.concat(Stream.of(own), Stream.of(lost)).toList(),
        survivor,
        QuorumObservation.Source.ETCD,
        1);
  }

  private static MemberEvidence lost(
      String name, EtcdMember.Role role, ClientAnswer answer, Etcd host) {
    return new MemberEvidence(
        QuorumDecisionTest.member(name, role),
        Standing.VOUCHED_LOST,
        answer,
        PeerPort.SILENT,
        new EtcdOnHost(host, ""));
  }

  private static Optional<EndpointStatus> status(String words) {
    return Optional.of(words)
        .filter(given -> !given.isEmpty())
        .map(given -> given.split(" ", -1))
        .map(said ->
            new EndpointStatus(
                "c1", "a", said[0], Long.parseLong(said[1]), 1, "3.7.4", EtcdMember.Role.VOTER, 0));
  }
}

package io.clusterrecovery.etcd.internal.members;

import static io.clusterrecovery.etcd.internal.members.QuorumDecisionTest.survivor;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.LostMastersRecovery;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunbookPlan;
import io.clusterrecovery.Testimony;
import io.clusterrecovery.Testimony.State;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.members.EtcdOnHost.Etcd;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.ClientAnswer;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.PeerPort;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.Standing;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LossConfirmationTest {

  /** Two silent members of three, of which each witness and host says the same. */
  @ParameterizedTest
  @CsvSource({
    // standing, host, witnesses; refused with; refused if a witness is required
    "VOUCHED_LOST, NOT_ASKED, '', '', LOSS_UNCONFIRMED",
    "VOUCHED_LOST, NOT_ASKED, UNKNOWN, '', LOSS_UNCONFIRMED",
    "VOUCHED_LOST, UNKNOWN, '', '', LOSS_UNCONFIRMED",
    "VOUCHED_LOST, NOT_ASKED, OFF, '', ''",
    "VOUCHED_LOST, NOT_ASKED, GONE, '', ''",
    "VOUCHED_LOST, DOES_NOT_RUN, '', '', ''",
    "VOUCHED_LOST, NOT_ASKED, ON, LOST_MEMBER_ALIVE, LOST_MEMBER_ALIVE",
    "VOUCHED_LOST, UNKNOWN, ON, LOST_MEMBER_ALIVE, LOST_MEMBER_ALIVE",
    "VOUCHED_LOST, NOT_ASKED, OFF ON, LOST_MEMBER_ALIVE, LOST_MEMBER_ALIVE",
    // The host itself shows that etcd is stopped, so a machine that is on is no reason to refuse.
    "VOUCHED_LOST, DOES_NOT_RUN, ON, '', ''",
    "VOUCHED_LOST, CRASHES, ON, '', ''",
    // An empty host does not show where the member is.
    "VOUCHED_LOST, NOT_THERE, '', '', LOSS_UNCONFIRMED",
    "VOUCHED_LOST, NO_LOGIN, OFF, QUORUM_UNKNOWN, QUORUM_UNKNOWN",
    "UNMENTIONED, NOT_ASKED, '', QUORUM_UNKNOWN, QUORUM_UNKNOWN",
    "UNMENTIONED, NOT_ASKED, UNKNOWN, QUORUM_UNKNOWN, QUORUM_UNKNOWN",
    "UNMENTIONED, NOT_ASKED, OFF, '', ''",
    "UNMENTIONED, NOT_ASKED, ON, LOST_MEMBER_ALIVE, LOST_MEMBER_ALIVE",
  })
  void refusals_ofSilentMembers_dependOnWhoSaysThatTheyAreOff(
      Standing standing, Etcd host, String witnesses, String refused, String required) {
    List<MemberEvidence> members =
        List.of(
            survivor(),
            silent("b", standing, host, witnesses),
            silent("c", standing, host, witnesses));
    List<Refusal> refusals = QuorumDecision.refusals(members);

    assertThat(codes(refusals)).isEqualTo(refused);
    assertThat(codes(refusals.isEmpty() ? LossConfirmation.refusals(members) : refusals))
        .isEqualTo(required);
  }

  @Test
  void refusals_memberThatAnswersAndIsCalledOff_areForTheAnswer() {
    MemberEvidence answering =
        new MemberEvidence(
            QuorumDecisionTest.member("b", EtcdMember.Role.VOTER),
            Standing.VOUCHED_LOST,
            ClientAnswer.SEES_NO_LEADER,
            PeerPort.OPEN,
            EtcdOnHost.NOT_GIVEN,
            said("OFF"));

    assertThat(
            codes(
                QuorumDecision.refusals(
                    List.of(
                        survivor(),
                        answering,
                        silent("c", Standing.VOUCHED_LOST, Etcd.NOT_ASKED, "")))))
        .isEqualTo("LOST_MEMBER_ALIVE");
  }

  @Test
  void tell_membersLostInEachWay_saysWhatKeepsThemOffInTheOrderOfNames() {
    List<MemberEvidence> members =
        List.of(
            survivor(),
            silent("word", Standing.VOUCHED_LOST, Etcd.NOT_ASKED, "UNKNOWN"),
            silent("gone", Standing.VOUCHED_LOST, Etcd.NOT_ASKED, "GONE"),
            silent("off", Standing.VOUCHED_LOST, Etcd.NOT_ASKED, "OFF"),
            silent("stopped", Standing.UNMENTIONED, Etcd.DOES_NOT_RUN, ""),
            silent("fenced", Standing.UNMENTIONED, Etcd.RUNS, ""));
    Plan.Builder plan = Plan.of("restore", "a");

    LossConfirmation.tell(members, Set.of("fenced"), Set.of(), Map.of(), List.of(), plan);

    assertThat(plan.build().facts())
        .extracting(Object::toString)
        .containsExactly(
            "warning: The SDK could not verify that word is off. If it runs, you get two clusters.",
            "fenced stays off: the SDK keeps etcd from starting on its host",
            "testimony: gone, EC2: gone for good",
            "gone stays off: EC2: gone for good",
            "testimony: off, EC2: off",
            "warning: off is off, but can be switched on. Make sure that nobody does that.",
            "stopped stays off: etcd is stopped on its host, and nothing is left to do there",
            "testimony: word, EC2: unknown",
            "you vouch that: word is off and stays off",
            "remains to do: Keep the old hosts of off and word off the network until you have wiped"
                + " their etcd data. With that data they can form a second cluster.");
  }

  @ParameterizedTest
  @CsvSource({"10.0.0.11, false, c", "10.0.0.13, true, b and c"})
  void recovery_newMasterAtALostAddress_isNeitherUntouchedNorToBeWiped(
      String address, boolean untouched, String wiped) {
    Plan.Builder restore = Plan.of("restore", "a");
    LossConfirmation.tell(
        List.of(
            survivor(),
            silent("b", Standing.VOUCHED_LOST, Etcd.NOT_THERE, ""),
            silent("c", Standing.VOUCHED_LOST, Etcd.UNKNOWN, "")),
        Set.of(),
        Set.of(),
        Map.of("b", new Master("b", "10.0.0.11")),
        List.of(),
        restore);

    RunbookPlan plan =
        LostMastersRecovery.restoring(new Planned("restore", restore.build()))
            .masters(new Master("d", address))
            .build()
            .runbook("r")
            .build()
            .plan();

    assertThat(plan.details().contains("leaves it untouched")).isEqualTo(untouched);
    assertThat(plan.remaining()).singleElement().asString().contains("hosts of " + wiped + " off");
    assertThat(plan.vouched()).contains("b is off and stays off");
  }

  private record Planned(String operation, Plan plan) implements RecoveryStep<Boolean> {
    @Override
    public Prepared<Boolean> prepare(RunContext run) {
      return new Prepared<>(plan, acting -> true);
    }
  }

  private static String codes(List<Refusal> refusals) {
    return refusals.stream()
        .map(Refusal::code)
        .map(Code::name)
        .distinct()
        .collect(Collectors.joining(" "));
  }

  private static MemberEvidence silent(
      String name, Standing standing, Etcd host, String witnesses) {
    return new MemberEvidence(
        QuorumDecisionTest.member(name, EtcdMember.Role.VOTER),
        standing,
        ClientAnswer.SILENT,
        PeerPort.SILENT,
        new EtcdOnHost(host, ""),
        said(witnesses));
  }

  private static List<Testimony> said(String witnesses) {
    return Stream.of(witnesses.split(" "))
        .filter(state -> !state.isEmpty())
        .map(state -> new Testimony(State.valueOf(state), "EC2", Instant.EPOCH, ""))
        .toList();
  }
}

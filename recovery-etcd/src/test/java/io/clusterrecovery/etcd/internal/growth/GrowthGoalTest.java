package io.clusterrecovery.etcd.internal.growth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.EtcdMember.Role;
import io.clusterrecovery.etcd.MemberExpander;
import io.clusterrecovery.etcd.MemberStarter;
import io.clusterrecovery.etcd.Membership;
import io.clusterrecovery.etcd.RecordingHost;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.FakeEtcd;
import io.clusterrecovery.etcd.internal.shared.MemberRemover;
import io.clusterrecovery.testkit.FakeClock;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A growth succeeds only if the cluster takes writes, and survives the loss of a minority. */
class GrowthGoalTest {
  private static final String OPEN = "0 open\n1 open\n2 open\nasked\n";

  private final FakeClock clock = new FakeClock();
  private final FakeEtcd etcd = new FakeEtcd(clock);
  private final RecordingHost one = new RecordingHost("host-one").prints("/dev/tcp", OPEN);
  private final RecordingHost two = new RecordingHost("host-two").prints("/dev/tcp", OPEN);
  private Optional<String> version = Optional.empty();
  private OptionalLong quota = OptionalLong.empty();
  private Runnable atStart = () -> {};

  @Test
  void expand_planWasCarriedOutMeanwhile_changesNothing() {
    MemberExpander expander = adding().build();
    Plan before = run().plan(expander);
    run().carryOut(expander);

    assertThat(expander.expand(before).changed()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "3.4.23, true",
    "3.5.16, false",
    "3.6.4, false",
    "3.7.0, true",
    "4.0.0, true",
    "odd, false"
  })
  void plan_versionOnTheNewHost_isTheClustersOrTheNext(String onHost, boolean refused) {
    version = Optional.of(onHost);

    assertThat(codes(adding()))
        .isEqualTo(refused ? List.of(Code.ETCD_CONFIG_UNSUPPORTED) : List.of());
  }

  @Test
  void plan_quotaBelowTheDatabase_isRefusedUntilTheAdvisedOneIsSet() {
    etcd.bytes = 3L << 30;
    quota = OptionalLong.of(2L << 30);

    Refusal refusal = run().plan(adding().build()).refusals().get(0);
    quota = OptionalLong.of(Long.parseLong(refusal.next().replaceAll(".*=(\\d+) .*", "$1")));

    assertThat(refusal.code()).isEqualTo(Code.DATABASE_FULL);
    assertThat(codes(adding())).isEmpty();
  }

  @Test
  void expand_quotaLoweredAfterThePlan_removesTheLearner() {
    atStart = () -> quota = OptionalLong.of(1);

    assertUndone(Code.DATABASE_FULL, "quota of etcd on host-two");
  }

  @Test
  void expand_starterTellsNoVersion_theLearnerDoes() {
    etcd.versions.put("2", "3.7.4");

    assertUndone(Code.ETCD_CONFIG_UNSUPPORTED, "has etcd 3.7.4");
  }

  @Test
  void plan_electionDuringTheRead_isNoRefusal() {
    etcd.electing = true;

    assertThat(codes(adding())).isEmpty();
  }

  @Test
  void expand_learnerStartsUnderAnotherName_isRemovedAtOnce() {
    learnerIsListed("other", FakeEtcd.member("2", "two", EtcdMember.Role.LEARNER).clientUrls());

    assertUndone(Code.ETCD_CONFIG_UNSUPPORTED, "started as 'other', not as 'two'");
    assertThat(clock.elapsed()).isLessThan(Duration.ofSeconds(5));
  }

  @Test
  void expand_learnerAdvertisesTheUrlOfAVoter_isRemovedAtOnce() {
    learnerIsListed("two", FakeEtcd.member("1", "one", EtcdMember.Role.VOTER).clientUrls());

    assertUndone(Code.ETCD_CONFIG_UNSUPPORTED, "advertises the client URLs of one");
    assertThat(clock.elapsed()).isLessThan(Duration.ofSeconds(5));
  }

  @Test
  void expand_learnerRaisesNoSpace_isRemovedAndItsAlarmDisarmed() {
    atStart = () -> etcd.alarms.add("NOSPACE of member 2");

    assertUndone(Code.ALARM_ACTIVE, "two has raised the alarm NOSPACE");
    assertThat(etcd.alarms).isEmpty();
  }

  @Test
  void expand_peerPortClosedForAnotherMember_removesTheLearner() {
    one.prints("/dev/tcp", "asked\n");

    assertUndone(
        Code.ETCD_UNREACHABLE, "http://two.test:2380 of two does not answer from host-one");
    assertThat(clock.elapsed()).isLessThan(Duration.ofSeconds(20));
  }

  @Test
  void expand_noOtherHostCanTryThePeerPort_removesTheLearnerUntilOneCan() {
    one.prints("/dev/tcp", "");

    assertUndone(Code.TOOL_MISSING, "host-one cannot check the peer ports");

    one.prints("/dev/tcp", OPEN);
    assertThat(run().carryOut(adding().build()).remaining()).isEmpty();
  }

  @Test
  void expand_oneOfTwoOtherHostsCannotTryThePeerPort_promotesAndLeavesATask() {
    MemberExpander expander = adding().probeFrom(new RecordingHost("host-mute")).build();

    assertThat(run().carryOut(expander).remaining())
        .singleElement()
        .asString()
        .contains("host-mute");
    assertThat(etcd.events).contains("promoted");
  }

  @Test
  void expand_clientUrlUnreachableFromHere_doesNotPromoteOrSpeakOfQuorum() {
    atStart = () -> etcd.silence("two");

    RecoveryException failure = failure(adding().stallLimit(Duration.ofSeconds(3)));

    assertThat(failure.found()).contains("does not answer from here at [http://two.test:2379]");
    assertThat(failure).hasMessageNotContaining("quorum is lost");
    assertThat(etcd.events).doesNotContain("promoted");
  }

  @Test
  void plan_voterHasAnAlarm_isRefusedUntilItIsDisarmed() {
    etcd.alarms.add("NOSPACE of member 1");
    assertThat(codes(adding())).containsExactly(Code.ALARM_ACTIVE);

    etcd.alarms.clear();
    assertThat(codes(adding())).isEmpty();
  }

  @Test
  void expand_removedMemberHasLeftAnAlarm_growsAndSaysWhatRemains() {
    etcd.alarms.add("NOSPACE of member 7");

    Membership grown = run().carryOut(adding().build());

    assertThat(grown.voters()).isEqualTo(2);
    assertThat(grown.remaining()).singleElement().asString().contains("etcdctl alarm disarm");
    assertThat(grown.toString()).contains("What remains to do");
  }

  @Test
  void expand_voterRaisesAnAlarmAtTheEnd_fails() {
    etcd.atEachCall =
        () -> {
          if (etcd.events.contains("promoted") && etcd.alarms.isEmpty()) {
            etcd.alarms.add("NOSPACE of member 2");
          }
        };

    assertThat(failure(adding()).code()).isEqualTo(Code.ALARM_ACTIVE);
  }

  @Test
  void expand_votersAreThereAndOnePortIsClosed_saysWhatRemains() {
    addVoter("2", "two");
    one.prints("/dev/tcp", "0 open\nasked\n");

    assertThat(run().carryOut(adding().build()).remaining())
        .singleElement()
        .asString()
        .contains("of two does not answer from host-one");
  }

  @Test
  void plan_runningMemberReplacedByItsId_isRefused() {
    addVoter("2", "two");

    assertThat(codes(expander().replace("2", "two", FakeEtcd.peer("two"), two)))
        .contains(Code.LOST_MEMBER_ALIVE);
  }

  @ParameterizedTest
  @CsvSource({"'', true", "c 7 two, false", "c - two, false", "c 2 two, true", "x 7 two, true"})
  void plan_runningMemberReplacedByItsName_isRefusedUnlessItsHostKnowsAPredecessor(
      String record, boolean refused) {
    addVoter("2", "two");
    two.prints("replaced-member", record + "\n");

    assertThat(codes(expander().replace("two", "two", FakeEtcd.peer("two"), two)))
        .isEqualTo(refused ? List.of(Code.LOST_MEMBER_ALIVE) : List.of());
  }

  @ParameterizedTest
  @CsvSource({"false, as seen from here", "true, so etcd has no quorum"})
  void plan_tooFewVotersAnswer_speaksOfLostQuorumOnlyWithEvidence(
      boolean leaderless, String words) {
    addVoter("2", "two");
    etcd.silence("two");
    etcd.leaderless = leaderless;

    assertThat(run().plan(MemberRemover.of(etcd.cluster(), "two")).refusals().get(0).found())
        .contains(words, "two (does not answer)");
  }

  @Test
  void expand_interruptedBeforeTheAdd_isNotCalledUnreachable() {
    etcd.atEachCall =
        () -> {
          if (Thread.currentThread().isInterrupted()) {
            throw EtcdCallException.noAnswer(FakeEtcd.peer("one"), "member list", "interrupted");
          }
        };
    MemberStarter interrupting =
        (member, run, plan) ->
            new MemberStarter.Start() {
              @Override
              public void awaitReady() {
                Thread.currentThread().interrupt();
              }

              @Override
              public void start(List<String> cluster) {}
            };

    RecoveryException failure =
        failure(
            MemberExpander.on(etcd.cluster())
                .starter(interrupting)
                .add("two", FakeEtcd.peer("two"), two));

    assertThat(Thread.interrupted()).isTrue();
    assertThat(failure.code()).isEqualTo(Code.INTERRUPTED);
  }

  private void addVoter(String id, String name) {
    etcd.put(FakeEtcd.member(id, name, Role.VOTER));
    etcd.serve(URI.create("http://" + name + ".test:2379"), id);
  }

  private void learnerIsListed(String name, List<URI> clientUrls) {
    EtcdMember listed =
        new EtcdMember(
            "2", name, List.of(FakeEtcd.peer("two")), clientUrls, EtcdMember.Role.LEARNER);
    etcd.atEachCall =
        () ->
            etcd.members.computeIfPresent("2", (id, member) -> member.started() ? listed : member);
  }

  private void assertUndone(Code code, String words) {
    RecoveryException failure = failure(adding());

    assertThat(failure.code()).isEqualTo(code);
    assertThat(failure.found()).contains(words);
    assertThat(etcd.members).containsOnlyKeys("1");
    assertThat(etcd.events).doesNotContain("promoted");
  }

  private List<Code> codes(MemberExpander.Builder expander) {
    return run().plan(expander.build()).refusals().stream().map(Refusal::code).toList();
  }

  private RecoveryException failure(MemberExpander.Builder expander) {
    return catchThrowableOfType(RecoveryException.class, () -> run().carryOut(expander.build()));
  }

  private MemberExpander.Builder adding() {
    return expander().add("two", FakeEtcd.peer("two"), two);
  }

  private MemberExpander.Builder expander() {
    return MemberExpander.on(etcd.cluster())
        .probeFrom(one)
        .starter((member, run, plan) -> new Telling());
  }

  private RunContext run() {
    return RunContext.builder().clock(clock).build();
  }

  private final class Telling implements MemberStarter.Start {
    @Override
    public Optional<String> version() {
      return version;
    }

    @Override
    public OptionalLong quota() {
      return quota;
    }

    @Override
    public void start(List<String> initialCluster) {
      etcd.started("two");
      atStart.run();
    }
  }
}

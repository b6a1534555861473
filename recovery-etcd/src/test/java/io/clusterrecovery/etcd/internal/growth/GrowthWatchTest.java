package io.clusterrecovery.etcd.internal.growth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Event;
import io.clusterrecovery.EventListener;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.TimedOutException;
import io.clusterrecovery.etcd.CrashingHost;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.FakeStart;
import io.clusterrecovery.etcd.MemberExpander;
import io.clusterrecovery.etcd.Membership;
import io.clusterrecovery.etcd.RecordingHost;
import io.clusterrecovery.etcd.internal.client.FakeEtcd;
import io.clusterrecovery.testkit.FakeClock;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A new member that does not come along, and everything that goes wrong meanwhile. */
class GrowthWatchTest {
  private static final Duration LONG = Duration.ofHours(1);

  private final FakeClock clock = new FakeClock();
  private final FakeEtcd etcd = new FakeEtcd(clock);
  private FakeClock time = clock;

  @Test
  void expand_noProgress_isTriedOnceMoreAndThenGivenUp() {
    etcd.inSync = false;

    RecoveryException failure = stalling();

    assertThat(failure.code()).isEqualTo(Code.LEARNER_STALLED);
    assertThat(failure.getMessage()).contains("no progress for 3 s");
    assertThat(etcd.events)
        .containsExactly(
            "add",
            "started",
            "removal asked",
            "removed",
            "stopped",
            "add",
            "started",
            "removal asked",
            "removed",
            "stopped");
    assertThat(etcd.members).containsOnlyKeys("1");
  }

  @Test
  void expand_addIsUndone_leavesNoResultUnknown() {
    etcd.inSync = false;
    MemberExpander hurried = settings().syncLimit(Duration.ofSeconds(2)).build();
    RunContext run = run();

    assertThat(stalling()).hasMessageNotContaining("unknown result");
    assertThat(catchThrowableOfType(TimedOutException.class, () -> run.carryOut(hurried)))
        .hasMessageNotContaining("unknown result");
    assertThat(run.remaining()).isEmpty();
  }

  @Test
  void expand_addOfAThirdVoterIsUndone_saysThatBothAreNeededUntilItVotes() {
    etcd.put(FakeEtcd.member("9", "nine", EtcdMember.Role.VOTER));
    etcd.serve(URI.create("http://nine.test:2379"), "9");
    etcd.inSync = false;
    RunContext run = run();

    assertThatThrownBy(() -> run.carryOut(stallingSettings().build()))
        .hasMessageContaining("LEARNER_STALLED");
    assertThat(run.remaining()).singleElement().asString().contains("2 voters and needs both");

    etcd.inSync = true;
    run.carryOut(stallingSettings().build());
    assertThat(run.remaining()).noneMatch(task -> task.contains("needs both"));
  }

  @Test
  void expand_healthyVoter_isConnectedToOnceForThePlanAndOnceForTheRun() {
    run().carryOut(stallingSettings().build());

    assertThat(etcd.connections).filteredOn(url -> url.getHost().equals("one.test")).hasSize(2);
  }

  @Test
  void expand_noProgressAtFirst_theSecondTryVotes() {
    etcd.inSync = false;
    etcd.atEachCall = () -> etcd.inSync |= etcd.events.contains("stopped");

    Membership grown = run().carryOut(stallingSettings().build());

    assertThat(grown.voters()).isEqualTo(2);
    assertThat(etcd.events)
        .containsExactly(
            "add",
            "started",
            "removal asked",
            "removed",
            "stopped",
            "add",
            "started",
            "promoted",
            "settled");
  }

  @Test
  void expand_learnerThatComesAlongSlowly_isNotGivenUp() {
    etcd.inSync = false;
    etcd.atEachCall = () -> etcd.inSync = etcd.looks.get() > 20;

    Membership grown =
        run()
            .carryOut(
                MemberExpander.on(etcd.cluster())
                    .add("two", FakeEtcd.peer("two"), new RecordingHost("host-two"))
                    .starter((m, run, plan) -> new FakeStart(etcd, m.name()).receiving())
                    .stallLimit(Duration.ofSeconds(3))
                    .build());

    assertThat(grown.voters()).isEqualTo(2);
    assertThat(etcd.events).containsExactly("add", "started", "promoted", "settled");
  }

  @Test
  void expand_anotherVoterGoesAwayDuringCatchUp_isNotPromotedUntilItIsBack() {
    etcd.put(FakeEtcd.member("9", "nine", EtcdMember.Role.VOTER));
    URI nine = URI.create("http://nine.test:2379");
    etcd.serve(nine, "9");
    FakeClock stepped =
        new FakeClock()
            .duringPauses(() -> {
              if (etcd.events.contains("started") && !etcd.events.contains("gone")) {
                etcd.events.add("gone");
                etcd.silence("nine");
              } else if (clockPassed(Duration.ofSeconds(20))) {
                etcd.serve(nine, "9");
              }
            });
    time = stepped;
    etcd.inSync = false;
    etcd.atEachCall = () -> etcd.inSync |= etcd.events.contains("gone");

    Membership grown =
        RunContext.builder().clock(stepped).build().carryOut(stallingSettings().build());

    assertThat(grown.voters()).isEqualTo(3);
    assertThat(stepped.elapsed()).isGreaterThan(Duration.ofSeconds(20));
    assertThat(etcd.events).containsExactly("add", "started", "gone", "promoted", "settled");
  }

  /**
   * Its disk hangs. etcd would promote it all the same, and a simulated recovery lost its quorum.
   */
  @Test
  void expand_memberThatTakesNoWrites_isNotPromotedUntilItDoes() {
    etcd.hanging.add("2");
    FakeClock stepped =
        new FakeClock()
            .duringPauses(() -> {
              if (clockPassed(Duration.ofSeconds(2))) {
                etcd.hanging.clear();
              }
            });
    time = stepped;

    RunContext.builder().clock(stepped).build().carryOut(stallingSettings().build());

    assertThat(stepped.elapsed()).isGreaterThan(Duration.ofSeconds(2));
    assertThat(etcd.events).containsExactly("add", "started", "promoted", "settled");
  }

  @Test
  void expand_newVoterDiesOfTwo_tellsThatQuorumIsLostAndChangesNothingMore() {
    FakeClock stepped = new FakeClock();
    EventListener dying =
        event -> {
          if (event instanceof Event.ChangeFinished done
              && done.change().id().equals("grow/promote/two")) {
            etcd.silence("two");
            etcd.leaderless = true;
          }
        };
    RunContext run = RunContext.builder().clock(stepped).listener(dying).build();
    MemberExpander expander = settings().returnLimit(Duration.ofSeconds(30)).build();

    RecoveryException failure =
        catchThrowableOfType(RecoveryException.class, () -> run.carryOut(expander));

    assertThat(failure).isInstanceOf(TimedOutException.class);
    assertThat(failure.found())
        .contains(
            "two: ", "quorum is lost (it needs 2 of 2 voters), so the SDK changes nothing more");
    assertThat(etcd.events).containsExactly("add", "started", "promoted");
  }

  @Test
  void expand_runAgainWhileTheNewVoterDoesNotServeYet_waitsForIt() {
    etcd.put(FakeEtcd.member("2", "two", EtcdMember.Role.VOTER));
    etcd.atEachCall =
        () -> {
          if (clockPassed(Duration.ofSeconds(3))) {
            etcd.serve(URI.create("http://two.test:2379"), "2");
          }
        };

    assertThat(run().carryOut(settings().build()).voters()).isEqualTo(2);
  }

  @Test
  void expand_etcdWithoutLearners_addsAVoterAndSaysSo() {
    etcd.version = "3.3.27";
    MemberExpander expander = settings().build();

    Plan plan = run().plan(expander);
    Membership grown = run().carryOut(expander);

    assertThat(plan.notes()).anyMatch(note -> note.contains("has no learners"));
    assertThat(plan.warnings())
        .anyMatch(warning -> warning.contains("a cluster of 2 voters needs both"));
    assertThat(grown.changed())
        .extracting(Change::id)
        .containsExactly("grow/add-voter/two", "grow/start/two");
    assertThat(etcd.events).containsExactly("add", "started", "settled");
  }

  @Test
  void expand_killedAtAnyCallAndRunAgain_addsNoMemberTwice() {
    int calls = 0;
    boolean killed = true;
    while (killed) {
      FakeEtcd fake = new FakeEtcd(clock);
      AtomicInteger left = new AtomicInteger(calls++);
      fake.atEachCall =
          () -> {
            if (left.getAndDecrement() <= 0) {
              throw new CrashingHost.Crash("at a call");
            }
          };
      killed = dies(fake);
      fake.atEachCall = () -> {};

      Membership grown = run().carryOut(growing(fake));

      assertThat(grown.voters()).as("killed at call %d", calls).isEqualTo(3);
      assertThat(fake.events).filteredOn("add"::equals).as("killed at call %d", calls).hasSize(2);
      assertThat(fake.members).hasSize(3);
    }
    assertThat(calls).isGreaterThan(20);
  }

  private boolean dies(FakeEtcd fake) {
    try {
      run().carryOut(growing(fake));
      return false;
    } catch (CrashingHost.Crash | RuntimeException e) {
      return true;
    }
  }

  private static MemberExpander growing(FakeEtcd fake) {
    return MemberExpander.on(fake.cluster())
        .add(
            "two",
            FakeEtcd.peer("two"),
            new RecordingHost("host-two").prints("/dev/tcp", "0 open\n1 open\n2 open\nasked\n"))
        .add("three", FakeEtcd.peer("three"), new RecordingHost("host-three"))
        .starter((member, run, plan) -> cluster -> fake.started(member.name()))
        .build();
  }

  private boolean clockPassed(Duration limit) {
    return time.elapsed().compareTo(limit) > 0;
  }

  private RecoveryException stalling() {
    return catchThrowableOfType(
        RecoveryException.class, () -> run().carryOut(stallingSettings().build()));
  }

  private MemberExpander.Builder stallingSettings() {
    return settings().stallLimit(Duration.ofSeconds(3)).syncLimit(LONG);
  }

  private MemberExpander.Builder settings() {
    return MemberExpander.on(etcd.cluster())
        .add("two", FakeEtcd.peer("two"), new RecordingHost("host-two"))
        .starter((member, run, plan) -> new FakeStart(etcd, member.name()));
  }

  private RunContext run() {
    return RunContext.builder().clock(clock).build();
  }
}

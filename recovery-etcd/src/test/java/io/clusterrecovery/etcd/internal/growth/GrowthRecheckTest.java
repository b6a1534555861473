package io.clusterrecovery.etcd.internal.growth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.spy;
import static org.mockito.Mockito.when;

import io.clusterrecovery.Code;
import io.clusterrecovery.EventListener;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.TimedOutException;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.FakeStart;
import io.clusterrecovery.etcd.MemberExpander;
import io.clusterrecovery.etcd.MemberStarter;
import io.clusterrecovery.etcd.Membership;
import io.clusterrecovery.etcd.RecordingHost;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.client.FakeEtcd;
import io.clusterrecovery.etcd.internal.members.ClusterCalls;
import io.clusterrecovery.testkit.FakeClock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** The cluster changes after the plan, and the check before a change of its members sees it. */
class GrowthRecheckTest {
  private final FakeClock clock = new FakeClock();
  private final FakeEtcd etcd = new FakeEtcd(clock);
  private final RecordingHost host =
      new RecordingHost("host-two").prints("peer-ports.sh", "asked\n");
  private final FakeStart start = spy(new FakeStart(etcd, "two"));
  private final RunContext run =
      RunContext.builder().clock(clock).listener(EventListener.NONE).build();

  @Test
  void replace_failedMemberAnswersAgain_isNotRemoved() {
    Runnable replacement = planReplacement();
    serve("9", "nine");

    assertNoChange(replacement, "nine");
  }

  @Test
  void replace_peerPortOfTheFailedMemberAnswersAgain_isNotRemoved() {
    Runnable replacement = planReplacement();
    host.prints("peer-ports.sh", "0 open\nasked\n");

    assertNoChange(replacement, "its peer port still answers");
  }

  @Test
  void add_voterHasFallenSilent_addsNobody() {
    serve("8", "eight");
    serve("9", "nine");
    Runnable growth = planAdd();
    etcd.silence("nine");

    assertNoChange(growth, "nine");
  }

  @Test
  void add_somebodyElseHasAddedTheMember_startsNothing() {
    Runnable growth = planAdd();
    etcd.put(
        new EtcdMember("2", "", List.of(FakeEtcd.peer("two")), List.of(), EtcdMember.Role.LEARNER));

    assertNoChange(growth, "CONCURRENT_CHANGE");
  }

  @Test
  void add_databaseHasOutgrownTheNewMembersQuota_addsNobody() {
    when(start.quota()).thenReturn(OptionalLong.of(1L << 30));
    Runnable growth = planAdd();
    etcd.bytes = 2L << 30;

    assertNoChange(growth, "DATABASE_FULL");
  }

  @Test
  void promote_voterFallsSilentWhenTheLearnerStarts_doesNotPromote() {
    serve("8", "eight");
    serve("9", "nine");
    doAnswer(
            call -> {
              etcd.silence("nine");
              return call.callRealMethod();
            })
        .when(start)
        .start(any());

    assertThatThrownBy(planAdd()::run).isInstanceOf(TimedOutException.class);

    assertThat(etcd.events).contains("started").doesNotContain("promoted");
  }

  @Test
  void add_hostIsRefusedBeforeTheSecondTry_isNotAddedAgain() {
    etcd.inSync = false;
    MemberExpander growth =
        MemberExpander.on(etcd.cluster())
            .add("two", FakeEtcd.peer("two"), new RecordingHost("host-two"))
            .starter((member, own, plan) -> {
              if (etcd.events.contains("stopped")) {
                plan.refuse(Code.DISK_FULL, "No room.", "Make some.");
              }
              return start;
            })
            .stallLimit(Duration.ofSeconds(1))
            .build();

    assertThatThrownBy(() -> run.carryOut(growth)).hasMessageContaining("DISK_FULL");

    assertThat(etcd.events).containsOnlyOnce("add");
  }

  @Test
  void add_repeatedAfterALostAnswer_addsOnce() {
    try (ClusterCalls calls = calls()) {
      learner(calls).add(EtcdMember.Role.LEARNER, new CountedVoters(List.of()));
      learner(calls).add(EtcdMember.Role.LEARNER, new CountedVoters(List.of()));
    }

    assertThat(etcd.events).containsExactly("add");
  }

  @Test
  void remove_learnerHasBecomeAVoter_isNotRemoved() {
    serve("2", "two");

    try (ClusterCalls calls = calls()) {
      assertThatThrownBy(learner(calls)::remove).hasMessageContaining("has become a voter");
    }

    assertThat(etcd.events).isEmpty();
  }

  @Test
  void leftNoSpaceAlarm_voterHasThatAlarmToo_isNotBlamedOnTheLearner() {
    try (ClusterCalls calls = calls()) {
      LearnerCalls learner = learner(calls);
      learner.add(EtcdMember.Role.LEARNER, new CountedVoters(List.of()));

      etcd.alarms.add("NOSPACE of member 2");
      assertThat(learner.leftNoSpaceAlarm()).isTrue();

      etcd.alarms.add("NOSPACE of member 1");
      assertThat(learner.leftNoSpaceAlarm()).isFalse();
    }
  }

  @Test
  void remove_listComesFromAMemberWithoutQuorum_doesNotActOnIt() {
    EtcdMember nine = serve("9", "nine");
    etcd.leaderless = true;

    try (ClusterCalls calls = calls()) {
      assertNoChange(
          new DeadMember(calls, nine, new CountedVoters(List.of()), run)::remove, "WAIT_TIMED_OUT");
    }
  }

  private ClusterCalls calls() {
    return new ClusterCalls(EtcdEndpoints.of(etcd.cluster()));
  }

  private LearnerCalls learner(ClusterCalls calls) {
    MemberToAdd two = new MemberToAdd("two", FakeEtcd.peer("two"), host, Optional.empty());
    return new LearnerCalls(
        calls, new MemberGrowth(two, MemberStarter.Stage.NEW, start, List.of()), run);
  }

  private void assertNoChange(Runnable act, String reason) {
    assertThatThrownBy(act::run).isInstanceOf(RefusedException.class).hasMessageContaining(reason);
    assertThat(etcd.events).isEmpty();
  }

  private EtcdMember serve(String id, String name) {
    EtcdMember member = FakeEtcd.member(id, name, EtcdMember.Role.VOTER);
    etcd.put(member);
    etcd.serve(member.clientUrls().get(0), id);
    return member;
  }

  private Runnable planAdd() {
    return plan(
        MemberExpander.on(etcd.cluster())
            .add("two", FakeEtcd.peer("two"), new RecordingHost("host-two")));
  }

  private Runnable planReplacement() {
    serve("8", "eight");
    serve("9", "nine");
    etcd.silence("nine");
    return plan(
        MemberExpander.on(etcd.cluster()).replace("nine", "two", FakeEtcd.peer("two"), host));
  }

  private Runnable plan(MemberExpander.Builder growth) {
    Prepared<Membership> prepared =
        growth
            .starter((member, own, plan) -> start)
            .syncLimit(Duration.ofSeconds(1))
            .build()
            .prepare(run);
    assertThat(prepared.plan().refusals()).isEmpty();
    return () -> {
      var _ = prepared.act().apply(run);
    };
  }
}

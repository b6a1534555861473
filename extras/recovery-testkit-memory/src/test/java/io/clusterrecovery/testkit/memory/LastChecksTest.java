package io.clusterrecovery.testkit.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.spy;

import io.clusterrecovery.Code;
import io.clusterrecovery.Event;
import io.clusterrecovery.EventListener;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.MemberExpander;
import io.clusterrecovery.etcd.MemberRetirer;
import io.clusterrecovery.etcd.Membership;
import io.clusterrecovery.etcd.QuorumRestorer;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.RollbackResult;
import io.clusterrecovery.etcd.internal.shared.MemberRemover;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The cluster changes between a plan and its changes, and the check before the change sees it. */
class LastChecksTest {
  private final InMemoryCluster cluster;
  private final RunContext run;

  LastChecksTest(@TempDir Path folder) {
    cluster = InMemoryCluster.start(folder, "a", "b", "c");
    run = RunContext.builder().clock(cluster.clock()).listener(EventListener.NONE).build();
  }

  /** etcd refuses such a removal too, but only with its strict-reconfig-check. */
  @Test
  void retire_stayingVoterHasStoppedSinceThePlan_doesNotAskForTheRemoval() {
    Runnable removal =
        plan(
            MemberRetirer.on(cluster.etcd("a"), cluster.restoreMethod())
                .remove("b", cluster.peerUrl("etcd-1"))
                .build());
    cluster.stopEtcd("c");

    assertThatThrownBy(removal::run)
        .isInstanceOf(RefusedException.class)
        .hasMessageContaining("the voters that stay are a majority");

    assertThat(cluster.voters()).containsExactly("a", "b", "c");
  }

  @Test
  void rollback_clientHasWrittenSinceThePlan_keepsTheRestoredCluster() {
    cluster.stopEtcd("b", "c");
    QuorumRestorer restorer = restorer().fromOwnData().build();
    Runnable rollback = plan(restorer.undoing(cluster.carryOut(restorer)));
    cluster.write("/registry/secrets/default/late");

    assertThatThrownBy(rollback::run).hasMessageContaining("ROLLBACK_WOULD_LOSE");

    assertThat(cluster.voters()).containsExactly("a");
    assertThat(cluster.keys()).contains("/registry/secrets/default/late");
  }

  @Test
  void databaseCopy_quorumIsBackSinceThePlan_stopsNobody() {
    cluster.stopEtcd("b", "c");
    Runnable restore = plan(restorer().fromDatabaseCopy().build());
    cluster.startEtcd("b");

    assertThatThrownBy(restore::run).hasMessageContaining("QUORUM_IS_THERE");

    assertThat(run.changed()).isEmpty();
    assertThat(cluster.hasQuorum()).isTrue();
  }

  @Test
  void databaseCopy_diskHasFilledUpSinceThePlan_movesNoData() {
    cluster.stopEtcd("b", "c");
    RestoreMethod method = spy(cluster.restoreMethod());
    Runnable restore =
        plan(
            QuorumRestorer.on(cluster.host("a"))
                .etcd(cluster.etcd("a"))
                .member("a", cluster.peerUrl("etcd-0"))
                .memberHost("b", cluster.host("b"))
                .memberHost("c", cluster.host("c"))
                .method(method)
                .withoutSafetySnapshots()
                .fromDatabaseCopy()
                .build());
    doAnswer(
            call -> {
              call.<Plan.Builder>getArgument(2).refuse(Code.DISK_FULL, "No room.", "Make some.");
              return call.callRealMethod();
            })
        .when(method)
        .prepare(any(), any(), any());

    assertThatThrownBy(restore::run).hasMessageContaining("DISK_FULL");

    assertThat(run.changed()).noneMatch(change -> change.id().startsWith("restore/move"));
  }

  @Test
  void rewind_hostIsLostSinceThePlan_stopsNobody() {
    Runnable rewind = plan(restorer().fromSnapshot(cluster.saveSnapshot()).rewind().build());
    cluster.lose("c");

    assertThatThrownBy(rewind::run).hasMessageContaining("HOST_UNREACHABLE");

    assertThat(run.changed()).noneMatch(change -> change.id().startsWith("fence"));
    assertThat(cluster.hasQuorum()).isTrue();
  }

  @Test
  void rollback_clientWritesMeanwhile_isRefused() {
    cluster.stopEtcd("b", "c");
    QuorumRestorer restorer = restorer().fromOwnData().build();

    assertRefusedAfterASlowAnswer(
        restorer.undoing(cluster.carryOut(restorer)),
        () -> cluster.write("/registry/secrets/default/late"),
        Code.ROLLBACK_WOULD_LOSE);
  }

  @Test
  void remove_failedMemberReturnsMeanwhile_isRefused() {
    cluster.stopEtcd("b");

    assertRefusedAfterASlowAnswer(
        MemberRemover.of(cluster.etcd("a"), "b"),
        () -> cluster.startEtcd("b"),
        Code.LOST_MEMBER_ALIVE);
  }

  @Test
  void retire_stayingVoterStopsMeanwhile_isRefused() {
    assertRefusedAfterASlowAnswer(
        MemberRetirer.on(cluster.etcd("a"), cluster.restoreMethod())
            .remove("b", cluster.peerUrl("etcd-1"))
            .build(),
        () -> cluster.stopEtcd("c"),
        Code.WAIT_TIMED_OUT);
  }

  @Test
  void rollback_restoreGoesOnAfterThePlan_isRefused() {
    cluster.stopEtcd("b", "c");
    QuorumRestorer restorer = restorer().fromOwnData().build();
    RunContext other = RunContext.builder().clock(cluster.clock()).build();
    List<Prepared<RollbackResult>> planned = new ArrayList<>();
    RunContext.builder()
        .clock(cluster.clock())
        .listener(event -> {
          if (event instanceof Event.ChangeStarted started
              && started.change().id().startsWith("restore/stop")) {
            planned.add(restorer.undoing().prepare(other));
          }
        })
        .build()
        .carryOut(restorer);

    assertThatThrownBy(() -> planned.get(0).act().apply(other))
        .hasMessageContaining("has moved etcd's data");
  }

  @Test
  void add_hostHasJoinedAfterThePlan_keepsItsData() {
    cluster.stopEtcd("b", "c");
    cluster.carryOut(restorer().fromOwnData().build());
    MemberExpander growth =
        MemberExpander.on(cluster.etcd("a"))
            .starter(cluster.memberStarter())
            .hostOf("a", cluster.host("a"))
            .add("b", cluster.peerUrl("etcd-1"), cluster.host("b"))
            .build();
    RunContext late = RunContext.builder().clock(cluster.clock()).build();
    Prepared<Membership> planned = growth.prepare(late);
    cluster.carryOut(growth);

    assertThatThrownBy(() -> planned.act().apply(late))
        .isInstanceOf(RefusedException.class)
        .hasMessageContaining("CONCURRENT_CHANGE");
  }

  /** The cluster changes while a person thinks. The last check comes after the answer. */
  private void assertRefusedAfterASlowAnswer(RecoveryStep<?> step, Runnable meanwhile, Code code) {
    RunContext asking =
        RunContext.builder()
            .clock(cluster.clock())
            .confirming((name, change) -> {
              meanwhile.run();
              return true;
            })
            .build();

    assertThatThrownBy(() -> asking.carryOut(step))
        .isInstanceOfSatisfying(RefusedException.class, e -> assertThat(e.code()).isEqualTo(code));
  }

  private QuorumRestorerBuilder restorer() {
    return cluster
        .restorer("a")
        .memberHost("b", cluster.host("b"))
        .memberHost("c", cluster.host("c"));
  }

  /** {@return what carries out the plan of this moment} */
  private Runnable plan(RecoveryStep<?> step) {
    Prepared<?> prepared = step.prepare(run);
    assertThat(prepared.plan().refusals()).isEmpty();
    return () -> {
      var _ = prepared.act().apply(run);
    };
  }
}

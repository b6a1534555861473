package io.clusterrecovery.testkit.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Code;
import io.clusterrecovery.Event;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.MemberExpander;
import io.clusterrecovery.etcd.MemberRetirer;
import io.clusterrecovery.etcd.Membership;
import io.clusterrecovery.etcd.QuorumRestorer;
import io.clusterrecovery.etcd.RollbackResult;
import io.clusterrecovery.etcd.internal.shared.MemberRemover;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The cluster changes while a person thinks about a change. The last check comes after the answer.
 */
class SlowAnswerTest {
  private final InMemoryCluster cluster;

  SlowAnswerTest(@TempDir Path folder) {
    cluster = InMemoryCluster.start(folder, "a", "b", "c");
  }

  @Test
  void rollback_clientWritesMeanwhile_isRefused() {
    cluster.stopEtcd("b", "c");
    QuorumRestorer restorer = restorerOfA();

    assertRefused(
        restorer.undoing(cluster.carryOut(restorer)),
        () -> cluster.write("/registry/secrets/default/late"),
        Code.ROLLBACK_WOULD_LOSE);
  }

  @Test
  void remove_failedMemberReturnsMeanwhile_isRefused() {
    cluster.stopEtcd("b");

    assertRefused(
        MemberRemover.of(cluster.etcd("a"), "b"),
        () -> cluster.startEtcd("b"),
        Code.LOST_MEMBER_ALIVE);
  }

  @Test
  void retire_stayingVoterStopsMeanwhile_isRefused() {
    assertRefused(
        MemberRetirer.on(cluster.etcd("a"), cluster.restoreMethod())
            .remove("b", cluster.peerUrl("etcd-1"))
            .build(),
        () -> cluster.stopEtcd("c"),
        Code.WAIT_TIMED_OUT);
  }

  @Test
  void rollback_restoreGoesOnAfterThePlan_isRefused() {
    cluster.stopEtcd("b", "c");
    QuorumRestorer restorer = restorerOfA();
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
    cluster.carryOut(restorerOfA());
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

  private void assertRefused(RecoveryStep<?> step, Runnable meanwhile, Code code) {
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

  private QuorumRestorer restorerOfA() {
    return cluster
        .restorer("a")
        .memberHost("b", cluster.host("b"))
        .memberHost("c", cluster.host("c"))
        .fromOwnData()
        .build();
  }
}

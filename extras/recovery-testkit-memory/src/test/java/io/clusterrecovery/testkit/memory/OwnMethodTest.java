package io.clusterrecovery.testkit.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Change;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.QuorumRestorer;
import io.clusterrecovery.etcd.RestoreMethod;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The run makes the checks that a caller's own restore method forgets. */
class OwnMethodTest {

  private static final Change SWAP = Change.of("swap", "stop and swap", "m0", "old", "new");
  private static final Change START = Change.of("start", "start etcd", "m0", "stopped", "running");

  @Test
  void start_membersReturnAndTheMethodDoesNotAsk_isNotMade(@TempDir Path folder) {
    InMemoryCluster cluster = InMemoryCluster.start(folder, "m0", "m1", "m2");
    cluster.write("/saved");
    Path snapshot = cluster.saveSnapshot();
    List.of("m0", "m1", "m2").forEach(cluster::stopEtcd);
    List<String> started = new ArrayList<>();
    RestoreMethod method =
        new Forgetful(
            () -> List.of("m1", "m2").forEach(cluster::startEtcd), () -> started.add("m0"));
    QuorumRestorer restorer =
        QuorumRestorer.on(cluster.host("m0"))
            .etcd(cluster.etcd("m0"))
            .member("m0", cluster.peerUrl("etcd-0"))
            .acceptMemberListOfSnapshot()
            .method(method)
            .safetySnapshotsIn(folder)
            .fromSnapshot(snapshot)
            .lost("m1", "m2")
            .acceptUncheckedHost("m1")
            .acceptUncheckedHost("m2")
            .build();

    assertThatThrownBy(() -> RunContext.builder().clock(cluster.clock()).build().carryOut(restorer))
        .hasMessageContaining("members of the old cluster run again");
    assertThat(started).isEmpty();
  }

  private record Forgetful(Runnable swap, Runnable start) implements RestoreMethod {
    @Override
    public Restoration prepare(Order order, RunContext run, Plan.Builder plan) {
      plan.change(SWAP).change(START);
      return new Restoration() {
        @Override
        public boolean inPlace() {
          return false;
        }

        @Override
        public boolean serving() {
          return false;
        }

        @Override
        public void carryOut(RunContext acting) {
          order.gate().pass(acting);
          acting.change(SWAP, swap);
          acting.change(START, start);
        }
      };
    }

    @Override
    public Consumer<RunContext> prepareRestart(
        RemoteHost host, boolean raised, RunContext run, Plan.Builder plan) {
      return acting -> {};
    }
  }
}

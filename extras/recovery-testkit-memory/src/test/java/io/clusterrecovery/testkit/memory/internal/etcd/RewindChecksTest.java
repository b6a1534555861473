package io.clusterrecovery.testkit.memory.internal.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Event;
import io.clusterrecovery.EventListener;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.QuorumRestorer;
import io.clusterrecovery.etcd.RestoreResult;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.testkit.FakeClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members change while a rewind works, or before it is rolled back. */
class RewindChecksTest {
  private static final Duration SETTLING = Duration.ofSeconds(30);

  private final FakeClock clock = new FakeClock();
  private final DirectWorld world = new DirectWorld(clock, name -> Optional.empty());
  private final QuorumRestorer rewind;

  RewindChecksTest(@TempDir Path folder) throws IOException {
    List.of("a", "b", "c").forEach(world::create);
    world.etcd().found(List.copyOf(world.machines()));
    clock.advance(SETTLING);
    world.write("/old");
    rewind =
        QuorumRestorer.on(world.host("a"))
            .etcd(world.endpoints(List.of("a")))
            .member("a", world.peerUrl("a"))
            .memberHost("b", world.host("b"))
            .memberHost("c", world.host("c"))
            .method(world.restoreMethod())
            .fromSnapshot(Files.write(folder.resolve("old.db"), world.snapshot()))
            .safetySnapshotsIn(folder)
            .rewind()
            .build();
    world.write("/new");
  }

  @Test
  void rewind_survivorIsCutOffDirectlyBeforeTheSnapshot_savesTheWritesThatItMisses() {
    AtomicLong acknowledged = new AtomicLong();
    RunContext run =
        run(event -> {
          if (event instanceof Event.WaitStarted wait
              && wait.awaited().contains("before the snapshot")) {
            world.cutOff("a");
            clock.advance(SETTLING);
            world.write("/late");
            acknowledged.set(machine("b").data().agreed().revision());
          }
        });

    Path saved = run.carryOut(rewind).before().file().orElseThrow();

    assertThat(Snapshot.inspect(saved).contents().revision()).isEqualTo(acknowledged.get());
  }

  @Test
  void rewind_fencedMembersAreStartedAgain_movesNoData() {
    RunContext run =
        run(event -> {
          if (event instanceof Event.WaitStarted wait
              && wait.awaited().contains("writes after the snapshot")) {
            for (String name : List.of("b", "c")) {
              world.liftFence(name);
              world.startEtcd(name);
            }
            clock.advance(SETTLING);
          }
        });

    assertThatThrownBy(() -> run.carryOut(rewind)).hasMessageContaining("QUORUM_IS_THERE");

    assertThat(machine("a").data().agreed().keys()).containsKey("/new");
  }

  /** Without data, etcd could found a cluster of its own. */
  @Test
  void rollback_fencedHostHasNoDataAnyMore_leavesItFenced() {
    RestoreResult restored = run(EventListener.NONE).carryOut(rewind);
    machine("b").replace(null);
    RunContext run = run(EventListener.NONE);

    run.carryOut(rewind.undoing(restored));

    assertThat(machine("b").fenced).isTrue();
    assertThat(world.running()).containsExactly("a", "c");
    assertThat(run.remaining()).anyMatch(task -> task.contains("Let b join again"));
  }

  private Machine machine(String name) {
    return world.at(world.address(name)).orElseThrow();
  }

  private RunContext run(EventListener listener) {
    return RunContext.builder().clock(clock).listener(listener).build();
  }
}

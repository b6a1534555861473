package io.clusterrecovery.testkit.memory.internal.etcd;

import io.clusterrecovery.EventListener;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Report;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.MemberExpander;
import io.clusterrecovery.etcd.QuorumRestorer;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullUnmarked;

/** Recovers a cluster of the model by a runbook: restores quorum, then adds members. */
@NullUnmarked
final class Operator {
  private final World world;
  private final Supplier<Runbook.Builder> runbook;
  private final Runnable afterSuccess;
  private final Path folder;
  private int journals;

  /**
   * An operator who has done nothing yet.
   *
   * @param steps adds the steps of the runbook
   * @param afterSuccess judges a run that has succeeded, and has left no task
   * @param folder for journals
   */
  Operator(World world, Consumer<Runbook.Builder> steps, Runnable afterSuccess, Path folder) {
    this(
        world,
        () -> {
          Runbook.Builder book = Runbook.named("recover");
          steps.accept(book);
          return book;
        },
        afterSuccess,
        folder);
  }

  /** An operator who makes the runbook anew for each run and each resume. */
  Operator(World world, Supplier<Runbook.Builder> runbook, Runnable afterSuccess, Path folder) {
    this.world = world;
    this.runbook = runbook;
    this.afterSuccess = afterSuccess;
    this.folder = folder;
  }

  /**
   * {@return an operator who restores on the machine "a"}
   *
   * @param snapshot what to restore; empty for the survivor's own data
   */
  static Operator after(
      World world,
      Disaster disaster,
      ModelPlatform platform,
      Optional<Path> snapshot,
      List<String> newMembers,
      Path folder) {
    return new Operator(
        world,
        book -> {
          QuorumRestorerBuilder restorer = restorer(world, platform, "a");
          disaster.describe(restorer);
          snapshot.ifPresentOrElse(restorer::fromSnapshot, restorer::fromOwnData);
          restorer.acceptLossOfNewerData();
          book.step("restore quorum", restorer.build());
          if (!newMembers.isEmpty()) {
            book.step("grow etcd", expander(world, platform, "a", newMembers));
          }
        },
        () -> new GrowthOracle(world, newMembers).judge(),
        folder);
  }

  /**
   * The outcome of a run.
   *
   * @param isDone whether it was a success
   * @param failure why not; empty if its program was killed
   */
  record Ended(boolean isDone, Optional<RecoveryException> failure) {
    @Override
    public String toString() {
      return isDone ? "done" : failure.map(e -> e.code() + ": " + e.getMessage()).orElse("killed");
    }
  }

  Ended run(Program program) {
    journals++;
    return ended(program, () -> book().run());
  }

  /** Goes on with the last run, as far as its journal had come when its program died. */
  Ended resume(Program program) {
    boolean begun = new String(bytes(), StandardCharsets.UTF_8).contains("\n");
    return begun ? ended(program, () -> book().resume()) : run(program);
  }

  private Ended ended(Program program, Supplier<Report> run) {
    AtomicReference<Ended> ended = new AtomicReference<>(new Ended(false, Optional.empty()));
    AtomicReference<byte[]> journal = new AtomicReference<>();
    program.whenKilled(() -> journal.set(bytes()));
    world
        .scheduler()
        .run(
            program,
            () -> {
              try {
                Report report = run.get();
                RecoveryException failure = report.failure();
                if (failure == null && !leavesGrowthTasks(report)) {
                  afterSuccess.run();
                }
                ended.set(new Ended(failure == null, Optional.ofNullable(failure)));
              } catch (RecoveryException e) {
                ended.set(new Ended(false, Optional.of(e)));
              } catch (Program.Crash killed) {
                world.tell(killed.getMessage());
              }
            });
    if (journal.get() != null) {
      ended.set(new Ended(false, Optional.empty()));
      write(journal.get());
    }
    world.tell(program + " ended: " + ended);
    return ended.get();
  }

  private static boolean leavesGrowthTasks(Report report) {
    return report.remaining().stream().anyMatch(task -> task.matches(".*(peer port|alarm).*"));
  }

  private byte[] bytes() {
    try {
      return Files.exists(journal()) ? Files.readAllBytes(journal()) : new byte[0];
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void write(byte[] bytes) {
    try {
      Files.write(journal(), bytes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Path journal() {
    return folder.resolve("journal-" + journals);
  }

  private Runbook book() {
    return runbook
        .get()
        .journal(journal())
        .clock(world.scheduler())
        .listener(EventListener.NONE)
        .owner("alice")
        .build();
  }

  static EtcdCluster etcd(World world, String at) {
    return new EtcdEndpoints(
            List.of(world.machine(at).clientUrl()), url -> new ModelClient(world, url))
        .asCluster();
  }

  static QuorumRestorerBuilder restorer(World world, ModelPlatform platform, String on) {
    return QuorumRestorer.on(world.host(on))
        .etcd(etcd(world, on))
        .member(on, world.machine(on).peerUrl())
        .withoutSafetySnapshots()
        .oldMembersWatch(Duration.ofMillis(1))
        .method(platform);
  }

  static MemberExpander expander(
      World world, ModelPlatform platform, String at, List<String> newMembers) {
    MemberExpander.Builder expander =
        MemberExpander.on(etcd(world, at)).starter(platform).hostOf(at, world.host(at));
    newMembers.forEach(n -> expander.add(n, world.machine(n).peerUrl(), world.host(n)));
    return expander.build();
  }
}

package io.clusterrecovery.ssh;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.Outcome;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Report;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.Secret;
import io.clusterrecovery.internal.shared.threads.DaemonThreads;
import io.clusterrecovery.testkit.LabHost;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two operators with connections of their own, and the locks of two real hosts. */
@ExtendWith(OneHost.class)
class HostLocksIT {
  private static final String LOCK = "/var/lib/cluster-recovery/lock";
  private static final Change CHANGE = Change.of("change", "change", "host", "old", "new");

  @TempDir Path folder;
  private final OneHost.Target target;
  private final LabHost second;
  private final AtomicInteger atWork = new AtomicInteger();
  private final AtomicInteger mostAtWork = new AtomicInteger();

  HostLocksIT(OneHost.Target target) {
    this.target = target;
    this.second =
        target.lab().hosts().stream()
            .filter(host -> host.name().equals("lock-1"))
            .findFirst()
            .orElseGet(() -> target.lab().createBare("lock-1"));
  }

  @BeforeEach
  @AfterEach
  void unlock() {
    for (LabHost host : List.of(target.host(), second)) {
      host.script("rm -f " + LOCK).orThrow();
    }
  }

  @RepeatedTest(5)
  void run_twoOperatorsWithOtherSurvivorsAtOnce_oneWorksAndTheOtherIsToldWhoDoes()
      throws Exception {
    List<Report> reports = raceWithOneWinner(null);

    boolean aliceWorked = reports.get(0).outcome() == Outcome.DONE;
    RecoveryException refused = requireNonNull(reports.get(aliceWorked ? 1 : 0).failure());
    assertThat(refused.code()).isEqualTo(Code.HOST_LOCKED);
    assertThat(refused).hasMessageContaining(aliceWorked ? "by alice since" : "by bob since");
    assertUnlocked();
  }

  @Test
  void run_twoTakeOverFromOneWhoIsGone_oneDoes() throws Exception {
    leaveHalfWay("carol");
    List<Report> reports = raceWithOneWinner("carol");

    Report done = reports.get(reports.get(0).outcome() == Outcome.DONE ? 0 : 1);
    assertThat(done.forced()).hasSize(2).allMatch(forced -> forced.startsWith("takeOver(carol)"));
    assertUnlocked();
  }

  @Test
  void resume_halfWay_hasKeptOthersOutAndEntersAgain() {
    Runbook half = leaveHalfWay("carol");
    String mode = target.inside("stat -c '%a %U' " + LOCK).strip();
    assertThat(mode).isEqualTo("600 root");
    try (SshHost host = target.ssh()) {
      RunContext bob = RunContext.builder().owner("bob").build();
      Changing bare = new Changing(host, () -> atWork.incrementAndGet());
      assertThat(bob.plan(bare).refusals())
          .extracting(r -> r.code())
          .containsOnly(Code.HOST_LOCKED);
    }
    assertThat(atWork).hasValue(0);
    assertThat(half.resume().outcome()).isEqualTo(Outcome.FAILED);
    assertThat(target.inside("cat " + LOCK)).contains("carol");
  }

  @ParameterizedTest
  @CsvSource({"rm, false", "rm, true", "echo other >, false"})
  void run_lockIsLostWithinAChange_startsNoCommand(String loss, boolean detached) {
    Command touch = Command.of("touch", "/root/after-the-loss").asRoot();
    try (SshHost host = target.ssh()) {
      Changing step =
          new Changing(
              host,
              () -> {
                assertThat(host.run(Command.of("cat").asRoot().stdin(Secret.of("kept"))).out())
                    .isEqualTo("kept");
                target.inside(loss + " " + LOCK);
                var _ = detached ? host.start("after-the-loss", touch) : host.run(touch);
              });

      assertThatThrownBy(() -> RunContext.standalone().carryOut(step))
          .hasMessageContaining("no longer owns the lock");
      assertThat(host.find("after-the-loss")).isEmpty();
      assertThat(host.read("/root/after-the-loss")).isEmpty();
    }
  }

  /** A run that changed something, failed, and holds its locks. */
  private Runbook leaveHalfWay(String owner) {
    SshHost first = target.ssh();
    SshHost other = ssh(second);
    Runbook.Builder book =
        Runbook.named("half").journal(folder.resolve("half")).owner(owner).lockOn(other);
    book.step(
        "fail",
        new Changing(
            first,
            () -> {
              throw new IllegalStateException("broken");
            }));
    Runbook runbook = book.build();
    assertThat(runbook.run().outcome()).isEqualTo(Outcome.FAILED);
    return runbook;
  }

  /** {@return the reports of Alice and Bob, who start at once with other survivors} */
  private List<Report> raceWithOneWinner(@Nullable String takeOver) throws Exception {
    CompletableFuture<Report> alice = new CompletableFuture<>();
    CompletableFuture<Report> bob = new CompletableFuture<>();
    begin("alice", target.host(), second, takeOver, alice, bob);
    begin("bob", second, target.host(), takeOver, bob, alice);
    List<Report> reports = List.of(alice.get(60, TimeUnit.SECONDS), bob.get(60, TimeUnit.SECONDS));

    assertThat(mostAtWork).hasValue(1);
    assertThat(reports)
        .extracting(Report::outcome)
        .containsExactlyInAnyOrder(Outcome.DONE, Outcome.REFUSED);
    return reports;
  }

  /** Whoever gets to work stays there until the other's run has ended. */
  private void begin(
      String owner,
      LabHost survivor,
      LabHost lost,
      @Nullable String takeOver,
      CompletableFuture<Report> mine,
      CompletableFuture<Report> others) {
    DaemonThreads.start(
        owner,
        () -> {
          try (SshHost host = ssh(survivor);
              SshHost away = ssh(lost)) {
            Runbook.Builder book =
                Runbook.named(owner)
                    .journal(folder.resolve("journal-" + owner))
                    .owner(owner)
                    .lockOn(away);
            if (takeOver != null) {
              book.takeOver(takeOver);
            }
            book.step("change", new Changing(host, () -> work(others)));
            mine.complete(book.build().run());
          } catch (RuntimeException e) {
            mine.completeExceptionally(e);
          }
        });
  }

  private void work(CompletableFuture<Report> others) {
    mostAtWork.accumulateAndGet(atWork.incrementAndGet(), Math::max);
    try {
      others.get(40, TimeUnit.SECONDS);
    } catch (InterruptedException | ExecutionException | TimeoutException e) {
      throw new IllegalStateException("the other run did not end", e);
    } finally {
      atWork.decrementAndGet();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "ro, 0, READ_ONLY",
    "size=64k, 64, DISK_FULL",
    "nr_inodes=2, 0, DISK_FULL",
    "nr_inodes=0, 0, ''"
  })
  void plan_diskTakesNoLock_refusesAndLeavesNoFile(String options, int usedKib, String code) {
    String disk = "/var/lib/cluster-recovery";
    second
        .script("mkdir -p %1$s; mount -t tmpfs -o %2$s none %1$s".formatted(disk, options))
        .orThrow();
    try (SshHost host = ssh(second)) {
      second
          .script("dd if=/dev/zero of=%s/used bs=1k count=%s || :".formatted(disk, usedKib))
          .orThrow();

      Plan plan = new Changing(host, () -> {}).plan();

      assertThat(plan.refusals()).map(why -> why.code().name()).isEqualTo(code.lines().toList());
      assertThat(second.script("ls -A " + disk).orThrow()).doesNotContain("trial");
    } finally {
      second.script("umount " + disk).orThrow();
    }
  }

  private SshHost ssh(LabHost host) {
    return new OneHost.Target(target.lab(), host).ssh();
  }

  private void assertUnlocked() {
    for (LabHost host : List.of(target.host(), second)) {
      assertThat(host.script("ls -A /var/lib/cluster-recovery 2>/dev/null; :").orThrow())
          .doesNotContain("lock");
    }
  }

  /** A step that changes a host. */
  private record Changing(RemoteHost host, Runnable act) implements RecoveryStep<String> {
    @Override
    public String operation() {
      return "change a host";
    }

    @Override
    public List<RemoteHost> hosts() {
      return List.of(host);
    }

    @Override
    public Prepared<String> prepare(RunContext run) {
      return new Prepared<>(
          Plan.of(operation(), "host").change(CHANGE).build(),
          acting -> {
            acting.change(CHANGE, act);
            return "";
          });
    }
  }
}

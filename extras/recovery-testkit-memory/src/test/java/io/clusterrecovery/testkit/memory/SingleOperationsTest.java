package io.clusterrecovery.testkit.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Code;
import io.clusterrecovery.Event;
import io.clusterrecovery.EventListener;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.Report;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.RestoreResult;
import io.clusterrecovery.internal.shared.host.LockEntry;
import io.clusterrecovery.internal.shared.host.RunFolder;
import io.clusterrecovery.site.ClusterOperations;
import io.clusterrecovery.site.ClusterRestore;
import io.clusterrecovery.site.Diagnosis;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The five operations of {@link ClusterOperations}, each without a runbook. */
// Takes about 60 s: each operation is stopped at each of its changes, and called again.
@Tag("rest")
class SingleOperationsTest {
  /** Like the end of the process, it leaves the locks. */
  private static final class Kill extends Error {
    private static final long serialVersionUID = 1;
  }

  private Path folder;
  private InMemoryCluster model;
  private Path snapshot;
  private ClusterOperations cluster;
  private Instant outage;

  @BeforeEach
  void start(@TempDir Path temporary) {
    folder = temporary;
    model = InMemoryCluster.start(folder, "m0", "m1", "m2");
    model.write("/saved");
    snapshot = model.saveSnapshot();
    model.write("/later");
    outage = model.clock().now();
    cluster = ClusterOperations.of(model.description());
  }

  @Test
  void restore_copyOfTheDatabase_leavesASafetySnapshotThatARewindTakes() {
    model.lose("m1", "m2");
    Path before =
        model
            .restorer("m0")
            .fromDatabaseCopy()
            .acceptLossOfNewerData()
            .lost("m1", "m2")
            .build()
            .restore()
            .before()
            .file()
            .orElseThrow();
    model.write("/mistake");

    Report report =
        model
            .run(
                ClusterRestore.of(model.description("m0"))
                    .survivor("m0")
                    .former("m1", "m2")
                    .restoring(restore -> restore.fromSnapshot(before).rewind())
                    .build())
            .orThrow();

    assertThat(model.keys()).contains("/later").doesNotContain("/mistake");
    assertThat(report.remaining()).anyMatch(task -> task.startsWith("Add new masters"));
  }

  private void loseTwo() {
    model.lose("m1", "m2");
    model.create("m3", "m4");
    cluster =
        ClusterOperations.of(model.description())
            .lost("m1", "m2")
            .masters(master("m3"), master("m4"));
  }

  private Master master(String name) {
    return new Master(name, ip(name));
  }

  private String ip(String name) {
    return model.address(name);
  }

  /** Each call builds the operation anew, as a new process does. */
  private RecoveryStep<?> build(String operation) {
    return switch (operation) {
      case "snapshot" -> cluster.restorer().fromSnapshot(snapshot).acceptLossOfNewerData().build();
      case "own" -> cluster.restorer().fromOwnData().build();
      case "copy" -> cluster.restorer().fromDatabaseCopy().acceptLossOfNewerData().build();
      case "rewind" -> cluster.survivor("m0").restorer().fromSnapshot(snapshot).rewind().build();
      case "approve" -> cluster.approver().createdAfter(outage).build();
      case "dns" -> cluster.dns().replace(ip("m1"), ip("m3")).replace(ip("m2"), ip("m4")).build();
      case "grow" -> cluster.expander().build();
      case "clean" -> cluster.cleaner().build();
      default ->
          cluster
              .balancer()
              .targets(ip("m0"), ip("m3"), ip("m4"))
              .leaving(ip("m1"), ip("m2"))
              .build();
    };
  }

  private void run(String... operations) {
    for (String operation : operations) {
      RecoveryStep<?> step = build(operation);
      RunContext.standalone().carryOut(step, step.plan());
    }
  }

  /** {@return whether the operation has come to such an event, and was stopped there} */
  private boolean stop(RecoveryStep<?> step, Predicate<Event> when, boolean killing) {
    AtomicInteger stops = new AtomicInteger();
    EventListener stopper =
        event -> {
          if (when.test(event) && stops.getAndIncrement() == 0) {
            if (killing) {
              throw new Kill();
            }
            Thread.currentThread().interrupt();
          }
        };
    try {
      RunContext.builder().listener(stopper).build().carryOut(step);
    } catch (Kill e) {
      return true;
    } catch (RecoveryException e) {
      assertThat(e.code()).as(e.getMessage()).isEqualTo(Code.INTERRUPTED);
      assertThat(e.next()).contains("again").doesNotContainIgnoringCase("resume", "runbook");
    } finally {
      Thread.interrupted();
    }
    return stops.get() > 0;
  }

  private void stopAfter(String operation, String change, boolean killing) {
    assertThat(
            stop(
                build(operation),
                event ->
                    event instanceof Event.ChangeFinished done
                        && done.change().id().contains(change),
                killing))
        .isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"snapshot", "own", "copy", "rewind", "approve", "dns", "grow", "balance"})
  void operation_stoppedAtEachChange_continuesWhenCalledAgain(String operation) {
    for (boolean killing : List.of(false, true)) {
      int change = 1;
      while (stopAndRepeat(operation, change, killing)) {
        change++;
      }
      assertThat(change).isGreaterThan(1);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"restore/stop", "restore/start"})
  void restore_continuedAfterAnInterrupt_reportsTheFirstCallsSafetySnapshot(String change) {
    loseTwo();
    stopAfter("snapshot", change, false);

    assertThat(
            cluster
                .restorer()
                .fromSnapshot(snapshot)
                .acceptLossOfNewerData()
                .build()
                .restore()
                .before()
                .file())
        .isPresent();
  }

  /** An interrupt comes at the start of the change, and a kill at its end. */
  private boolean stopAndRepeat(String operation, int change, boolean killing) {
    start(folder);
    if (!operation.equals("rewind")) {
      loseTwo();
    }
    List<String> order = List.of("own", "approve", "dns", "grow", "balance");
    order.subList(0, Math.max(0, order.indexOf(operation))).forEach(this::run);
    AtomicInteger seen = new AtomicInteger();
    Class<?> kind = killing ? Event.ChangeFinished.class : Event.ChangeStarted.class;
    if (!stop(
        build(operation),
        event -> kind.isInstance(event) && seen.incrementAndGet() == change,
        killing)) {
      return false;
    }
    if (killing) {
      run(operation);
    } else {
      RunContext.standalone().carryOut(build(operation));
    }
    assertGoal(operation);
    assertThat(LockEntry.readOn(model.host("m0"))).isEmpty();
    return true;
  }

  private void assertGoal(String operation) {
    switch (operation) {
      case "snapshot", "rewind" ->
          assertThat(model.keys()).contains("/saved").doesNotContain("/later");
      case "own", "copy" -> assertThat(model.keys()).contains("/later");
      case "approve" -> assertThat(model.awaitingApproval()).isEmpty();
      case "dns" ->
          assertThat(model.records().values())
              .containsExactlyInAnyOrder(ip("m0"), ip("m3"), ip("m4"));
      case "grow" -> assertThat(model.voters()).containsExactly("m0", "m3", "m4");
      default -> assertThat(model.targets()).containsExactly(ip("m0"), ip("m3"), ip("m4"));
    }
  }

  @Test
  void restore_clientsWroteAfterTheInterrupt_keepsTheirWritesAndItsTasks() {
    loseTwo();
    stopAfter("snapshot", "start@", true);
    model.startEtcd("m0");
    model.write("/new");

    assertThat(build("snapshot").plan().toString()).contains("the unfinished restore of run");
    assertThat(build("own").plan().refusals())
        .singleElement()
        .asString()
        .contains("with the same source");
    RestoreResult result =
        cluster.restorer().fromSnapshot(snapshot).acceptLossOfNewerData().build().restore();

    assertThat(model.keys()).contains("/new");
    assertThat(result.remaining())
        .satisfiesExactly(
            task -> assertThat(task).contains("old hosts of m1 and m2"),
            task -> assertThat(task).startsWith("Delete the safety snapshots"));
    assertThat(model.host("m0").read(RunFolder.of(result.run()) + "/operation.json")).isEmpty();
  }

  @Test
  void restore_anotherOwnerHasItsLock_isRefused() {
    loseTwo();
    stopAfter("own", "move-aside@", true);

    assertThatThrownBy(() -> RunContext.builder().owner("bob").build().carryOut(build("own")))
        .hasMessageContaining("HOST_LOCKED");
  }

  @Test
  void restore_firstCallStillWorks_isRefused() {
    loseTwo();
    List<Refusal> refusals = new ArrayList<>();
    RunContext.builder()
        .listener(event -> {
          if (event instanceof Event.ChangeFinished done
              && done.change().id().contains("move-aside@")) {
            refusals.addAll(build("own").plan().refusals());
          }
        })
        .build()
        .carryOut(build("own"));

    assertThat(refusals).extracting(Refusal::code).containsExactly(Code.HOST_LOCKED);
  }

  @Test
  void restore_fencesLiftedAfterTheSwap_setsThemAgain() {
    model.stopEtcd("m1", "m2");
    cluster = cluster.lost("m1", "m2");
    stopAfter("snapshot", "move-in@", false);
    model.liftFence("m1", "m2");

    run("snapshot");
    assertGoal("snapshot");
    model.stopEtcd("m0");
    model.startEtcd("m1", "m2");

    assertThat(model.hasQuorum()).as("a second cluster of m1 and m2").isFalse();
  }

  @Test
  void restore_oldClusterWroteMeanwhile_needsAPlan() {
    model.stopEtcd("m1", "m2");
    cluster = cluster.lost("m1", "m2");
    stopAfter("snapshot", "move-in@", false);
    Plan stale = build("snapshot").plan();
    model.liftFence("m1", "m2");
    Plan unfenced = build("snapshot").plan();
    model.startEtcd("m1", "m2");
    model.write("/meanwhile");
    model.stopEtcd("m1", "m2");

    assertThatThrownBy(() -> RunContext.standalone().carryOut(build("snapshot")))
        .hasMessageContaining("may have taken writes");
    assertThat(stale.changes()).noneMatch(change -> change.id().contains("fence"));
    assertThat(unfenced.changes()).filteredOn(change -> change.id().contains("fence")).hasSize(2);
    assertThatThrownBy(() -> build("snapshot").run(unfenced))
        .hasMessageContainingAll("PLAN_DRIFTED", "later writes");
    assertThat(build("snapshot").plan().toString()).contains("all writes since");
    run("snapshot");
    assertGoal("snapshot");
  }

  @Test
  void restore_clusterLivedOnAfterAnEarlyInterrupt_beginsAnew() {
    model.stopEtcd("m1", "m2");
    cluster = cluster.lost("m1", "m2");
    stopAfter("snapshot", "copy-snapshot@", false);
    model.startEtcd("m1", "m2");
    model.write("/meanwhile");
    loseTwo();

    assertThat(build("snapshot").plan().toString()).doesNotContain("unfinished restore");
    RunContext.standalone().carryOut(build("snapshot"));
    assertGoal("snapshot");
  }

  @Test
  void restore_unverifiedClusterGrewAndFailedAgain_beginsAnew() {
    loseTwo();
    stopAfter("own", "start@", true);
    model.startEtcd("m0");
    run("dns", "grow");
    model.write("/grown");
    model.lose("m3", "m4");

    model.restorer("m0").fromOwnData().lost("m3", "m4").build().restore();

    assertThat(model.keys()).contains("/grown");
  }

  @Test
  void masters_oneAfterTheOther_takeBothPlaces() {
    loseTwo();
    run("own", "dns");
    for (String name : List.of("m3", "m4")) {
      cluster = cluster.masters(master(name));
      run("approve", "grow");
    }

    run("clean");

    assertGoal("grow");
    Diagnosis found = cluster.diagnose();
    assertThat(found.isHealthy()).as(found::toString).isTrue();
    assertThat(found.members()).extracting(MemberHealth::name).containsExactly("m0", "m3", "m4");
  }

  @Test
  void diagnose_successorsHaveOtherPeerUrls_forgetsTheLostMasters() {
    loseTwo();
    run("own", "approve", "clean");
    for (String name : List.of("m3", "m4")) {
      assertThat(cluster.diagnose().isHealthy()).isFalse();
      model
          .expander("m0")
          .add(name, URI.create("http://" + ip(name) + ":2380"), model.host(name))
          .build()
          .expand();
    }

    Diagnosis found = cluster.diagnose();
    assertThat(found.isHealthy()).as(found::toString).isTrue();
  }

  @Test
  void operation_withoutAClock_pausesByTheClustersClock() {
    loseTwo();
    Duration ahead = Duration.between(Instant.now(), model.clock().now());

    run("dns");

    assertThat(Duration.between(Instant.now(), model.clock().now()))
        .isGreaterThan(ahead.plusSeconds(1));
  }
}

package io.clusterrecovery.testkit.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Code;
import io.clusterrecovery.Hazard;
import io.clusterrecovery.LostMastersRecovery;
import io.clusterrecovery.Master;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.Report;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.RunbookPlan;
import io.clusterrecovery.StepRef;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.etcd.RestoreResult;
import io.clusterrecovery.site.ClusterOperations;
import io.clusterrecovery.site.ClusterRestore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What protects a program that reads no plan, or has only a fingerprint. */
class SafeDefaultsTest {
  @TempDir Path folder;
  private InMemoryCluster cluster;
  private Path snapshot;

  @BeforeEach
  void start() {
    cluster = InMemoryCluster.start(folder, "m0", "m1", "m2");
    snapshot = cluster.saveSnapshot();
    cluster.write("/later");
  }

  @Test
  void restore_acceptedLoss_isNamedByResultAndSummary() {
    cluster.lose("m1", "m2");
    Runbook.Builder steps = book();
    StepRef<RestoreResult> restore =
        steps.step(
            "restore", cluster.restorer("m0").fromSnapshot(snapshot).lost("m1", "m2").build());
    Runbook book = steps.build();
    RunbookPlan plan = book.plan();

    Report report = book.run(plan).orThrow();

    assertThat(report.losses()).isNotEmpty().isEqualTo(plan.losses());
    assertThat(report.result(restore).orElseThrow().losses()).isEqualTo(plan.losses());
    assertThat(report.summary()).contains("\nlost: keys: 1 disappeared\n");
    assertThat(report.result(restore).orElseThrow().toString())
        .contains("lost: keys: 1 disappeared");
  }

  @ParameterizedTest
  @CsvSource({"PT59M, true", "PT2H, false"})
  void rewind_fingerprint_holdsForOneToTwoHours(Duration later, boolean holds)
      throws InterruptedException {
    Runbook.Builder steps = book();
    steps.step(
        "rewind",
        ClusterRestore.of(cluster.description())
            .survivor("m0")
            .fromSnapshot(snapshot)
            .restoring(QuorumRestorerBuilder::rewind)
            .build()
            .restorer()
            .orElseThrow());
    RunbookPlan plan = steps.build().plan();
    String accepted = plan.fingerprint();
    assertThat(plan.summary()).contains("\n  expires  20");

    cluster.clock().pause(later);

    if (holds) {
      steps.build().runAccepted(accepted).orThrow();
    } else {
      assertRefused(() -> steps.build().runAccepted(accepted).orThrow(), Code.PLAN_DRIFTED);
    }
    assertThat(cluster.keys().contains("/later")).isEqualTo(!holds);
  }

  @Test
  void runAccepted_lambdaThatDeclaresNothing_isRefused() {
    Runbook.Builder steps = book();
    steps.step("dns", results -> cluster.dnsUpdater().record("new", "10.0.0.99").build());
    Runbook book = steps.build();

    assertRefused(() -> book.runAccepted(book.plan().fingerprint()).orThrow(), Code.STEP_REFUSED);
    assertThat(cluster.records()).doesNotContainKey("new");
  }

  @Test
  void operations_typoNamesTheSurvivor_areRefusedAlsoWithAPlan() {
    cluster.lose("m1", "m2");
    ClusterOperations site = ClusterOperations.of(cluster.description()).lost("m1", "m2");
    String survivor = cluster.address("m0");

    assertThat(
            Stream.of(
                site.dns().record("etcd-0", "10.0.0.99").acceptForeign("etcd-0"),
                site.dns().replace(survivor, "10.0.0.99"),
                site.dns().etcdRecords("cluster.test", "10.0.0.99")))
        .allSatisfy(typo ->
            assertThat(typo.build().plan().refusals())
                .anyMatch(why -> why.found().contains("a surviving master")));
    assertThat(site.balancer().targets("10.0.0.99").build().plan().refusals())
        .anyMatch(why -> why.found().contains("a surviving master"));
    assertThat(site.dns().record("etcd-1", "10.0.0.99").build().plan().hazards()).isEmpty();
  }

  @Test
  void operations_nobodyIsCalledLost_moveNoMaster() {
    ClusterOperations site = ClusterOperations.of(cluster.description());
    String m0 = cluster.address("m0");

    assertRefused(
        () -> cluster.carryOut(site.dns().replace(m0, "10.0.0.99").build()), Code.RECORD_NOT_NAMED);
    assertRefused(
        () ->
            cluster.carryOut(
                site.balancer()
                    .targets(cluster.address("m1"), cluster.address("m2"))
                    .leaving(m0)
                    .build()),
        Code.TARGET_NOT_NAMED);
  }

  @Test
  void resume_lambdaHasStoppedAtAHazard_showsItAndGoesOnWithConsent() {
    Runbook.Builder steps = book().journal(folder.resolve("journal"));
    steps.step("first", cluster.dnsUpdater().record("new", "10.0.0.98").build());
    steps.step("second", results -> cluster.dnsUpdater().record("etcd-1", "10.0.0.99").build());
    Runbook book = steps.build();
    assertThat(book.run(book.plan()).failure())
        .hasMessageContaining("HAZARD_NOT_ACCEPTED")
        .hasMessageNotContaining("nothing was changed");
    assertThat(book.resume().failure()).hasMessageContaining("HAZARD_NOT_ACCEPTED");

    RunbookPlan rest = book.planResume();

    assertThat(rest.hazards()).extracting(Hazard::kind).containsExactly(Hazard.Kind.RECORD_IN_USE);
    assertThat(book.needsAcceptance(rest)).isTrue();
    book.resume(rest).orThrow();
    assertThat(cluster.records()).containsEntry("etcd-1", "10.0.0.99");
  }

  @Test
  void restore_protectionLeavesThePlainFile_deletesIt() {
    cluster.lose("m1", "m2");

    RestoreResult restored =
        cluster.carryOut(
            cluster
                .restorer("m0")
                .fromOwnData()
                .lost("m1", "m2")
                .protectSafetySnapshots(this::copy)
                .build());

    assertThat(folder.toFile().list((_, name) -> name.startsWith(restored.run().value())))
        .containsExactly(restored.run() + "-before.db.copy");
  }

  private Path copy(Path plain) {
    try {
      return Files.copy(plain, Path.of(plain + ".copy"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void recovery_namesInTheWrongOrder_isRefusedBeforeTheRestore() {
    cluster.lose("m1", "m2");
    cluster.create("m3");
    Runbook book =
        LostMastersRecovery.restoring(cluster.restorer("m0").fromOwnData().lost("m1", "m2").build())
            .survivors(master("m0"))
            .lost(master("m1"), master("m2"))
            .masters(master("m3"))
            .dns(cluster.dnsUpdater().asPort(), "etcd-1", "etcd-0")
            .build()
            .runbook("recover")
            .clock(cluster.clock())
            .build();

    assertRefused(() -> book.run().orThrow(), Code.RECORD_NOT_NAMED);
    assertThat(cluster.hasQuorum()).isFalse();
  }

  private Master master(String name) {
    return new Master(name, cluster.address(name));
  }

  private Runbook.Builder book() {
    return Runbook.named("own").clock(cluster.clock());
  }

  private static void assertRefused(Runnable call, Code code) {
    assertThatThrownBy(call::run)
        .isInstanceOfSatisfying(RefusedException.class, e -> assertThat(e.code()).isEqualTo(code));
  }
}

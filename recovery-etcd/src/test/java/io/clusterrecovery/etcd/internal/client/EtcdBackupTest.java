package io.clusterrecovery.etcd.internal.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.clusterrecovery.Code;
import io.clusterrecovery.Fact;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunId;
import io.clusterrecovery.etcd.EtcdBackup;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.testkit.FakeClock;
import io.clusterrecovery.testkit.FakeHost;
import io.clusterrecovery.testkit.internal.contract.PlanContract;
import io.clusterrecovery.testkit.internal.etcdfiles.BoltBytes;
import io.clusterrecovery.testkit.internal.etcdfiles.EtcdBytes;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EtcdBackupTest {
  @TempDir Path folder;
  private final FakeEtcd etcd = new FakeEtcd(new FakeClock());
  private final RunContext run =
      RunContext.builder().runId(RunId.startingAt(java.time.Instant.EPOCH)).build();

  @BeforeEach
  void sent() throws Exception {
    etcd.snapshot = BoltBytes.withTrailer(new EtcdBytes().put(1, "/a", "x").done());
  }

  @Test
  void keep_etcdSilent_isRefusedAndNothingIsMade() {

    Path missing = folder.resolve("missing");
    RefusedException refused =
        catchThrowableOfType(
            RefusedException.class,
            () -> run.carryOut(EtcdBackup.of(FakeEtcd.unreachable(), missing)));

    assertThat(refused.code()).isEqualTo(Code.ETCD_UNREACHABLE);
    assertThat(missing).doesNotExist();
  }

  @Test
  void keep_twice_isThereOnceUnderTheRunsName() {
    Snapshot first = run.carryOut(backup("new"));
    assertThat(first.file()).isEqualTo(folder.resolve("new/" + run.runId() + "-recovered.db"));
    assertThat(first).isEqualTo(Snapshot.inspect(first.file()));

    Plan plan = run.plan(backup("new"));

    assertThat(plan.satisfied()).isTrue();
    assertThat(plan.facts()).extracting(Fact::name).isEmpty();
    assertThat(run.carryOut(backup("new"))).isEqualTo(first);
  }

  @Test
  void keep_snapshotDamagedOnTheWay_failsAndIsNotKept() {
    etcd.snapshot[etcd.snapshot.length / 2] ^= 4;

    Code code =
        catchThrowableOfType(
                io.clusterrecovery.RecoveryException.class, () -> run.carryOut(backup("new")))
            .code();

    assertThat(code).isEqualTo(Code.SNAPSHOT_CORRUPT);
    assertThat(folder.resolve("new")).isEmptyDirectory();
  }

  @Test
  void carryOut_shownPlans_run() {
    PlanContract contract = PlanContract.by(new FakeClock());
    FakeHost master = FakeHost.named("m0").file("/snapshot", "one").file("/resources", "two");
    master.on("").prints("/snapshot\n/resources\n");

    contract.assertRuns("EtcdBackup", () -> backup("plain"));
    contract.assertRuns(
        "EtcdBackup.withOpenShiftFilesFrom(RemoteHost)",
        () -> backup("pair").withOpenShiftFilesFrom(master));

    assertThat(folder.resolve("plain").toFile().list()).hasSize(1);
    assertThat(folder.resolve("pair").toFile().list()).hasSize(3);
  }

  private EtcdBackup backup(String name) {
    return EtcdBackup.of(etcd.cluster(), folder.resolve(name));
  }
}

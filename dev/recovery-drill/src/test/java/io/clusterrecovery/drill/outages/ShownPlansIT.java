package io.clusterrecovery.drill.outages;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Preflight;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.backup.ClusterBackups;
import io.clusterrecovery.etcd.SnapshotRehearsal;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.internal.shared.BackupFinder;
import io.clusterrecovery.testkit.internal.contract.PlanContract;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The cases of {@link PlanContract} for the steps that need a real host with a real etcd. */
// Takes about 30 s: one lab, three backups and a rehearsal.
@Tag("long")
class ShownPlansIT {
  @Test
  void carryOut_shownPlans_run(@TempDir Path reports) throws IOException {

    PlanContract contract = PlanContract.inRealTime();
    try (OutageLab lab = EmptiedEtcdBackupIT.boot(reports)) {
      BackupSite.write(lab, "billing", "");
      Path snapshot = reports.resolve("snapshot.db");
      lab.etcdctl("master-0").run("put", "invoice", "paid");
      lab.etcdctl("master-0").run("snapshot", "save", snapshot.toString());
      try (ClusterDescription cluster =
          ClusterDescription.reader()
              .sshConfig(lab.lab().sshConfig())
              .read(lab.folder().resolve("site.yaml"))) {
        RemoteHost host = cluster.connect("master-0");
        contract.assertRunsReadOnly(
            "Preflight",
            () ->
                Preflight.of(host)
                    .room("/var/lib/etcd", 1 << 20)
                    .needs("systemctl", "gzip")
                    .build());
        contract.assertRuns(
            "SnapshotRehearsal", () -> SnapshotRehearsal.on(host).fromSnapshot(snapshot).build());
        contract.assertRuns("BackupTaker", () -> ClusterBackups.of(cluster).taker());
        contract.assertRuns(
            "BackupTaker.acceptLowerRevision()",
            () -> ClusterBackups.of(cluster).taker().acceptLowerRevision());
        contract.assertRuns(
            "BackupFinder.taker(ClusterDescription, boolean)",
            () -> BackupFinder.findInstalled().orElseThrow().taker(cluster, false).orElseThrow());

        assertThat(ClusterBackups.of(cluster).list()).hasSize(3);
      }
    }
  }
}

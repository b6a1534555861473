package io.clusterrecovery.drill.outages;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.backup.ClusterBackups;
import io.clusterrecovery.drill.LabTools;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.testkit.internal.release.Checkout;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The nightly commands go on after etcd has lost its data. They must not hide that loss. */
// Takes about 150 s: three labs, and the command runs 20 times, once for a rewind.
@Tag("long")
class EmptiedEtcdBackupIT {

  private static final String UID = "24bbb7a8-49f9-4a51-954a-4e80e8524c60";
  private static final String KEY = "/clusters/prod/namespaces/kube-system";
  private static final String NAMESPACE =
      """
      {"apiVersion":"v1","kind":"Namespace","metadata":{"name":"kube-system","uid":"%s"}}\
      """
          .formatted(UID);
  private static final String ENCRYPTED = "k8s:enc:aescbc:v1:key1:unreadable";

  @Test
  void take_etcdWasEmptied_neverPushesTheLastRealBackupOut(@TempDir Path reports)
      throws IOException {
    try (OutageLab lab = boot(reports)) {
      BackupCommands recover = new BackupCommands(lab);
      BackupSite.write(lab, UID, "");
      for (int i = 0; i < 3; i++) {
        lab.etcdctl("master-0").run("put", KEY, NAMESPACE);
      }
      String real = recover.take("gaps none");

      lab.stop(0, 1, 2);
      lab.on("rm -rf /var/lib/etcd/member; systemctl start --no-block etcd", 0, 1, 2);
      lab.await(
          "an empty cluster",
          () -> new LabTools(lab.lab()).etcdctl(lab.lab().hosts()).run("endpoint", "health"));
      recover.expect(4, "backup take site.yaml", "etcd on master-0 has no keys");

      lab.etcdctl("master-0").run("put", "calico", "ready");
      recover.expect(4, "backup take site.yaml", "has no namespace kube-system", "recover rewind");

      // An API server that encrypts namespaces has founded a new cluster.
      lab.etcdctl("master-0").run("put", KEY, ENCRYPTED);
      recover.expect(4, "backup take site.yaml", "revision went back from 4 to 3", real);
      recover.expect(
          1, "diagnose site.yaml", "may have lost its data", real, "--accept-lower-revision");
      try (ClusterDescription cluster =
          ClusterDescription.reader()
              .sshConfig(lab.lab().sshConfig())
              .read(lab.folder().resolve("site.yaml"))) {
        assertThat(ClusterBackups.of(cluster).taker().acceptLowerRevision().plan().forced())
            .containsExactly("acceptLowerRevision()");
      }
      recover.expect(0, "backup take site.yaml --accept-lower-revision", "signed, gaps");
      recover.take("clusterUid was not checked", "gaps none");
      recover.expect(0, "backup prune site.yaml --keep 1 --yes", "deleted");

      recover.expect(0, "rewind site.yaml --age-key key.txt --snapshot " + real);
      assertThat(lab.etcdctl("master-2").run("get", KEY)).contains(UID);
      recover.expect(0, "diagnose site.yaml", "etcd is healthy");
    }
  }

  @Test
  void take_oneMemberHasFoundedACluster_takesTheMajoritysDataOrRefuses(@TempDir Path reports)
      throws IOException {
    try (OutageLab lab = boot(reports)) {
      BackupCommands recover = new BackupCommands(lab);
      BackupSite.write(lab, "billing", "");
      lab.etcdctl("master-0").run("put", "invoice", "paid");
      Outages.restoreByHand(lab);

      recover.take("from master-1", "data on master-0, which belongs to a second cluster");
      lab.stop(2);
      recover.expect(4, "backup take site.yaml", "master-0, master-1 belong to different clusters");

      lab.start(2);
      lab.await("the old cluster", () -> lab.etcdctl("master-2").run("get", "invoice"));
      recordRestore(lab);
      List.of("sent", "due", "paid")
          .forEach(state -> lab.etcdctl("master-0").run("put", "invoice", state));
      recover.take(
          "from master-0", "data on master-1, master-2, which belongs to a second cluster");
    }
  }

  @Test
  void take_afterARestoreWasRolledBack_doesNotCountItsBackup(@TempDir Path reports)
      throws IOException {
    try (OutageLab lab = boot(reports)) {
      BackupCommands recover = new BackupCommands(lab);
      BackupSite.write(lab, "billing", "");
      lab.etcdctl("master-0").run("put", "invoice", "paid");
      String backup = recover.take("gaps none");
      lab.stop(1, 2);
      String done =
          recover.expect(
              0, "run site.yaml --lost master-1,master-2 --age-key key.txt --snapshot " + backup);
      recover.expect(0, "rollback " + BackupCommands.find(done, "Run ([0-9a-f-]+)\\. "));
      lab.start(1, 2);
      lab.await(
          "the old cluster",
          () -> new LabTools(lab.lab()).etcdctl(lab.lab().hosts()).run("endpoint", "health"));

      recover.expect(0, "diagnose site.yaml", "etcd is healthy", "-r10000000");
      recover.take("gaps none");
    }
  }

  /** Leaves the record on master-0 that a restore by the SDK would have left. */
  private static void recordRestore(OutageLab lab) {
    String ids =
        lab.etcdctl("master-1")
            .run("member", "list")
            .lines()
            .map(line -> line.split(",", 2)[0])
            .collect(Collectors.joining(" "));
    String cluster =
        lab.etcdctl("master-0")
            .run("get", "invoice", "--write-out=json")
            .replaceFirst("(?s).*\"cluster_id\":(\\d+).*", "$1");
    lab.on(
        """
        set -eu
        mkdir -p /var/lib/cluster-recovery/20260101-000000-abcdef
        cd /var/lib/cluster-recovery/20260101-000000-abcdef
        printf '%%s\\n' %s > superseded-members
        echo '{"run":"20260101-000000-abcdef","member":"master-0","snapshotSha256":"",' \\
          '"clusterId":"%x","verifiedAt":"2026-01-01T00:00:00Z","revision":2}' > restore.json
        """
            .formatted(ids, Long.parseUnsignedLong(cluster)),
        0);
  }

  static OutageLab boot(Path reports) throws IOException {
    System.setProperty("launch.root", Checkout.file("").toString());
    return new OutageLab(Outages.ETCD, reports, System.out);
  }
}

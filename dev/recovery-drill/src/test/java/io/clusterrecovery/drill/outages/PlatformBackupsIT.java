package io.clusterrecovery.drill.outages;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.drill.Drill;
import io.clusterrecovery.drill.workers.KubeadmWorkers;
import io.clusterrecovery.testkit.LabHost;
import io.clusterrecovery.testkit.OpenShift4Layout;
import io.clusterrecovery.testkit.internal.lab.Kubeadm;
import io.clusterrecovery.testkit.internal.release.Checkout;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Backups on the platforms with static pods, in the situations that {@code bin/drill --lose all}
 * does not have.
 */
// Takes about 150 s: one lab of kubeadm with one master, and its recovery.
@Tag("heavy")
@Tag("long")
class PlatformBackupsIT {

  @TempDir Path reports;

  @BeforeAll
  static void findTheCommand() {
    System.setProperty("launch.root", Checkout.file("").toString());
  }

  /**
   * The encryption configuration is outside the usual places, and at first too large for a backup.
   */
  @Test
  void run_onlyMasterIsInstalledAnew_keepsItsNodeAndReadsItsSecrets() throws IOException {
    try (OutageLab lab = boot(KubeadmOutages.ONE_MASTER)) {
      BackupCommands recover = new BackupCommands(lab);
      lab.on(
          KubeadmTotalLoss.ENCRYPT
              .formatted("MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3ODlhYmNkZWY=")
              .replace("/etc/kubernetes/enc", "/opt/enc"),
          0);
      lab.awaitOn(KubeadmTotalLoss.ENCRYPTS, 0);
      lab.kubectl("master-0", "create", "secret", "generic", "old", "--from-literal=text=kept");
      BackupSite.write(lab, BackupSite.uid(lab), Kubeadm.siteLines(lab.lab()));
      lab.on("cp /opt/enc/enc.yaml /root; yes '#' | head -n 600000 >> /opt/enc/enc.yaml", 0);
      String lacking = recover.take("The backup lacks /opt/enc/enc.yaml");
      recover.expect(1, "backup verify site.yaml --age-key key.txt", "ENCRYPTION_KEY_MISSING");
      lab.on("cp /root/enc.yaml /opt/enc", 0);
      String whole = recover.take("gaps none");
      lab.stop(0);
      lab.on(
          "kubeadm reset --force --skip-phases=remove-etcd-member; rm -rf /opt/enc /var/lib/etcd /var/lib/cluster-recovery",
          0);
      String run =
          "run site.yaml --lost master-0 --new master-0=%s --age-key key.txt --snapshot "
              .formatted(lab.lab().host("master-0").address());

      recover.expect(
          4, run + lacking, "uses /opt/enc/enc.yaml, which neither the backup nor master-0 has");
      recover.expect(0, run + whole, "Workers will find the cluster");

      lab.on("test ! -e /root/.kube", 0);
      assertThat(lab.kubectl("master-0", "get", "secret", "old", "-o=jsonpath={.data.text}"))
          .isEqualTo("a2VwdA==");
      assertThat(recover.expect(0, "diagnose site.yaml", "The newest backup"))
          .doesNotContain(whole, "has gaps");
    }
  }

  @Test
  void run_endpointWasTheLostMastersAddress_movesItAndTellsHowWorkersFollow() throws IOException {
    try (OutageLab lab = boot(KubeadmOutages.ONE_MASTER)) {
      BackupCommands recover = new BackupCommands(lab);
      LabHost old = lab.lab().host("master-0");
      LabHost worker = KubeadmWorkers.join(lab.lab(), KubeadmTotalLoss.WORKER);
      BackupSite.write(lab, BackupSite.uid(lab), Kubeadm.siteLines(lab.lab()));
      String name = recover.take();
      old.powerOff();
      List<LabHost> fresh = List.of(lab.lab().create("master-3"), lab.lab().create("master-4"));
      String first = fresh.get(0).address();

      recover.expect(
          0,
          "run site.yaml --lost master-0 --age-key key.txt --snapshot %s --new master-3=%s --new master-4=%s"
              .formatted(name, first, fresh.get(1).address()),
          "Workers will NOT find the cluster",
          "take a fresh backup: DONE",
          "replace %s by %s in /etc/kubernetes/kubelet.conf".formatted(old.address(), first));
      worker
          .script(
              "sed -i 's/%s/%s/' /etc/kubernetes/kubelet.conf && systemctl restart kubelet"
                  .formatted(old.address(), first))
          .orThrow();

      assertThat(KubeadmTotalLoss.worker(lab, "master-4").ok()).isTrue();
      assertThat(OutageDrill.voters(lab, lab.etcdctl("master-4")))
          .containsExactly("master-3", "master-4");
    }
  }

  @Test
  void run_backupOfOpenShift_restoresThePairOfItsScript() throws IOException {
    Outage.Kind kind = OpenShift4Outages.all(OpenShift4Layout.FROM_4_18).get(0).kind();
    try (OutageLab lab = boot(kind)) {
      BackupCommands recover = new BackupCommands(lab);
      BackupSite.write(lab, BackupSite.uid(lab), "snapshotFolder: kept\n");
      lab.kubectl("master-0", "create", "configmap", "early");
      String name = recover.take();
      lab.kubectl("master-0", "create", "configmap", "late");
      assertThat(lab.lab().host("master-0").script("ls -d /var/lib/cluster-recovery/backup-*").ok())
          .isFalse();
      recover.expect(0, "backup verify site.yaml --age-key key.txt", "level SERVED");
      lab.lab().host("master-1").powerOff();
      lab.lab().host("master-2").powerOff();

      recover.expect(
          0,
          "run site.yaml --lost master-1,master-2 --age-key key.txt --snapshot " + name,
          "take a fresh backup: DONE");
      assertThat(
              BackupSite.typed(
                  lab, "ls kept/snapshot_*.db && tar -tf kept/static_kuberesources_*.tar.gz"))
          .contains("kube-apiserver-pod.yaml");

      assertThat(lab.kubectl("master-0", "get", "configmaps"))
          .contains("early")
          .doesNotContain("late");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"kubeadm", "systemd"})
  void drill_allMastersLostAndKilledAtEachPoint_holds(String platform) {
    assertThat(
            Drill.status(
                List.of(
                    "--platform",
                    platform,
                    "--lose",
                    "all",
                    "--kill-at",
                    "all",
                    "--objects",
                    "500",
                    "--report",
                    reports.toString()),
                System.out))
        .isZero();
  }

  private OutageLab boot(Outage.Kind kind) throws IOException {
    return new OutageLab(kind, reports, System.out);
  }
}

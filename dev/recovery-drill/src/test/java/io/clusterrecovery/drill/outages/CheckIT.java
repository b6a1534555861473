package io.clusterrecovery.drill.outages;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.drill.Check;
import io.clusterrecovery.testkit.LabBuilder;
import io.clusterrecovery.testkit.LabHost;
import io.clusterrecovery.testkit.OpenShift4Layout;
import io.clusterrecovery.testkit.internal.release.Checkout;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code recover check} in real labs. */
// Takes about 130 s: five latent faults, each checked and planned in a lab without Kubernetes.
@Tag("long")
@Tag("heavy")
class CheckIT {
  @TempDir Path reports;

  @BeforeAll
  static void findTheCommand() {
    System.setProperty("launch.root", Checkout.file("").toString());
  }

  @Test
  void drill_fourLatentFaults_predictsEach() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();

    boolean held =
        new LatentDrill(
                SystemdOutages.latentLab(),
                List.of(
                    "tool:etcdutl",
                    "site:aws.zone",
                    "file:/etc/etcd/pki/peer.key",
                    "changed:key-of-root@own-data"),
                1)
            .run(reports, new PrintStream(out, true, UTF_8));

    System.out.println(Files.readString(reports.resolve("screens.txt")));
    assertThat(out.toString(UTF_8)).contains("4 PREDICTED");
    assertThat(held).isTrue();
  }

  @Test
  void check_databaseMovedUnderARunningEtcd_isNotReadyUntilItIsBack() throws IOException {
    Outage.Kind alone = new Outage.Kind(1, lab -> lab.etcd(LabBuilder.ETCD_VERSION), false, false);
    try (OutageLab lab = boot(alone)) {
      LabHost host = lab.lab().host("master-0");
      host.script("mv /var/lib/etcd/member/snap/db /var/lib/etcd/away").orThrow();

      assertThat(lab.type("recover check master-0 --ssh-config " + lab.lab().sshConfig()).screen())
          .contains("NOT READY")
          .containsIgnoringWhitespaces("member/snap/db is gone");
      lab.recover("save master-0 rescued.db");

      host.script("mv /var/lib/etcd/away /var/lib/etcd/member/snap/db").orThrow();
      lab.recover("check master-0");
    }
  }

  @Test
  void check_healthySystemd_isReady() throws IOException {
    checkHealthy(SystemdOutages.THREE_MASTERS);
  }

  @Test
  void check_healthyKubeadm_isReady() throws IOException {
    checkHealthy(KubeadmOutages.THREE_MASTERS);
  }

  @Test
  void check_healthyOpenShift41_isReady() throws IOException {
    checkHealthy(new Outage.Kind(3, lab -> lab.openShift41(true), true, true));
  }

  @Test
  void check_healthyOpenShift412_isReady() throws IOException {
    checkHealthy(new Outage.Kind(3, lab -> lab.openShift4(OpenShift4Layout.FROM_4_12), true, true));
  }

  @Test
  void check_healthyOpenShift418_isReady() throws IOException {
    checkHealthy(new Outage.Kind(3, lab -> lab.openShift4(OpenShift4Layout.FROM_4_18), true, true));
  }

  private OutageLab boot(Outage.Kind kind) throws IOException {
    return new OutageLab(kind, reports, System.out);
  }

  private void checkHealthy(Outage.Kind kind) throws IOException {
    try (OutageLab lab = boot(kind)) {
      List<Check> checks = new CheckedLab(lab, kind, "").checkHealthy();
      OutageLab.Typed withoutKey = lab.type("recover check site.yaml --ssh-config ssh_config");

      assertThat(checks).allMatch(Check::ok);
      assertThat(withoutKey.screen()).contains("could not prove each recovery");
    }
  }
}

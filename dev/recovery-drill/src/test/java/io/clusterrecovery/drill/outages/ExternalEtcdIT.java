package io.clusterrecovery.drill.outages;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.testkit.internal.release.Checkout;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** etcd runs on master-0 and master-1, and the only API server on master-2. */
@Tag("long")
@Tag("heavy")
class ExternalEtcdIT {
  private static final String REMOVE_UNITS =
      "for unit in %s; do systemctl kill -s KILL $unit; systemctl disable --now $unit; rm $(systemctl show -p FragmentPath --value $unit); done; systemctl daemon-reload";
  private static final String API_SERVER = "systemctl show -p MainPID --value kube-apiserver";

  @Test
  void run_discoveredFromTheApiHost_holdsAndRestartsThere(@TempDir Path reports)
      throws IOException {
    System.setProperty("launch.root", Checkout.file("").toString());
    PrintStream screen = System.out;
    try (OutageLab lab = new OutageLab(SystemdOutages.THREE_MASTERS, reports, screen)) {
      separate(lab);
      lab.await("a write", () -> lab.kubectl("master-2", "create", "configmap", "before-outage"));
      lab.awaitOn("grep -qa before-outage /var/lib/etcd/member/snap/db", 0);
      String before = lab.lab().host("master-2").script(API_SERVER).orThrow();
      lab.stop(1);
      lab.on(Outages.BAD_DATABASE, 1);

      OutageLab.Typed found =
          lab.type("recover diagnose master-2 --ssh-config " + lab.lab().sshConfig());
      OutageLab.Typed run =
          lab.type(OutageDrill.firstCommands(found.screen()).get(0) + " --details");

      assertThat(run.status()).isZero();
      assertThat(run.screen().replaceAll("\\s+", " "))
          .contains("stop kube-controller-manager, and keep other hosts from the API on master-2");
      assertThat(lab.lab().host("master-2").script(API_SERVER).orThrow()).isNotEqualTo(before);
      assertThat(lab.etcdctl("master-1").run("member", "list").lines()).hasSize(2);
      assertThat(lab.kubectl("master-2", "get", "configmaps")).contains("before-outage");
    }
  }

  private static void separate(OutageLab lab) {
    lab.recover("remove master-0 master-2");
    lab.on(
        REMOVE_UNITS.formatted("kube-apiserver kube-controller-manager")
            + "; rm /etc/kubernetes/admin.conf",
        0,
        1);
    lab.on(
        """
        rm -rf /etc/systemd/system/*.d/10-cluster-recovery-fence.conf /var/lib/cluster-recovery
        sed -i 's|--etcd-servers=[^ ]*|--etcd-servers=https://%s:2379,https://%s:2379|' $(systemctl show -p FragmentPath --value kube-apiserver)
        %s
        systemctl start --no-block kube-apiserver kube-controller-manager
        """
            .formatted(
                lab.lab().host("master-0").address(),
                lab.lab().host("master-1").address(),
                REMOVE_UNITS.formatted("etcd")),
        2);
  }
}

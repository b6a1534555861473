package io.clusterrecovery.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Change;
import io.clusterrecovery.Plan;
import io.clusterrecovery.testkit.LabBuilder;
import io.clusterrecovery.testkit.LabHost;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * etcd is a unit with a second one for events beside it; API server, controller manager and
 * scheduler are static pods of the kubelet.
 */
@Tag("long")
class KubesprayIT {
  private static final String EVENTS = "systemctl show etcd-events --property=MainPID";

  /** Takes etcd out of the kubelet's hands, with its data and certificates. Argument: address. */
  private static final String AS_A_UNIT =
      """
      cp "/proc/$(pgrep -x etcd)/exe" /usr/local/bin/etcd
      mv /etc/kubernetes/manifests/etcd.yaml /root/
      while pgrep -x etcd > /dev/null; do sleep 0.2; done
      cat > /etc/etcd.env <<EOF
      ETCD_NAME=master-0
      ETCD_DATA_DIR=/var/lib/etcd
      ETCD_LISTEN_PEER_URLS=https://@ADDRESS@:2380
      ETCD_LISTEN_CLIENT_URLS=https://@ADDRESS@:2379,https://127.0.0.1:2379
      ETCD_ADVERTISE_CLIENT_URLS=https://@ADDRESS@:2379
      ETCD_INITIAL_ADVERTISE_PEER_URLS=https://@ADDRESS@:2380
      ETCD_CERT_FILE=/etc/kubernetes/pki/etcd/server.crt
      ETCD_KEY_FILE=/etc/kubernetes/pki/etcd/server.key
      ETCD_CLIENT_CERT_AUTH=true
      ETCD_TRUSTED_CA_FILE=/etc/kubernetes/pki/etcd/ca.crt
      ETCD_PEER_CERT_FILE=/etc/kubernetes/pki/etcd/peer.crt
      ETCD_PEER_KEY_FILE=/etc/kubernetes/pki/etcd/peer.key
      ETCD_PEER_CLIENT_CERT_AUTH=true
      ETCD_PEER_TRUSTED_CA_FILE=/etc/kubernetes/pki/etcd/ca.crt
      EOF
      cat > /etc/systemd/system/etcd.service <<EOF
      [Service]
      Type=notify
      EnvironmentFile=/etc/etcd.env
      ExecStart=/usr/local/bin/etcd
      Restart=always
      RestartSec=2
      TimeoutStartSec=300
      EOF
      sed -e 's/2379/2381/g; s/2380/2382/g' -e 's/^ETCD_NAME=.*/&-events/' \\
        -e 's|/var/lib/etcd|&-events|' /etc/etcd.env > /etc/etcd-events.env
      echo ETCD_INITIAL_CLUSTER=master-0-events=https://@ADDRESS@:2382 >> /etc/etcd-events.env
      sed 's/etcd.env/etcd-events.env/' /etc/systemd/system/etcd.service \\
        > /etc/systemd/system/etcd-events.service
      systemctl daemon-reload
      systemctl start etcd etcd-events
      """;

  /** The tool of etcd 3.4 cannot raise revisions. */
  @Test
  void restore_revisionsGoBack_staticPodsServeWhatWasRestored(@TempDir Path folder)
      throws Exception {
    assertThat(restored("3.5.35", "3.4.23", "etcdctl", folder))
        .containsSubsequence("restart the pod of kube-apiserver", "restart kubelet")
        .contains(
            "restart the pod of kube-controller-manager", "restart the pod of kube-scheduler");
  }

  @Test
  void restore_revisionsAreRaised_staticPodOfTheApiServerServesWhatWasRestored(@TempDir Path folder)
      throws Exception {
    assertThat(restored(LabBuilder.ETCD_VERSION, LabBuilder.ETCD_VERSION, "etcdutl", folder))
        .contains("restart the pod of kube-apiserver", "restart kubelet")
        .doesNotContain("restart the pod of kube-scheduler");
  }

  /** The changes; the API server and the etcd for events are as they should be. */
  private static List<String> restored(String etcd, String toolsVersion, String tool, Path folder)
      throws Exception {
    EtcdLab lab = EtcdLab.byKubeadm(etcd, "master-0");
    try (CachedObjects left = CachedObjects.of(lab, "master-0", folder)) {
      LabHost host = left.host();
      byte[] program = Files.readAllBytes(Path.of(EtcdProcess.binary(toolsVersion, tool)));
      host.write("/usr/local/bin/" + tool, program, "0755");
      host.script(AS_A_UNIT.replace("@ADDRESS@", host.address())).orThrow();
      String events = host.script(EVENTS).orThrow();
      left.loseQuorumWithALaterObject();
      QuorumRestorer restorer = left.restorer();
      Plan accepted = restorer.plan();

      RestoreResult restored = restorer.restore(accepted);

      left.assertCacheIsOfTheSnapshot();
      assertThat(host.script(EVENTS).orThrow()).as("runs on").isEqualTo(events);
      return restored.changed().stream().map(Change::what).toList();
    }
  }
}

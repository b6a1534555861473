package io.clusterrecovery.etcd.internal.platform.systemd;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Plan;
import io.clusterrecovery.etcd.RecordingHost;
import io.clusterrecovery.etcd.internal.host.HostInventory;
import io.clusterrecovery.etcd.internal.setup.EtcdSettings;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientPodsTest {
  private static final String POD = "{kind: Pod, spec: {containers: [{command: [%s]}]}}";

  @ParameterizedTest
  @CsvSource({
    "https://10.0.0.2:2379, false, 1",
    // etcd-events
    "https://10.0.0.2:2383, false, 0",
    "https://10.0.0.2:2379, true, 0"
  })
  void fence_staticApiServer_isStoppedOnlyAsAClientOfThisEtcd(
      String url, boolean hasOwnEtcd, int changes) {
    RecordingHost host =
        new RecordingHost("h")
            .holds(
                "/etc/kubernetes/manifests/kube-apiserver.yaml",
                POD.formatted(
                    "kube-apiserver, '--etcd-servers=https://10.0.0.1:2379,https://10.0.0.2:2379'"));
    if (hasOwnEtcd) {
      host.holds("/etc/kubernetes/manifests/etcd.yaml", POD.formatted("etcd"));
    }
    EtcdSettings etcd =
        EtcdSettings.ofPod(List.of("etcd"), Map.of("ETCD_ADVERTISE_CLIENT_URLS", url));

    assertThat(
            new ClientPods(host, HostInventory.readPrograms(host))
                .fence(etcd, "/run", Plan.of("fence", "h"))
                .changes())
        .hasSize(changes)
        .allMatch(change -> change.id().equals("fence/static-pods@h"));
  }
}

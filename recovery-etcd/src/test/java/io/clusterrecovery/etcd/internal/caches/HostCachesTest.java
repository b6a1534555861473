package io.clusterrecovery.etcd.internal.caches;

import static io.clusterrecovery.etcd.PrintedInventory.process;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.etcd.PrintedInventory;
import io.clusterrecovery.etcd.RecordingHost;
import org.junit.jupiter.api.Test;

class HostCachesTest {
  private static final String UNIT = "0::/system.slice/%s.service";
  private static final String POD = "/pods/2f1c/containers/%s";

  @Test
  void of_kubespray_isPodsAndTheUnitOfTheKubelet() {
    HostCaches found =
        found(
            process(11, "", UNIT.formatted("kubelet"), "/usr/local/bin/kubelet"),
            process(12, POD.formatted("kube-scheduler"), "0::/kubepods", "kube-scheduler"),
            process(13, POD.formatted("kube-apiserver"), "0::/kubepods", "kube-apiserver"));

    assertThat(found.holders())
        .extracting(CacheHolder::id)
        .containsExactly("pod/kube-apiserver", "pod/kube-scheduler", "kubelet");
    assertThat(found.kubelet()).isTrue();
    assertThat(found.refusals("h")).isEmpty();
  }

  @Test
  void of_apiServerBetweenTwoLives_isFoundByItsUnitAndItsManifestOnce() {
    RecordingHost host =
        new RecordingHost("h")
            .prints(
                "--type=service",
                """
                ExecStart={ path=/opt/api ; argv[]=/opt/api --etcd-servers=https://h:2379 ; ignore_errors=no }
                Id=api.service
                ActiveState=activating

                ExecStart={ path=/usr/bin/kubelet ; argv[]=/usr/bin/kubelet ; ignore_errors=no }
                Id=kubelet.service
                ActiveState=active

                ExecStart={ path=/bin/sh ; argv[]=/bin/sh /opt/start ; ignore_errors=no }
                Id=kube-scheduler.service
                ActiveState=active

                ExecStart={ path=/opt/kube-proxy ; argv[]=/opt/kube-proxy ; ignore_errors=no }
                Id=old.service
                ActiveState=inactive
                """);

    host.prints(
            PrintedInventory.PROCESSES,
            process(11, "", UNIT.formatted("kubelet"), "/usr/bin/kubelet"))
        .holds(
            "/etc/kubernetes/manifests/kube-controller-manager.yaml",
            "{kind: Pod, spec: {containers: [{command: [kube-controller-manager]}]}}");

    HostCaches found = HostCaches.on(host);

    assertThat(found.holders())
        .extracting(CacheHolder::id)
        .containsExactly("api", "pod/kube-controller-manager", "kube-scheduler", "kubelet");
  }

  @Test
  void refusals_processThatNothingStartsAgain_isNamedWithWhatToDo() {
    HostCaches found =
        found(
            process(812, "", "0::/user.slice/session-3.scope", "/opt/api --etcd-servers=http://h"));

    assertThat(found.holders()).isEmpty();
    assertThat(found.refusals("h"))
        .singleElement()
        .satisfies(refusal -> {
          assertThat(refusal.code()).isEqualTo(Code.STALE_CACHE);
          assertThat(refusal.found())
              .contains("process 812 (/opt/api as kube-apiserver, neither a unit nor a pod)")
              .doesNotContain("--etcd-servers");
          assertThat(refusal.next()).contains("make sure that it stays stopped");
        });
  }

  private static HostCaches found(String... lines) {
    return HostCaches.on(
        new RecordingHost("h").prints(PrintedInventory.PROCESSES, String.join("", lines)));
  }
}

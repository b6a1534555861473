package io.clusterrecovery.etcd.internal.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CachingProgramTest {

  @ParameterizedTest
  @CsvSource({
    "kube-apiserver --etcd-servers=https://127.0.0.1:2379, API_SERVER",
    "/usr/local/bin/kube-apiserver, API_SERVER",
    "/opt/bin/api --secure-port=6443 --etcd-servers=https://10.0.0.1:2379, API_SERVER",
    "/opt/bin/api --etcd-servers http://10.0.0.1:2379, API_SERVER",
    "/hyperkube apiserver --v=2, API_SERVER",
    "/usr/bin/hyperkube kube-apiserver, API_SERVER",
    "/hyperkube controller-manager, CONTROLLER_MANAGER",
    "/hyperkube kubelet, KUBELET",
    "/usr/local/bin/kube-controller-manager --leader-elect, CONTROLLER_MANAGER",
    "cloud-controller-manager, CLOUD_CONTROLLER_MANAGER",
    "kube-scheduler, SCHEDULER",
    "/usr/bin/kubelet --config=x, KUBELET",
    "/usr/local/bin/kube-proxy --config=x, PROXY",
    "/usr/local/bin/k3s server, API_SERVER",
    "/usr/local/bin/k3s agent, KUBELET",
    "/usr/local/bin/rke2 server, API_SERVER",
    "/snap/microk8s/1/kubelite --kubelet-args-file=x, API_SERVER",
    "/usr/bin/openshift start master api --config=x, API_SERVER"
  })
  void of_programThatCachesWhatEtcdHolds_isKnown(String line, CachingProgram program) {
    assertThat(CachingProgram.of(List.of(line.split(" ")))).contains(program);
  }

  @Test
  void of_k3s_isKnownThoughItsCommandLineIsOneWord() {
    assertThat(CachingProgram.of(List.of("/usr/local/bin/k3s server")))
        .contains(CachingProgram.API_SERVER);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "etcd --name=a",
        "/usr/bin/kubectl get pods",
        "k3s kubectl get pods",
        "k3s serverless",
        "grep -- --etcd-servers /etc/kubernetes/manifests/kube-apiserver.yaml",
        "vi /etc/kubernetes/kubelet",
        "hyperkube",
        "/usr/bin/containerd",
        ""
      })
  void of_otherPrograms_areNone(String line) {
    assertThat(CachingProgram.of(List.of(line.split(" ")))).isEmpty();
  }
}

package io.clusterrecovery.etcd.internal.caches;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SupervisorTest {
  private static final String POD = "/pods/2f1c/containers/kube-apiserver";

  @ParameterizedTest
  @CsvSource({
    "0::/system.slice/pod-kube-apiserver.service, UNIT, pod-kube-apiserver",
    "0::/system.slice/system-api.slice/api@1.service, UNIT, api@1",
    "0::/kube.slice/kubelet.service/sub, UNIT, kubelet",
    "0::/system.slice/_cpu.service, UNIT, cpu",
    "4:memory:/user.slice|1:name=systemd:/system.slice/api.service|0::/, UNIT, api",
    "'12:cpu,cpuacct:/|1:name=systemd:/system.slice/api.service', UNIT, api",
    "1:name=systemd:/|0::/system.slice/kubelet.service, UNIT, kubelet",
    "1:net_cls:/|0::/system.slice/kubelet.service, UNIT, kubelet",
    "0::/init.scope, NOBODY, ''",
    "0::/user.slice/user-0.slice/session-3.scope, NOBODY, ''",
    "0::/user.slice/user-1000.slice/user@1000.service/app.slice/api.service, NOBODY, ''",
    "0::/system.slice/docker-0123.scope, NOBODY, ''",
    "0::/, NOBODY, ''",
    "'', NOBODY, ''"
  })
  void of_processOutsideOfPods_isKeptByItsUnit(String groups, Supervisor.Kind kind, String name) {
    assertThat(Supervisor.of("", List.of(groups.split("\\|"))))
        .isEqualTo(new Supervisor(kind, name));
  }

  @ParameterizedTest
  @CsvSource({
    "0::/kubepods.slice/kubepods-burstable.slice/cri-containerd-01.scope",
    "1:name=systemd:/kubepods/burstable/pod2f1c/01",
    "0::/system.slice/containerd.service/k8s.io/01"
  })
  void of_processInAPod_isKeptByIt(String groups) {
    assertThat(Supervisor.of(POD, List.of(groups))).isEqualTo(Supervisor.pod("kube-apiserver"));
  }
}

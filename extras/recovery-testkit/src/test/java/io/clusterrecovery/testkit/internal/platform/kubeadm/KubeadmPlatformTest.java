package io.clusterrecovery.testkit.internal.platform.kubeadm;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KubeadmPlatformTest {
  @ParameterizedTest
  @CsvSource({"3.5.35, 1.32.*", "3.6.16, 1.3[47].*", "3.7.4, 1.3[47].*"})
  void kubernetesVersion_byEtcd_isOneWhoseKubeadmStartsIt(String etcd, String kubernetes) {
    assertThat(new KubeadmPlatform().kubernetesVersion(etcd)).matches(kubernetes);
  }
}

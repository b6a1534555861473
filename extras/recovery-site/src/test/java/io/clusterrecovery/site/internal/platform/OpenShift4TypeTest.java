package io.clusterrecovery.site.internal.platform;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.site.PlatformType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OpenShift4TypeTest {
  private static final String FILES = "/etc/kubernetes/static-pod-resources/etcd-certs/";

  /** The authority has another name from 4.17 on. */
  @ParameterizedTest
  @ValueSource(strings = {"etcd-serving-ca/ca-bundle.crt", "etcd-all-bundles/server-ca-bundle.crt"})
  void certificate_settingsOfScripts_areSeenFromTheHost(String authority) {
    String settings =
        """
        export ALL_ETCD_ENDPOINTS="https://10.0.0.4:2379"
        export ETCDCTL_API="3"
        export ETCDCTL_CACERT="/etc/kubernetes/static-pod-certs/configmaps/%s"
        export ETCDCTL_CERT="/etc/kubernetes/static-pod-certs/secrets/etcd-all-certs/etcd-peer-m.example.com.crt"
        export ETCDCTL_KEY="/etc/kubernetes/static-pod-certs/secrets/etcd-all-certs/etcd-peer-m.example.com.key"
        """
            .formatted(authority);

    assertThat(OpenShift4Type.certificate(settings))
        .hasValue(
            new PlatformType.ClientCertificate(
                FILES + "configmaps/" + authority,
                FILES + "secrets/etcd-all-certs/etcd-peer-m.example.com.crt",
                FILES + "secrets/etcd-all-certs/etcd-peer-m.example.com.key"));
  }

  @Test
  void certificate_settingsWithoutAKey_areNotEnough() {
    assertThat(OpenShift4Type.certificate("export ETCDCTL_CERT=\"/a\"\n")).isEmpty();
  }
}

package io.clusterrecovery.etcd.internal.platform.kubeadm;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.internal.serving.DatabaseQuota;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KubeadmMasterTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "quota-backend-bytes: \"8589934592\"",
        "- name: quota-backend-bytes\n      value: \"8589934592\"",
        "- name: ETCD_QUOTA_BACKEND_BYTES\n      value: '8589934592'",
      })
  void quotaIn_eachFormOfTheConfiguration_isRead(String setting) {
    assertThat(KubeadmMaster.quotaIn(configMap(setting)).map(DatabaseQuota::bytes))
        .contains(8L << 30);
  }

  @Test
  void quotaIn_noSetting_isTheDefaultOnlyIfTheConfigurationWasRead() {
    assertThat(KubeadmMaster.quotaIn(configMap("")).map(DatabaseQuota::bytes)).contains(2L << 30);
    assertThat(KubeadmMaster.quotaIn("")).isEmpty();
  }

  private static String configMap(String setting) {
    String yaml = "etcd:\n  local:\n    extraArgs:\n    " + setting + "\nkind: x\n";
    return "{\"data\":{\"ClusterConfiguration\":\"%s\"}}"
        .formatted(yaml.replace("\"", "\\\"").replace("\n", "\\n"));
  }
}

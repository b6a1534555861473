package io.clusterrecovery.etcd.internal.platform.systemd;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.EtcdLab;
import io.clusterrecovery.etcd.internal.setup.EtcdUnit;
import io.clusterrecovery.ssh.SshHost;
import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabHost;
import java.util.List;
import org.junit.jupiter.api.Test;

class JoinDropInIT {
  private static final String LABEL = "system_u:object_r:etc_t:s0";

  /** A confined etcd may read its configuration, and may not read other files below /run. */
  @Test
  void write_configurationFileWithALabel_givesTheCopyThatLabel() {
    try (EtcdLab lab = EtcdLab.in(Lab.builder().hosts("a").start());
        SshHost ssh = lab.ssh(lab.lab.host("a"))) {
      LabHost host = lab.lab.host("a");
      host.script(
              """
              printf 'name: a\\ndata-dir: /var/lib/etcd\\n' > /etc/etcd.yaml
              chcon %s /etc/etcd.yaml
              printf '[Service]\\nExecStart=/usr/bin/etcd --config-file=/etc/etcd.yaml\\n' > /run/systemd/system/etcd.service
              systemctl daemon-reload
              """
                  .formatted(LABEL))
          .orThrow();

      new JoinDropIn(ssh, "etcd").write(EtcdUnit.of(ssh, "etcd"), List.of("a=https://a:2380"));

      assertThat(host.script("stat -c %C /run/cluster-recovery-etcd.service/etcd.yaml").orThrow())
          .isEqualTo(LABEL);
    }
  }
}

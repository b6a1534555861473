package io.clusterrecovery.etcd.internal.platform.openshift41;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.EtcdLab;
import io.clusterrecovery.ssh.SshHost;
import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabHost;
import org.junit.jupiter.api.Test;

class MemberRecoverScriptsIT {
  private static final String LABEL = "system_u:object_r:container_file_t:s0";

  @Test
  void write_fileWithALabel_keepsModeAndLabel() {
    try (EtcdLab lab = EtcdLab.in(Lab.builder().hosts("a").start());
        SshHost ssh = lab.ssh(lab.lab.host("a"))) {
      LabHost host = lab.lab.host("a");
      host.write(EtcdConf.FILE, "old".getBytes(UTF_8), "0640");
      host.run("chcon", LABEL, EtcdConf.FILE).orThrow();

      MemberRecoverScripts.write(ssh, EtcdConf.FILE, "new");

      assertThat(host.run("stat", "-c", "%a %C", EtcdConf.FILE).orThrow())
          .isEqualTo("640 " + LABEL);
      assertThat(host.run("cat", EtcdConf.FILE).orThrow()).isEqualTo("new");
    }
  }
}

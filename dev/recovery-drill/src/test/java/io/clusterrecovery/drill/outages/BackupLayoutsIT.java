package io.clusterrecovery.drill.outages;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Master;
import io.clusterrecovery.backup.internal.archive.MasterFile;
import io.clusterrecovery.backup.internal.archive.Places;
import io.clusterrecovery.backup.internal.collect.MasterFiles;
import io.clusterrecovery.drill.LabTools;
import io.clusterrecovery.etcd.KubeadmStaticPods;
import io.clusterrecovery.site.ClusterHost;
import io.clusterrecovery.ssh.SshHost;
import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabHost;
import io.clusterrecovery.testkit.internal.release.Checkout;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A master with its unit, settings and keys outside the usual places comes back on an empty host.
 */
// Takes about 100 s: two labs, each with a recovery.
@Tag("long")
class BackupLayoutsIT {
  private static final String MOVE =
      """
      set -eu
      units=%s settings=%s keys=%s user=%s mode=%s
      id $user || useradd $user
      systemctl disable etcd
      mkdir -p $settings $keys
      mv /etc/etcd/pki/* $keys
      sed "s,/etc/etcd/pki,$keys,g" /etc/etcd/etcd.env > $settings/etcd.conf
      unit=$(sed "s,/etc/etcd/etcd.env,$settings/etcd.conf,; /^.Service/a User=$user" /etc/systemd/system/etcd.service)
      rm -r /etc/etcd /etc/systemd/system/etcd.service
      echo "$unit" > $units/etcd.service
      chmod $mode $keys/*
      chmod 700 $keys
      chown $user $keys
      chown -R $user /var/lib/etcd
      systemctl daemon-reload
      systemctl enable --now etcd
      mkdir -p /srv/later /etc/systemd/system/etcd.service.d
      echo ETCD_LOG_LEVEL=info > /srv/later/env
      printf '[Service]\\nEnvironmentFile=/srv/later/env\\n' > /etc/systemd/system/etcd.service.d/unloaded.conf
      """;

  @Test
  void read_haproxyRunsAsAUnit_holdsItsSettingsAndNeedsNoSuchUnit() {
    try (Lab lab = Lab.builder().hosts("m").start();
        SshHost ssh = new LabTools(lab).ssh(lab.host("m"))) {
      ClusterHost master =
          new ClusterHost(
              new Master("m", lab.host("m").address()),
              "m",
              Set.of(ClusterHost.Role.API),
              "m",
              Optional.empty(),
              Optional.empty());
      Supplier<MasterFiles> read =
          () ->
              MasterFiles.read(
                  master, ssh, KubeadmStaticPods.ofHost(), Places.of(List.of(), List.of()), 1);
      assertThat(read.get().files()).isEmpty();

      lab.host("m")
          .script(
              """
              printf 'listen api\\n  bind 127.0.0.1:8443\\n' > /srv/api.cfg
              echo 'EXTRAOPTS="-f /srv/api.cfg"' > /etc/default/haproxy
              systemctl unmask haproxy && systemctl start haproxy
              """)
          .orThrow();

      MasterFiles running = read.get();
      assertThat(running.files())
          .map(MasterFile::path)
          .contains("/etc/haproxy/haproxy.cfg", "/etc/default/haproxy", "/srv/api.cfg");
      assertThat(running.host().units()).isEmpty();
      assertThat(running.gaps()).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "/usr/lib/systemd/system, /opt/etcd, /opt/etcd/ssl, root, 700",
    "/etc/systemd/system, /usr/local/etc/etcd, /etc/pki/tls/private/etcd, etcd, 644"
  })
  void run_onAnEmptyHost_restoresFilesAndFoldersAndTakesABackup(
      String units, String settings, String keys, String user, String mode, @TempDir Path reports)
      throws IOException {
    try (OutageLab lab = boot(reports)) {
      BackupCommands recover = new BackupCommands(lab);
      LabHost host = lab.lab().host("master-0");
      lab.etcdctl("master-0").run("put", "state", "kept");
      lab.stop(0);
      lab.on(MOVE.formatted(units, settings, keys, user, mode), 0);
      lab.await("the moved member", () -> lab.etcdctl("master-0").run("get", "state"));
      String modes =
          ". %s/etcd.conf; stat -c '%%a %%U %%n' %s $ETCD_KEY_FILE $ETCD_PEER_KEY_FILE"
              .formatted(settings, keys);
      String before = host.script(modes).orThrow();
      BackupSite.write(lab, "etcd-lab", "backups: s3://example/prod\n");
      String name = recover.take("gaps none");
      lab.stop(0, 1, 2);
      lab.on(
          "systemctl disable etcd; rm -rf %s/etcd.service %s %s /var/lib/etcd /srv/later /etc/systemd/system/etcd.service.d; systemctl daemon-reload"
              .formatted(units, settings, keys),
          0);

      recover.expect(
          0,
          "run site.yaml --age-key key.txt --lost master-0,master-1,master-2 --snapshot %s --new master-0=%s"
              .formatted(name, host.address()),
          "'backups' holds the URL",
          "take a fresh backup: DONE",
          "keep a fresh snapshot: DONE");

      assertThat(lab.etcdctl("master-0").run("get", "state")).contains("kept");
      assertThat(host.script(modes).orThrow()).isEqualTo(before);
      assertThat(recover.expect(0, "backup verify site.yaml --age-key key.txt", "level SERVED"))
          .doesNotContain(name, "gaps");
    }
  }

  private static OutageLab boot(Path reports) throws IOException {
    System.setProperty("launch.root", Checkout.file("").toString());
    return new OutageLab(Outages.ETCD, reports, System.out);
  }
}

package io.clusterrecovery.drill.outages;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.testkit.LabHost;
import io.clusterrecovery.testkit.internal.release.Checkout;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A master with its unit, settings and keys outside the usual places comes back on an empty host.
 */
// Takes about 100 s: two labs, each with a recovery.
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

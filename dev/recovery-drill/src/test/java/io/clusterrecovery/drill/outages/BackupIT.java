package io.clusterrecovery.drill.outages;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.drill.LabTools;
import io.clusterrecovery.testkit.LabHost;
import io.clusterrecovery.testkit.internal.aws.SeaweedServer;
import io.clusterrecovery.testkit.internal.release.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Backups of three hosts with etcd under systemd, by the command. Each test must end with all three
 * healthy.
 */
// Takes about 200 s: the command runs about 25 times, two of them whole recoveries.
class BackupIT {
  private static final String VALUE = "a value that only etcd may hold";

  private static OutageLab lab;
  private static BackupCommands recover;

  @BeforeAll
  static void boot(@TempDir Path reports) throws IOException {
    System.setProperty("launch.root", Checkout.file("").toString());
    lab = new OutageLab(Outages.ETCD, reports, System.out);
    recover = new BackupCommands(lab);
    BackupSite.write(lab, "etcd-lab", "");
  }

  @AfterAll
  static void close() {
    lab.close();
  }

  @BeforeEach
  void write() {
    lab.await(
        "a healthy cluster",
        () -> new LabTools(lab.lab()).etcdctl(lab.lab().hosts()).run("endpoint", "health"));
    lab.etcdctl("master-0").run("put", "state", VALUE);
  }

  @AfterEach
  void nothingDecryptedStays() throws IOException {
    assertThat(BackupSite.unencrypted(lab, VALUE)).isEmpty();
  }

  @Test
  void take_memberIsDown_opensAndVerifiesWithoutTheSdk() {
    lab.stop(0);
    String name = recover.take("from master-1", "signed");
    lab.start(0);

    String opened =
        BackupSite.typed(
            lab,
            """
            rm -rf opened && mkdir opened && age -d -i key.txt backups/%1$s | zstd -d | tar -x -C opened &&
            %2$s/etcdutl snapshot status opened/snapshot_backup.db && grep -c "$(sha256sum < opened/snapshot_backup.db | cut -c 1-64)" opened/manifest.json &&
            ls opened/hosts/*/etc/systemd/system/etcd.service && openssl pkey -in signing.pem -pubout > signer.pem &&
            head -n 9 backups/%1$s.sig > signed && sed -n 's/^signature: //p' backups/%1$s.sig | base64 -d > signature &&
            openssl pkeyutl -verify -rawin -pubin -inkey signer.pem -in signed -sigfile signature
            """
                .formatted(name, lab.lab().bin()));

    assertThat(opened)
        .contains("hosts/master-0/", "hosts/master-2/", "Signature Verified Successfully");
    recover.expect(
        0,
        "backup verify site.yaml --age-key key.txt --served-on master-2 --json",
        "\"proven\" : \"SERVED\"");
    assertThat(
            lab.lab()
                .host("master-2")
                .run("test", "-e", "/var/lib/cluster-recovery/rehearsal")
                .ok())
        .isFalse();
  }

  @Test
  void follow_untilASignal_saysWhatItDoesAndLeavesAPoint() throws IOException {
    Files.writeString(
        lab.folder().resolve("followed.yaml"),
        Files.readString(lab.folder().resolve("site.yaml"))
            .replace("store: backups", "store: followed"));

    String screen =
        lab.type(
                """
                recover backup follow followed.yaml --metrics follow.prom --ssh-config %s > follow.log 2>&1 &
                timeout 120 sh -c 'until grep -q Following follow.log; do sleep .2; done'; kill $!; wait; cat follow.log follow.prom
                """
                    .formatted(lab.lab().sshConfig()))
            .screen();

    assertThat(screen)
        .contains(
            "A full backup is needed, because the store has none", "from master-0.", "Stopped.")
        .contains("cluster_recovery_follow_failing{cluster_uid=\"etcd-lab\"} 0");
    recover.expect(0, "backup verify followed.yaml", "with changes up to");
  }

  @Test
  void take_siteLacksKeysAndPins_saysWhatToAdd() throws IOException {
    String site = Files.readString(lab.folder().resolve("site.yaml"));
    Files.writeString(
        lab.folder().resolve("bare.yaml"),
        site.replaceAll("  (recipients|signers|clusterUid): .*\n", ""));

    recover.expect(
        4,
        "backup take bare.yaml",
        "age-keygen -o key.txt",
        "Add this to 'signers' in its section 'backup': "
            + BackupCommands.find(site, "signers: \\[(.*)]"),
        "does not pin the cluster");
  }

  @Test
  @Tag("long")
  void take_temporaryFolderIsNoexecOrCtrlCComes_leavesNothingInTheStore() throws IOException {
    Files.writeString(
        lab.folder().resolve("other.yaml"),
        Files.readString(lab.folder().resolve("site.yaml"))
            .replace("store: backups", "store: other"));
    String take = "recover backup take other.yaml --ssh-config " + lab.lab().sshConfig();

    OutageLab.Typed refused =
        lab.type("unshare -m sh -c 'mount -t tmpfs -o noexec tmpfs tmp && %s'".formatted(take));
    // A shell's background job ignores SIGINT, and the JVM treats SIGTERM alike.
    OutageLab.Typed ended =
        lab.type(
            "%s & until ls other/.*.part 2> /dev/null; do kill -0 $! || break; done; kill $!; wait $!"
                .formatted(take));

    assertThat(refused.screen())
        .contains("TOOL_MISSING", "java.io.tmpdir=FOLDER")
        .doesNotContain("Exception");
    assertThat(ended.screen()).contains("Interrupted.");
    assertThat(lab.folder().resolve("other").toFile().list())
        .noneMatch(name -> name.endsWith(".part"));
  }

  @Test
  void takeAndRun_quorumIsLost_isStaleAndCanBeRestoredOnTheSurvivor() throws IOException {
    lab.stop(1, 2);
    String name = recover.take("marked as possibly stale");
    recover.expect(1, "backup verify site.yaml", "BACKUP_STALE");
    lab.on("rm -rf /var/lib/etcd/member", 1, 2);

    String done =
        recover.expect(
            0,
            "run site.yaml --survivor master-0 --age-key key.txt --snapshot " + name,
            "The backup is possibly stale");
    BackupSite.typed(lab, "rm backups/" + name);
    recover.expect(
        4, "rollback " + BackupCommands.find(done, "Run ([0-9a-f-]+)\\. "), "ROLLBACK_WOULD_LOSE");

    assertThat(state("master-2")).isEqualTo(VALUE);
    assertThat(
            BackupSite.typed(
                lab,
                "age -d -i key.txt state/cluster-recovery/snapshots/*-before.db.zst.age | zstd -d | grep -ac 'only etcd may hold'"))
        .isNotEqualTo("0");
  }

  @Test
  void run_allMastersAreLost_isRefusedUntilTheyAreOffAndTheHostIsReady() {
    String name = recover.take();
    String run =
        "run site.yaml --age-key key.txt --lost master-0,master-1,master-2 --snapshot "
            + name
            + lab.lab().hosts().stream()
                .map(host -> " --new " + host.name() + "=" + host.address())
                .sorted()
                .collect(Collectors.joining());
    recover.expect(4, run, "master-0 is not empty");
    lab.stop(0);
    lab.on(
        "systemctl disable etcd; rm -rf /etc/etcd /etc/systemd/system/etcd.service* /var/lib/etcd /var/lib/cluster-recovery; mv /usr/local/bin/etcd /root; systemctl daemon-reload",
        0);

    recover.expect(4, run, "QUORUM_IS_THERE", "lacks the program /usr/local/bin/etcd");
    assertThat(lab.lab().host("master-0").run("test", "-e", "/etc/etcd").ok()).isFalse();
    lab.stop(1, 2);
    lab.on("rm -rf /var/lib/etcd/member; systemctl disable etcd", 1, 2);
    lab.on("mv /root/etcd /usr/local/bin", 0);
    String done =
        recover.expect(
            0,
            run,
            "Your installer must provide on master-0, and the SDK has looked for: the program /usr/local/bin/etcd");

    assertThat(state("master-1")).isEqualTo(VALUE);
    lab.on("systemctl is-enabled etcd", 0, 1, 2);
    recover.expect(
        4,
        "rollback " + BackupCommands.find(done, "Run ([0-9a-f-]+)\\. "),
        "was empty before the restore");
  }

  /**
   * A real systemd runs the example with a stand-in for the command. The real command then gets the
   * same arguments, and a real S3 server.
   */
  @Test
  @Tag("long")
  void timer_ofTheManual_takesVerifiesAndPrunes(@TempDir Path server) throws IOException {
    LabHost host = lab.lab().host("master-0");
    for (String unit : List.of("cluster-backup.service", "cluster-backup.timer")) {
      host.write(
          "/etc/systemd/system/" + unit,
          Files.readAllBytes(Checkout.file("docs/backup-timer/" + unit)),
          "0644");
    }
    List<String> commands =
        host.script(
                """
                set -e
                useradd cluster-backup; mkdir -p /opt/cluster-recovery/bin; install -d -o cluster-backup /etc/cluster-backup
                printf '#!/bin/sh\\necho "AWS_PROFILE=$AWS_PROFILE recover $*" >> calls\\n[ "$2" != take ]\\n' > /opt/cluster-recovery/bin/recover; chmod 755 /opt/cluster-recovery/bin/recover
                systemd-analyze verify /etc/systemd/system/cluster-backup.*
                systemctl start cluster-backup.timer; systemctl list-timers | grep -q ' 02:.*cluster-backup.service'
                systemctl start cluster-backup.service; cat /etc/cluster-backup/calls
                """)
            .orThrow()
            .lines()
            .toList();
    assertThat(commands).hasSize(5);

    try (SeaweedServer s3 = SeaweedServer.start(server)) {
      s3.createBucket("nightly");
      Files.writeString(
          lab.folder().resolve("s3.yaml"),
          Files.readString(lab.folder().resolve("site.yaml"))
              .replace("store: backups", "store: s3://nightly/lab\n  endpoint: " + s3.endpoint()));
      String environment =
          s3.environment().entrySet().stream()
              .map(each -> each.getKey() + "=" + each.getValue() + " ")
              .collect(Collectors.joining());
      Files.copy(lab.folder().resolve("key.txt"), lab.folder().resolve("verify-key.txt"));
      assertThat(
              commands.stream()
                  .map(command ->
                      command
                              .replace("site.yaml", "s3.yaml")
                              .replace("/var/lib/prometheus/node-exporter/", "")
                          + (command.contains("prune")
                              ? ""
                              : " --ssh-config " + lab.lab().sshConfig()))
                  .map(command -> lab.type(environment + command).status()))
          .as("the first pruning finds an empty store")
          .containsExactly(4, 0, 0, 0, 0);
      assertThat(commands)
          .map(command -> BackupCommands.find(command, "AWS_PROFILE=(\\S+)"))
          .allSatisfy(profile ->
              assertThat(Checkout.file("docs/permissions/" + profile + "-policy.json")).exists());
      assertThat(BackupSite.typed(lab, environment + "recover backup list s3.yaml"))
          .containsPattern("etcd-lab-.* signed");
    }
    assertThat(lab.folder().resolve("cluster-check.prom"))
        .content()
        .containsPattern("cluster_recovery_check_ready\\{site=\"s3.yaml\",file=\".+\"} 1");
    assertThat(lab.folder().resolve("cluster-backup.prom"))
        .content()
        .contains("cluster_recovery_backup_verified{cluster_uid=\"etcd-lab\",wanted=\"served\"} 1");
  }

  private static String state(String host) {
    return lab.etcdctl(host).run("get", "state", "--print-value-only").strip();
  }
}

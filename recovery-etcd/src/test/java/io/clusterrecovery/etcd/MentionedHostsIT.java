package io.clusterrecovery.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.Preflight;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.internal.shared.host.HostPrograms;
import io.clusterrecovery.ssh.SshHost;
import io.clusterrecovery.testkit.LabHost;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Restores on a host that differs from the lab's Debian in one respect each time. */
// Takes about 45 s: one host is restored three times.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("long")
class MentionedHostsIT {
  /** Root's path has only the programs that are named, so neither hostname nor ip. */
  private static final String ONLY =
      """
      mkdir -p /opt/listed
      for program in %s; do ln -s "$(PATH=/usr/bin:/usr/sbin; which $program)" /opt/listed/; done
      echo 'Defaults!ALL secure_path=/opt/listed' > /etc/sudoers.d/path
      """;

  /**
   * The lab's kernel has no SELinux, but stores labels. Like the real one, this restorecon gives
   * files below the SDK's folder the label of /var/lib.
   */
  private static final String LABELLED =
      """
      printf '#!/bin/sh\\nexec chcon -R system_u:object_r:var_lib_t:s0 "$2"\\n' > /usr/local/sbin/restorecon
      chmod 755 /usr/local/sbin/restorecon
      chcon -R %s /var/lib/etcd
      """;

  private static final String LABEL = "system_u:object_r:container_file_t:s0";
  private static final String LABELS =
      "cd /var/lib/etcd; stat -c %C member member/snap member/snap/db member/wal | sort -u";

  private SystemdSurvivor left;
  private LabHost survivor;

  @BeforeAll
  void loseTwoOfThree(@TempDir Path folder) throws Exception {
    left = SystemdSurvivor.ofThree(folder);
    survivor = left.host();
  }

  @BeforeEach
  void loseQuorumAgain() throws Exception {
    left.loseQuorumAgain();
  }

  @AfterEach
  void repair() {
    survivor
        .script(
            """
            rm -rf /opt/listed /etc/sudoers.d/path /usr/local/sbin/restorecon
            sed -i /QUOTA/d /etc/etcd/etcd.env
            chmod 755 /usr/local/bin/etcd /usr/local/bin/etcdutl /usr/local/bin/etcdctl
            umount /var/lib/cluster-recovery 2> /dev/null
            true
            """)
        .orThrow();
  }

  @AfterAll
  void stop() {
    left.close();
  }

  @Test
  void restore_onlyTheListedPrograms_succeedsAndIsRefusedWithoutOne() throws Exception {
    String listed = String.join(" ", HostPrograms.ARGUMENTS);
    survivor.script(ONLY.formatted(listed) + "mv /opt/listed/base64 /opt/listed/.base64").orThrow();

    try (SshHost ssh = left.lab().ssh(survivor)) {
      QuorumRestorer restorer = left.restorer(ssh).build();
      assertThat(onlyRefusal(restorer).found()).endsWith("scripts need: base64.");
      assertThat(Preflight.of(ssh).build().check().problems())
          .containsExactly(onlyRefusal(restorer));
      assertThat(SnapshotRehearsal.on(ssh).fromSnapshot(left.snapshot()).build().plan().refusals())
          .containsExactly(onlyRefusal(restorer));
      survivor.script("mv /opt/listed/.base64 /opt/listed/base64").orThrow();

      restorer.restore();
    }

    assertThat(left.lab().etcdctl(List.of(survivor), "get", "/before")).contains("/before");
  }

  @Test
  void restore_labelledData_givesTheRestoredDataThatLabel() {
    survivor.script(LABELLED.formatted(LABEL)).orThrow();

    left.restorer(left.ssh()).build().restore();

    assertThat(survivor.script(LABELS).orThrow()).isEqualTo(LABEL);
  }

  @Test
  void restore_fromOwnData_keepsTheLabel() {
    survivor.script(LABELLED.formatted(LABEL)).orThrow();

    left.ownDataRestorer(left.ssh()).build().restore();

    assertThat(survivor.script(LABELS).orThrow()).isEqualTo(LABEL);
  }

  @Test
  void plan_broughtToolAndFolderWithNoexec_isRefusedUntilTheAdviceIsFollowed() {
    survivor
        .script(
            "f=/var/lib/cluster-recovery; mkdir -p $f && mount --bind $f $f && mount -o remount,bind,noexec $f")
        .orThrow();
    QuorumRestorer bringing =
        left.restorer(
                left.ssh(), SystemdEtcd.unit("etcd").tools(left.lab().lab.bin().resolve("etcdutl")))
            .build();

    Refusal refusal = onlyRefusal(bringing);

    assertThat(refusal.found()).contains("/var/lib/cluster-recovery is mounted with noexec");
    assertThat(left.restorer(left.ssh()).build().plan().refusals())
        .as("the host's own tool")
        .isEmpty();
    survivor.script(refusal.next().split("'", -1)[1]).orThrow();
    assertThat(bringing.plan().refusals()).isEmpty();
  }

  @Test
  void plan_restoreToolsThatCannotRun_namesThem() {
    survivor.script("chmod 644 /usr/local/bin/etcdutl /usr/local/bin/etcdctl").orThrow();

    assertThat(onlyRefusal(left.restorer(left.ssh()).build()).found())
        .contains("/usr/local/bin/etcdutl cannot run", "Permission denied");
  }

  @Test
  void plan_etcdThatCouldNotStartAgain_isRefused() {
    survivor.script("chmod 644 /usr/local/bin/etcd").orThrow();

    assertThat(onlyRefusal(left.restorer(left.ssh()).build()).found())
        .contains("/usr/local/bin/etcd of the unit etcd cannot run");
    assertThat(onlyRefusal(left.ownDataRestorer(left.ssh()).build()).found())
        .contains("cannot run");
    survivor.script("chmod 755 /usr/local/bin/etcd").orThrow();
    assertThat(left.restorer(left.ssh()).build().plan().refusals()).isEmpty();
  }

  private static Refusal onlyRefusal(QuorumRestorer restorer) {
    List<Refusal> refusals = restorer.plan().refusals();
    assertThat(refusals)
        .extracting(Refusal::code)
        .as("%s", refusals)
        .containsExactly(Code.TOOL_MISSING);
    return refusals.get(0);
  }
}

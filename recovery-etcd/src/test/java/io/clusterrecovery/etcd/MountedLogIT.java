package io.clusterrecovery.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.testkit.LabHost;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * etcd's log on a disk of its own, which a folder stands for: mounted by {@code /etc/fstab}, or led
 * to by a link. A real boot tells what becomes of it after a restore. etcd is stopped meanwhile, so
 * that its data can be read at once, however busy the machine is.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MountedLogIT {
  private static final String WAL = "/var/lib/etcd/member/wal";

  private static final String CLEAN =
      """
      systemctl stop etcd
      umount %s
      umount /var/lib/etcd /datadisk
      rm -rf /waldisk /datadisk
      [ ! -e /etc/fstab ] || sed -i /waldisk/d /etc/fstab
      systemctl daemon-reload
      """
          .formatted(WAL);

  private static final String TO_THE_DISK =
      """
      set -e
      systemctl stop etcd
      mkdir -m 700 /waldisk
      cp -a %1$s/. /waldisk/
      """
          .formatted(WAL);

  private static final String MOUNT =
      TO_THE_DISK
          + """
          echo '/waldisk %1$s/ none bind 0 0' >> /etc/fstab
          systemctl daemon-reload
          mount %1$s
          """
              .formatted(WAL);

  private static final String LINK =
      TO_THE_DISK
          + """
          rm -r %1$s
          ln -s /waldisk %1$s
          """
              .formatted(WAL);

  private static final String HAS_THE_OLD_LOG =
      "timeout 30 sh -c 'until ls -l /proc/$(pgrep -x etcd)/fd | grep /waldisk/; do sleep 0.2; done'";

  private static final Pattern ADVICE =
      Pattern.compile("Run: (.+?)\\. Then put a # before line (\\d+)");

  private SystemdSurvivor left;
  private LabHost survivor;

  @BeforeAll
  void loseTwoOfThree(@TempDir Path folder) throws Exception {
    left = SystemdSurvivor.ofThree(folder);
    survivor = left.host();
  }

  @BeforeEach
  void loseQuorumAgain() throws Exception {
    survivor.script(CLEAN).orThrow();
    left.loseQuorumAgain();
  }

  @AfterAll
  void stop() {
    left.close();
  }

  @Test
  void restore_logThatFstabMounts_isRefusedUntilTheAdviceWasFollowed() throws Exception {
    survivor.script(MOUNT).orThrow();

    List<Refusal> refusals = restorer().plan().refusals();

    assertThat(refusals).extracting(Refusal::code).containsExactly(Code.ETCD_CONFIG_UNSUPPORTED);
    assertThat(refusals.get(0).found()).contains(WAL + " is a mount point (line ");
    follow(refusals.get(0).next());
    assertThat(restorer().plan().refusals()).isEmpty();
    assertServesAfterARestoreAndABoot();
  }

  @Test
  @Tag("long")
  void restore_logThatALinkLeadsTo_holdsAfterABoot() throws Exception {
    survivor.script(LINK).orThrow();

    assertServesAfterARestoreAndABoot();
  }

  @Test
  @Tag("long")
  void rollback_logThatALinkLeadsTo_findsTheOldLogThere() throws Exception {
    survivor.script(LINK).orThrow();
    RestoreResult restored = restorer().restore();

    restorer().rollback(restored);

    left.assertOldDataServes();
    assertThat(survivor.script("readlink " + WAL).orThrow()).isEqualTo("/waldisk");
    assertThat(survivor.script(HAS_THE_OLD_LOG).ok()).isTrue();
  }

  /** A rename does not lead out of such a directory, and a copy that breaks off is half of it. */
  @ParameterizedTest
  @Tag("long")
  @ValueSource(
      strings = {
        "mkdir /datadisk /var/lib/etcd && mount --bind /datadisk /var/lib/etcd",
        "mkdir /datadisk && mount -t tmpfs -o size=700m none /datadisk"
            + " && ln -s /datadisk /var/lib/etcd"
      })
  void restore_allDataOnADiskOfItsOwn_keepsTheOldDataThereForARollback(String disk) {
    String moved =
        "systemctl stop etcd && mv /var/lib/etcd /root/etcd && %s && chown --reference=/root/etcd /datadisk && chmod 700 /datadisk";
    survivor.script(moved.formatted(disk) + " && mv /root/etcd/member /datadisk/").orThrow();
    survivor.script("rm -r /root/etcd").orThrow();

    RestoreResult restored = restorer().restore();

    assertThat(survivor.script("ls /datadisk/recovery-*/etcd-data-1/member/old-data").ok())
        .isTrue();
    restorer().rollback(restored);
    left.assertOldDataServes();
  }

  private void follow(String advice) {
    Matcher matcher = ADVICE.matcher(advice);
    assertThat(matcher.find()).as(advice).isTrue();
    survivor.script(matcher.group(1)).orThrow();
    survivor
        .script(
            "sed -i '%ss/^/#/' /etc/fstab && systemctl daemon-reload".formatted(matcher.group(2)))
        .orThrow();
  }

  private void assertServesAfterARestoreAndABoot() throws Exception {
    restorer().restore();
    left.lab().etcdctl(List.of(survivor), "put", "/after/the/restore", "yes");

    survivor.powerOff();
    survivor.boot();
    survivor.run("systemctl", "start", "etcd").orThrow();

    assertThat(
            left.lab()
                .etcdctl(List.of(survivor), "get", "--print-value-only", "/after/the/restore"))
        .isEqualTo("yes");
  }

  private QuorumRestorer restorer() {
    return left.restorer(left.ssh()).build();
  }
}

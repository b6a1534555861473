package io.clusterrecovery.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.clusterrecovery.Code;
import io.clusterrecovery.Outcome;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.StepFailedException;
import io.clusterrecovery.etcd.CrashingHost.When;
import io.clusterrecovery.testkit.LabHost;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A survivor with etcd under systemd becomes a cluster of one that keeps its own data, whatever
 * happens meanwhile. As the old data comes back each time, one host serves for all.
 */
// Takes about 45 s: one host is restored once for each thing that happens meanwhile.

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SystemdOwnDataIT {
  private static final String MARK = "/root/mark";

  /** A copy has all that the old data has, but is another folder. */
  private static final String PLACE = "stat -c %i /var/lib/etcd/member";

  private SystemdSurvivor left;
  private LabHost survivor;
  private Path folder = Path.of("unset");
  private String oldData = "unset";

  @BeforeAll
  void loseTwoOfThree(@TempDir Path temporary) throws Exception {
    folder = temporary;
    left = SystemdSurvivor.ofThree(temporary);
    survivor = left.host();
  }

  @BeforeEach
  void loseQuorumAgain() throws Exception {
    left.loseQuorumAgain();
    oldData = survivor.script("touch " + MARK + " && " + PLACE).orThrow();
  }

  @AfterAll
  void stop() {
    left.close();
  }

  @Test
  void restore_fromOwnData_keepsItAndLeavesNoFlagAndCanBeTakenBack() throws Exception {
    QuorumRestorer restorer = left.ownDataRestorer(left.ssh()).build();
    Plan plan = restorer.plan();

    RestoreResult restored = restorer.restore();

    assertThat(plan.changes())
        .extracting(change -> change.id().replaceAll("@.*", ""))
        .containsExactly(
            "restore/stop",
            "restore/replay",
            "restore/restore-aside",
            "restore/move-aside",
            "restore/move-in",
            "restore/start");
    assertThat(restored.changed()).isEqualTo(plan.changes());
    assertIsAlone();
    assertThat(left.ownDataRestorer(left.ssh()).build().restore().changed()).isEmpty();
    restorer.rollback(restored);
    assertOldDataServes();
  }

  /** Something starts the host's etcd, which must not change what is being copied. */
  @Tag("long")
  @Test
  void restore_somethingStartsEtcdMeanwhile_isNotDisturbed() throws Exception {
    CrashingHost starting =
        new CrashingHost(
            left.ssh(),
            "oflag=seek_bytes",
            When.BEFORE,
            () -> survivor.script("systemctl start etcd; ! systemctl is-active etcd").orThrow());

    left.ownDataRestorer(starting).build().restore();

    assertIsAlone();
  }

  /** The advice is to roll back, and to take a snapshot instead. */
  @Tag("long")
  @Test
  void restore_dataThatEtcdCannotRead_failsBeforeItIsReplacedAndLetsASnapshotTakeItsPlace()
      throws Exception {
    CrashingHost damaging =
        new CrashingHost(
            left.ssh(),
            "oflag=seek_bytes",
            When.AFTER,
            () ->
                survivor
                    .script(
                        "for f in /var/lib/cluster-recovery/2*/etcd-restored*/member/wal/*.wal;"
                            + " do echo damaged > $f; done")
                    .orThrow());

    assertThatThrownBy(() -> left.ownDataRestorer(damaging).build().restore())
        .isInstanceOf(StepFailedException.class)
        .hasMessageContaining("The old data is in place, unchanged")
        .hasMessageContaining("restore from a snapshot");

    left.ownDataRestorer(left.ssh()).build().rollback();
    assertOldDataServes();
    left.restorer(left.ssh()).build().restore();
    assertIsAlone();
  }

  /** A copy's log has just been written. */
  @Test
  void resume_restoreThatCrashedInTheMiddle_endsWithItsContentAndWithoutTheFlag() throws Exception {
    assertCrashedRestoreGoesOn("oflag=seek_bytes", When.AFTER);
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({
    "ConditionPathExists, AFTER",
    "systemctl kill --signal=SIGKILL, AFTER",
    "start 20, AFTER",
    "systemctl reset-failed, BEFORE",
    "chown -R --reference, BEFORE",
    "chown -R --reference, AFTER",
    "moved aside by a restore, BEFORE",
    "there was no etcd data, BEFORE",
    "there was no etcd data, AFTER",
    "'systemctl start --no-block \"$2\"', AFTER"
  })
  void resume_restoreThatCrashedElsewhere_endsWithItsContentAndWithoutTheFlag(
      String words, When when) throws Exception {
    assertCrashedRestoreGoesOn(words, when);
  }

  @Tag("long")
  @Test
  void resume_afterAReboot_findsEtcdFencedAndCopiesAnew() throws Exception {
    Path journal = crash("chown -R --reference", When.AFTER);
    survivor.powerOff();
    survivor.boot();
    survivor.script("systemctl start etcd; ! systemctl is-active etcd").orThrow();

    resume(journal);

    assertIsAlone();
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({
    "ConditionPathExists, AFTER",
    "systemctl kill --signal=SIGKILL, AFTER",
    "start 20, AFTER",
    "chown -R --reference, BEFORE",
    "moved aside by a restore, AFTER",
    "there was no etcd data, AFTER",
    "'systemctl start --no-block \"$2\"', AFTER"
  })
  void rollback_ofARestoreThatCrashed_putsTheOldDataBack(String words, When when) {
    CrashingHost crashing = new CrashingHost(left.ssh(), words, when);
    assertThatThrownBy(() -> left.ownDataRestorer(crashing).build().restore())
        .isInstanceOf(CrashingHost.Crash.class);

    left.ownDataRestorer(left.ssh()).build().rollback();

    assertOldDataServes();
    assertNothingIsLeft();
    assertThat(
            survivor
                .script(
                    "ls -d /var/lib/cluster-recovery/*/etcd-restored /var/lib/cluster-recovery/*/*-replay 2>&1 | grep -v 'No such file'; true")
                .orThrow())
        .isEmpty();
  }

  @Tag("long")
  @Test
  void rollback_neverVerifiedAndAClientWrote_isRefused() throws Exception {
    crash("systemctl start --no-block \"$2\"", When.AFTER);
    left.lab()
        .etcdctl(
            List.of(survivor), "--command-timeout=60s", "--dial-timeout=60s", "put", "/x", "v");

    RefusedException refused =
        catchThrowableOfType(
            RefusedException.class, () -> left.ownDataRestorer(left.ssh()).build().rollback());

    assertThat(refused.code()).isEqualTo(Code.ROLLBACK_WOULD_LOSE);
    assertThat(refused.getMessage()).contains("/x").doesNotContain("/before");
  }

  /** The log is on another disk; the copy must not lead there. */
  @Tag("long")
  @Test
  void restore_logThatALinkLeadsTo_leavesTheOldLogAlone() throws Exception {
    String moved =
        """
        systemctl stop etcd && cp -a /var/lib/etcd/member/wal /root/waldisk \
          && rm -r /var/lib/etcd/member/wal && ln -s /root/waldisk /var/lib/etcd/member/wal \
          && cksum /root/waldisk/*
        """;
    String before = survivor.script(moved).orThrow();

    left.ownDataRestorer(left.ssh()).build().restore();

    assertIsAlone();
    assertThat(survivor.script("cksum /root/waldisk/* && rm -r /root/waldisk").orThrow())
        .isEqualTo(before);
  }

  private void assertCrashedRestoreGoesOn(String words, When when) throws Exception {
    resume(crash(words, when));

    assertIsAlone();
  }

  private void assertOldDataServes() {
    left.assertOldDataServes();
    assertThat(survivor.script(PLACE).orThrow()).isEqualTo(oldData);
  }

  private Path crash(String words, When when) throws Exception {
    Path journal = Files.createTempDirectory(folder, "run").resolve("journal");
    CrashingHost crashing = new CrashingHost(left.ssh(), words, when);
    assertThatThrownBy(() -> book(crashing, journal).run()).isInstanceOf(CrashingHost.Crash.class);
    return journal;
  }

  private void resume(Path journal) {
    assertThat(book(left.ssh(), journal).resume().orThrow().outcome()).isEqualTo(Outcome.DONE);
  }

  private Runbook book(RemoteHost on, Path journal) {
    Runbook.Builder book = Runbook.named("restore").journal(journal);
    book.step("restore quorum", left.ownDataRestorer(on).build());
    return book.build();
  }

  private void assertIsAlone() throws Exception {
    List<LabHost> alone = List.of(survivor);
    assertThat(left.lab().etcdctl(alone, "get", "--print-value-only", "/before")).isEqualTo("v");
    assertThat(left.lab().etcdctl(alone, "member", "list"))
        .hasLineCount(1)
        .contains(", started, a, https://etcd-0.lab.test:2380, https://");
    assertThat(survivor.script("cat /var/lib/cluster-recovery/2*/etcd-data-1/member/old-data").ok())
        .isTrue();
    assertNothingIsLeft();
  }

  private void assertNothingIsLeft() {
    assertThat(EtcdLab.newFiles(survivor, MARK)).isEmpty();
    assertThat(survivor.script("pgrep -f -- 'unix://clien[t]'; true").orThrow()).isEmpty();
    assertThat(survivor.script("systemctl show etcd --property=NeedDaemonReload").orThrow())
        .endsWith("=no");
  }
}

package io.clusterrecovery.drill.outages;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.testkit.internal.release.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Remedies that are refused or killed, on three hosts with etcd. Each test must end with all three
 * healthy.
 */
// Takes about 700 s: rewinds and restores are killed, refused and resumed.
@Tag("long")
class RemediesIT {
  private static final String SNAPSHOT = " --snapshot " + OutageLab.SNAPSHOT;
  private static final String DROP_IN = "/etc/systemd/system/etcd.service.d";

  /** A stop of etcd does not end while /run/pause exists. */
  private static final String PAUSE =
      """
      mkdir -p %1$s; touch /run/pause; rm -f /run/paused
      cat > %1$s/pause.conf <<END
      [Service]
      ExecStopPost=/bin/sh -c 'touch /run/paused; while [ -e /run/pause ]; do sleep 0.1; done'
      END
      systemctl daemon-reload
      """
          .formatted(DROP_IN);

  /** etcd saves its database once an hour, so that a kill is sure to come before that. */
  private static final String LATE_DATABASE =
      """
      mkdir -p %1$s
      printf '[Service]\\nRestart=no\\nEnvironment=ETCD_BACKEND_BATCH_INTERVAL=1h\\n' > %1$s/late.conf
      systemctl daemon-reload
      """
          .formatted(DROP_IN);

  private static OutageLab lab;

  @BeforeAll
  static void boot(@TempDir Path reports) throws IOException {
    System.setProperty("launch.root", Checkout.file("").toString());
    lab = new OutageLab(Outages.ETCD, reports, System.out);
  }

  @AfterAll
  static void close() {
    lab.close();
  }

  @BeforeEach
  void saveAndWrite() throws IOException {
    Path snapshot = lab.folder().resolve(OutageLab.SNAPSHOT);
    Files.deleteIfExists(snapshot);
    lab.await("a write", () -> etcdctl("put", "state", "early"));
    etcdctl("snapshot", "save", snapshot.toString());
    etcdctl("put", "state", "late");
    // etcd writes to its database a moment after it has acknowledged a write.
    String last = UUID.randomUUID().toString();
    etcdctl("put", "last", last);
    lab.awaitOn("grep -qa %s /var/lib/etcd/member/snap/db".formatted(last), 0, 1, 2);
  }

  @AfterEach
  void requireHealth() {
    lab.await("a healthy cluster", () -> lab.recover("diagnose master-0"));
    assertThat(etcdctl("member", "list").lines()).hasSize(3);
  }

  @Test
  void rewind_killedWithAllMembersFenced_isRolledBack() {
    String run = killedRewind(0);
    assertThat(typed("diagnose master-0").screen()).contains("fenced", "recover resume " + run);

    lab.recover("rollback " + run);

    lab.await("quorum", () -> etcdctl("get", "state"));
    assertThat(state()).isEqualTo("late");
  }

  @Test
  void rewind_killedWithAllMembersFenced_isResumed() {
    lab.recover("resume " + killedRewind(0));

    assertThat(state()).isEqualTo("early");
  }

  @Test
  void rewind_firstMemberIsStopped_isResumedOnAnotherAndCanBeUndone() {
    lab.stop(0);
    lab.await("a write", () -> lab.etcdctl("master-1").run("put", "state", "latest"));

    OutageLab.Typed resumed = typed("resume " + killedRewind(1));

    OutageLab.require(resumed);
    assertThat(state()).isEqualTo("early");
    assertThat(resumed.tasks()).hasSize(1);
    lab.recover(
        "rewind master-0 --snapshot "
            + BackupCommands.find(resumed.screen(), "(/\\S+-before\\.db)"));
    assertThat(state()).isEqualTo("latest");
  }

  @Test
  void rewindAndRemove_hostIsOff_areRefusedUntilItIsOn() {
    lab.lab().host("master-2").powerOff();

    assertRefused("rewind master-0" + SNAPSHOT, "HOST_UNREACHABLE");
    assertRefused("remove master-0 master-1", "MEMBERSHIP_UNHEALTHY");

    lab.lab().host("master-2").boot();
    lab.await("a plan", () -> lab.recover("remove master-0 master-1 --plan"));
    lab.recover("rewind master-0 --plan" + SNAPSHOT);
    assertThat(state()).isEqualTo("late");
  }

  @Test
  void run_majorityHasSoundData_isRefusedAndAStartHelps() {
    lab.stop(0, 1, 2);

    assertRefused("run master-0 --survivor master-0" + SNAPSHOT, "without known damage");

    lab.start(0, 1, 2);
    lab.await("quorum", () -> etcdctl("get", "state"));
    assertThat(state()).isEqualTo("late");
  }

  @Test
  void run_survivorIsDamagedAndAPeerIsSound_isRefusedAndThePeerHelps() {
    lab.stop(0, 1, 2);
    lab.on(Outages.BAD_DATABASE, 0, 2);

    assertRefused(
        "run master-0 --survivor master-0 --database-copy", "DATA_DAMAGED", "Restore on master-1");

    lab.recover("run master-1 --survivor master-1 --own-data");
    assertThat(state()).isEqualTo("late");
  }

  @Test
  void diagnose_soundSurvivor_advisesOwnDataThatRaisesTheRevisions() {
    lab.stop(0, 1, 2);
    lab.on(Outages.BAD_DATABASE, 1, 2);
    assertThat(advice()).contains("This keeps all that master-0 has.", "--own-data");

    OutageLab.Typed run = typed("run master-0 --survivor master-0 --own-data");

    OutageLab.require(run);
    assertThat(run.tasks()).isEmpty();
    assertThat(state()).isEqualTo("late");
    assertThat(etcdctl("get", "state", "-w", "fields")).containsPattern("\"Revision\" : \\d{10}");

    etcdctl("put", "state", "a mistake");
    String id = BackupCommands.find(run.screen(), "Run ([0-9a-f-]+)\\.");
    lab.recover(
        "rewind master-0 --snapshot \"$XDG_STATE_HOME\"/cluster-recovery/snapshots/%s-after.db"
            .formatted(id));
    assertThat(state()).isEqualTo("late");
  }

  @Test
  void diagnose_survivorKilledBeforeItsDatabaseWasWritten_advisesOwnDataAndLosesNothing() {
    lab.whileStopped(LATE_DATABASE, 0);
    lab.await("a write", () -> etcdctl("put", "state", "only in the log"));

    lab.on("systemctl kill -s KILL etcd; systemctl stop etcd", 0);
    lab.on("! grep -qa 'only in the log' /var/lib/etcd/member/snap/db", 0);
    lab.on("rm %s/late.conf; systemctl daemon-reload".formatted(DROP_IN), 0);
    lab.stop(1, 2);
    lab.on(Outages.BAD_DATABASE, 1, 2);

    assertThat(advice()).contains("--own-data").doesNotContain("--database-copy");
    assertThat(words("plan master-0 --survivor master-0 --database-copy"))
        .contains(
            "1 write in the log of master-0 that its database lacks", "use --own-data instead");
    lab.recover("run master-0 --survivor master-0 --own-data");
    assertThat(state()).isEqualTo("only in the log");
  }

  private static String advice() {
    return words("diagnose master-0");
  }

  private static String words(String arguments) {
    return typed(arguments).screen().replaceAll("\\s+", " ");
  }

  /** {@return the run} The survivor is fenced last, and its etcd's stop waits for the kill. */
  private static String killedRewind(int survivor) {
    lab.on(PAUSE, survivor);
    String screen =
        lab.type(
                """
                recover rewind master-0%s --ssh-config %s > killed &
                until ssh -F %2$s master-%3$s test -e /run/paused; do kill -0 $! || exit; done
                kill -KILL $!; cat killed
                """
                    .formatted(SNAPSHOT, lab.lab().sshConfig(), survivor))
            .screen();
    lab.on(
        "rm /run/pause %s/pause.conf; systemctl stop etcd; systemctl daemon-reload"
            .formatted(DROP_IN),
        survivor);
    return Pattern.compile("Run ([0-9a-f-]+)\\.")
        .matcher(screen)
        .results()
        .findFirst()
        .orElseThrow()
        .group(1);
  }

  private static void assertRefused(String arguments, String... words) {
    OutageLab.Typed refused = typed(arguments);

    assertThat(refused.status()).isEqualTo(4);
    assertThat(refused.screen().replaceAll("\\s+", " ")).contains(words);
  }

  private static OutageLab.Typed typed(String arguments) {
    return lab.type("recover " + arguments + " --ssh-config " + lab.lab().sshConfig());
  }

  private static String state() {
    return etcdctl("get", "state", "--print-value-only").strip();
  }

  private static String etcdctl(String... arguments) {
    return lab.etcdctl("master-0").run(arguments);
  }
}

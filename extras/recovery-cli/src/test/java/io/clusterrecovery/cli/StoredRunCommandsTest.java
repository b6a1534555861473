package io.clusterrecovery.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.Report;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunHistory;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.cli.Recording.Part;
import io.clusterrecovery.cli.StoredRun.Asked;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** The commands for a run that has begun, as far as they need no host. */
class StoredRunCommandsTest {
  private static final String WIPE = "Wipe the old data of b.";
  private static final String RESTART = "Restart the API servers.";
  private static final String SECTION = "What remains to do:\n  - ";

  @TempDir Path folder;
  private final StringWriter screen = new StringWriter();

  /** Makes one change, and then does what it is told. */
  private record Step(String operation, Change change, String task, Runnable after)
      implements RecoveryStep<Boolean> {
    Step(String operation, String task, Runnable after) {
      this(operation, Change.of("data", operation, "a", "old", "new"), task, after);
    }

    @Override
    public Prepared<Boolean> prepare(RunContext run) {

      return new Prepared<>(
          Plan.of(operation, "a").change(change).remains(task).build(),
          acting -> {
            acting.change(change, () -> {});
            after.run();
            return true;
          });
    }
  }

  @Test
  void rollback_withoutJournal_deniesChangesOnlyIfTheRunHasNotBegun() throws Exception {
    StoredRun run = stored("10.0.0.4");
    assertThat(recover("rollback", run.toString(), "--dns")).isEqualTo(2);
    assertThat(screen.toString()).containsIgnoringWhitespaces("has not begun");
    assertThat(new StoredRunReport(run).headline()).isEqualTo("not begun");

    run.keep(Part.RECOVERY, recovery(run, () -> {}).run());
    Files.delete(run.journal());

    assertThat(recover("rollback", run.toString(), "--dns")).isEqualTo(2);
    assertThat(screen.toString().replaceAll("\\s+", " "))
        .contains("has no journal", "into the run's folder")
        .doesNotContain("changed nothing");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void waysOn_runHasHeldTheControllers_offersTheReleaseUntilThatIsDone(boolean released)
      throws Exception {
    StoredRun run = stored("10.0.0.4");
    Runbook.Builder book = Runbook.named("recover").journal(run.journal());
    book.step(
        "restore quorum",
        new Step(
            "hold", Change.of("hold/controllers@a", "hold", "a", "run", "wait"), WIPE, () -> {}));
    book.step(
        "release the controllers",
        new Step("release", WIPE, released ? () -> {} : StoredRunCommandsTest::fail));
    book.step("grow etcd", new Step("grow", WIPE, StoredRunCommandsTest::fail));
    book.build().run();

    assertThat(
            new WaysOn(run, Part.RECOVERY)
                .text()
                .contains(run.name() + " --abandon --release-controllers"))
        .isEqualTo(!released);
  }

  @Test
  void resume_interruptedBeforeItsJournal_saysToRepeatTheCommand() throws Exception {
    assertThat(recover("resume", stored("10.0.0.4").toString())).isEqualTo(4);

    assertThat(screen.toString().replaceAll("\\s+", " "))
        .contains("has not begun, and has changed nothing.", "Repeat the command");
  }

  /** The rollback leaves no mark in the run's journal here, as in the release before. */
  @Test
  void runThatWasRolledBack_showsAsSuch_andIsNotResumed() throws Exception {
    StoredRun run = stored("10.0.0.4");
    assertThatThrownBy(recovery(run, StoredRunCommandsTest::die)::run).hasMessage("killed");
    Runbook.Builder rollback = Runbook.named("roll back").journal(run.undoing());
    rollback.step("roll back", new Step("put back", RESTART, () -> {}));
    run.keep(Part.ROLLBACK, rollback.build().run());

    assertThat(new StoredRunReport(run).headline()).isEqualTo("rolled back");
    assertThat(recover("report", run.toString())).isZero();
    assertThat(screen.toString().strip())
        .startsWith("Run " + run.name() + " was rolled back.")
        .doesNotContain(WIPE, "recover resume")
        .endsWith(SECTION + RESTART);

    assertThat(recover("report", run.toString(), "--json")).isZero();
    JsonNode json = new ObjectMapper().readTree(screen.toString());
    assertThat(json.at("/rollback/outcome").asText()).isEqualTo("DONE");
    assertThat(json.at("/remaining/0").asText()).isEqualTo(RESTART);

    assertThat(recover("resume", run.toString())).isEqualTo(4);
    assertThat(screen.toString()).contains(Code.RUN_ENDED.name(), "'recover run'");
  }

  @Test
  void report_laterAttemptWasKilled_showsNoEarlierReport_butTheTasks() throws Exception {
    StoredRun run = stored("10.0.0.4");
    run.keep(Part.RECOVERY, recovery(run, StoredRunCommandsTest::fail).run());
    assertThat(recover("report", run.toString())).isZero();
    assertThat(screen.toString())
        .containsSubsequence("FAILED", "As a page", SECTION + WIPE, "To continue: recover resume");

    assertThatThrownBy(recovery(run, StoredRunCommandsTest::die)::resume).hasMessage("killed");

    assertThat(new StoredRunReport(run).headline()).isEqualTo("not ended");
    assertThat(recover("report", run.toString())).isEqualTo(2);
    assertThat(screen.toString().strip()).contains("has not ended").endsWith(SECTION + WIPE);
  }

  @Test
  void resume_survivorDoesNotAnswer_statusAndScreenCoverTheEarlierAttempt() throws Exception {
    StoredRun run = stored("10.0.0.4");
    recovery(run, StoredRunCommandsTest::fail).run();

    assertThat(recover("resume", run.toString())).isEqualTo(5);
    assertThat(screen.toString().strip()).contains("HOST_").endsWith(SECTION + WIPE);
  }

  @Test
  void report_runWasKilled_canStillBeBundled() throws Exception {
    StoredRun run = stored("10.0.0.4");
    run.keep(Part.RECOVERY, recovery(run, StoredRunCommandsTest::fail).run());
    assertThat(recover("report", run.toString(), "--json")).isZero();
    assertThat(new ObjectMapper().readTree(screen.toString()).path("continueWith").asText())
        .isEqualTo("recover resume " + run.name());
    assertThatThrownBy(recovery(run, StoredRunCommandsTest::die)::resume).hasMessage("killed");

    assertThat(recover("report", run.toString(), "--bundle=help.zip")).isZero();

    try (ZipFile zip = new ZipFile(folder.resolve("help.zip").toFile())) {
      assertThat(zip.stream().map(ZipEntry::getName)).contains("report.html", "journal.txt");
      assertThat(zip.getInputStream(zip.getEntry("journal.txt")))
          .asString(UTF_8)
          .contains("RESUMED");
    }
    assertThat(recover("report", run.toString(), "--bundle=help.zip")).isEqualTo(2);
  }

  @Test
  void resume_finishedRunWithAPlan_isRefused() throws Exception {
    StoredRun run = stored("10.0.0.4");
    recovery(run, () -> {}).run();

    assertThat(recover("resume", run.toString(), "--accept=f00")).isEqualTo(4);
    assertThat(screen.toString()).contains(Code.RUN_ENDED.name(), "has finished");
  }

  @Test
  void runWithAWrongAddress_canBeCorrectedOrRolledBack() throws Exception {
    StoredRun run = stored("10.0.0.313");
    assertThatThrownBy(recovery(run, StoredRunCommandsTest::die)::run).hasMessage("killed");

    assertThat(recover("resume", run.toString())).isEqualTo(2);
    assertThat(screen.toString()).contains("'10.0.0.313'", "--new");
    recover("rollback", run.toString());
    assertThat(screen.toString()).contains("HOST_");
    recover("resume", run.toString(), "--new=d=10.0.0.4");
    assertThat(screen.toString()).contains("HOST_");

    run.correctNewMasters(List.of("d=10.0.0.4"));
    recover("resume", run.toString());
    assertThat(screen.toString()).contains("HOST_");
  }

  @Test
  void resume_namesTheClusterToKeep_givesThatToTheRemedy() throws Exception {
    StoredRun run = stored("10.0.0.4");
    assertThatThrownBy(recovery(run, StoredRunCommandsTest::die)::run).hasMessage("killed");

    assertThat(recover("resume", run.toString(), "--keep-cluster-of=typed")).isEqualTo(2);
    assertThat(screen.toString()).contains("'typed'").doesNotContain("--new");
    assertThat(run.keptCluster()).isEmpty();

    run.keepClusterOf("stored");
    recover("resume", run.toString());
    assertThat(screen.toString()).contains("'stored'");
    recover("resume", run.toString(), "--keep-cluster-of=a");
    assertThat(screen.toString()).contains("HOST_");
  }

  @Test
  void rollbackOfDns_membersHaveJoinedByName_isRefused() throws Exception {
    StoredRun run = stored("10.0.0.4");
    Files.writeString(
        run.site(),
        "platform: systemd\nmasters: {a: {address: 127.0.0.1, peerUrl: 'https://etcd-0.test:2380'}}\n");
    Change add = Change.of("grow/add-learner/d", "add as learner", "d", "absent", "learner");
    Runbook.Builder book = Runbook.named("recover a").journal(run.journal());
    book.step("grow etcd", new Step("add", add, WIPE, () -> {}));
    book.build().run().orThrow();

    assertThat(recover("rollback", run.toString(), "--dns", "--plan")).isEqualTo(4);
    assertThat(screen.toString()).contains("ROLLBACK_WOULD_LOSE", "could lose quorum");
    assertThat(recover("rollback", run.toString(), "--targets", "--plan")).isEqualTo(4);
    assertThat(screen.toString()).contains("has changed no target");
  }

  @Test
  void diagnose_withoutAnyKey_advisesNoJavaCall_andCallsNoHostOn() throws Exception {
    Files.writeString(
        folder.resolve("ssh-config"),
        "Port 1\nIdentityAgent none\nIdentityFile %s/none\n".formatted(folder));
    Files.writeString(
        folder.resolve("site.yaml"),
        "platform: kubeadm\nmasters: {a: 127.0.0.1}\nssh: {config: ssh-config}\n");

    for (String json : List.of("--json=false", "--json=true")) {
      assertThat(recover("diagnose", "site.yaml", json)).isEqualTo(1);
      assertThat(screen.toString())
          .contains("IdentityFile")
          .doesNotContain("identity(", "the host is on");
    }
  }

  /** The site has a wrong address that the release before took, and no host that answers. */
  private StoredRun stored(String address) throws IOException {
    Files.writeString(folder.resolve("ssh-config"), "Host *\n  ProxyCommand false\n");
    Path site =
        Files.writeString(
            folder.resolve("site.yaml"),
            """
            platform: kubeadm
            masters: {a: 127.0.0.1, b: 127.0.0.311}
            ssh: {config: ssh-config}
            """);
    List<String> arguments =
        List.of("run", "site.yaml", "--lost=b", "--own-data", "--new=d=" + address);
    StoredRun run = StoredRun.startingAt(folder.resolve("runs"), Instant.EPOCH);
    run.create(new Asked(arguments, folder, site), Files.readString(site));
    return run;
  }

  @Test
  void report_runHasStopped_saysWhatItWasBothWaysOnAndItsNameElsewhere() throws Exception {
    StoredRun run = stored("10.0.0.4");
    run.keep(Recording.Part.RECOVERY, recovery(run, StoredRunCommandsTest::fail).run());

    assertThat(recover("report", run.toString())).isZero();

    assertThat(screen.toString())
        .containsSubsequence(
            "recover resume " + run.name(),
            "recover rollback " + run.name() + " --abandon",
            "The run was: recover run site.yaml --lost=b")
        .contains(
            "On another machine, this run has the name "
                + RunHistory.read(run.journal()).run().orElseThrow(),
            "ended this run from another machine");
  }

  @Test
  void resume_abandonedBeforeItsRestore_isRefusedAndLeavesNoTask() throws Exception {
    StoredRun run = stored("10.0.0.4");
    run.keep(Recording.Part.RECOVERY, recovery(run, StoredRunCommandsTest::fail).run());
    run.markAbandoned(true);

    assertThat(recover("resume", run.toString())).isEqualTo(4);
    assertThat(recover("report", run.toString())).isZero();
    assertThat(screen.toString()).contains("was abandoned").doesNotContain(WIPE, "resume");
  }

  @Test
  void abandon_runOfAnotherMachine_asksForTheSite() {
    assertThat(recover("rollback", "20260101-120000-9b1fa0", "--abandon")).isEqualTo(2);
    assertThat(screen.toString()).containsIgnoringWhitespaces("name the cluster with --site");
  }

  @Test
  void record_reportCannotBeWritten_stillShowsTheResultAndTheWayOn() throws IOException {
    StoredRun run = stored("10.0.0.4");
    Files.createDirectories(run.folder().resolve("report.txt/in-the-way"));
    Output output = new Output();
    new CommandLine(output.command).setOut(new PrintWriter(screen, true));
    Recording recording = new Recording(output, new PlanDetail(), false, false);

    Report report =
        recording.record(run, Part.RECOVERY, recovery(run, StoredRunCommandsTest::fail)::run);

    assertThat(recording.show(run, Part.RECOVERY, report)).isEqualTo(5);
    assertThat(screen.toString())
        .contains("could not keep the report", "To continue: recover resume " + run.name());
    assertThat(run.folder()).isDirectoryNotContaining("glob:**.part");
  }

  private static Runbook recovery(StoredRun run, Runnable after) {
    Runbook.Builder book = Runbook.named("recover a").journal(run.journal());
    book.step("restore quorum", new Step("replace", WIPE, after));
    return book.build();
  }

  private static void die() {
    throw new AssertionError("killed");
  }

  private static void fail() {
    throw new IllegalStateException("broken");
  }

  private int recover(String... arguments) {
    screen.getBuffer().setLength(0);
    PrintWriter both = new PrintWriter(screen, true);
    return Recover.commandLine(folder).setOut(both).setErr(both).execute(arguments);
  }
}

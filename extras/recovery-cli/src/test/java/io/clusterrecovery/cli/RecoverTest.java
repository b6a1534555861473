package io.clusterrecovery.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.clusterrecovery.etcd.EncryptedBy;
import io.clusterrecovery.testkit.internal.machine.ChildJvm;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** The commands that need no cluster, as they are typed. */
class RecoverTest {
  @TempDir Path folder;
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @BeforeEach
  void write() throws Exception {
    try (InputStream snapshot = RecoverTest.class.getResourceAsStream("/snapshot.db.gz")) {
      Files.copy(snapshot, folder.resolve("snapshot.db.gz"));
    }
    Files.writeString(
        folder.resolve("site.yaml"),
        "platform: systemd\nmasters: {a: 10.0.0.1, b: 10.0.0.2, c: 10.0.0.3}\nssh: {config: config}\n");
    Files.writeString(folder.resolve("config"), "ProxyCommand false\n");
  }

  @Test
  void check_noMasterCanBeAsked_endsWith4AndReplacesOldMetrics() throws Exception {
    Path metrics = Files.writeString(folder.resolve("check.prom"), "old");

    assertThat(
            recover("check", "site.yaml", "--ssh-config=config", "--metrics=check.prom", "--json"))
        .as("%s", err)
        .isEqualTo(4);

    assertThat(new ObjectMapper().readTree(out.toString()).path("refusals")).hasSize(3);
    assertThat(metrics)
        .content()
        .contains(
            "check_undecided{site=\"site.yaml\",file=\"%s\"} 1".formatted(metrics),
            "check_ready{site=\"site.yaml\",file=\"%s\"} 0".formatted(metrics));
  }

  @Test
  void inspect_packedSnapshot_showsItsStateFirst() throws Exception {
    assertThat(recover("inspect", "snapshot.db.gz")).as("%s", err).isZero();
    assertThat(out.toString())
        .startsWith("state            undamaged: its checksum matches")
        .contains("revision         4")
        .containsPattern("(?m)^etcd +3\\.\\d$")
        .contains("voter default")
        .doesNotContain("--accept-snapshot-age");

    assertThat(recover("inspect", "--json", "snapshot.db.gz")).isZero();
    JsonNode json = new ObjectMapper().readTree(out.toString());
    assertThat(json.path("checksum").asText()).isEqualTo("MATCHES");
    assertThat(json.path("revision").asLong()).isEqualTo(4);
    assertThat(json.path("etcdVersion").asText()).matches("3\\.\\d\\.0");
    assertThat(json.at("/members/0").asText()).contains("voter default");
    assertThat(json.at("/memberDetails/0/name").asText()).isEqualTo("default");
    assertThat(json.at("/memberDetails/0/peerUrls/0").asText()).startsWith("http");
  }

  @ParameterizedTest
  @CsvSource({
    "--force, Unknown option: '--force'",
    "--lost=c, Choose one with --survivor",
    "--limit=patience=1h, 'expected one of [RESTORE, SYNC'",
    "--limit=sync=0s, limit must be",
  })
  void plan_wrongUseWithJson_printsTheErrorAsJson(String option, String error) throws Exception {
    assertThat(recover(of(option, "--json"))).isEqualTo(2);

    assertThat(new ObjectMapper().readTree(out.toString()).path("error").asText()).contains(error);
  }

  @Test
  @Timeout(value = 1, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void main_interruptedWithJson_printsThatAsJson() throws Exception {
    Path pipe = folder.resolve("pipe.yaml");
    assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
    Process process =
        ChildJvm.of(
                "-XX:TieredStopAtLevel=1",
                Recover.class.getName(),
                "diagnose",
                pipe.toString(),
                "--json")
            .redirectOutput(folder.resolve("out").toFile())
            .start();

    // The pipe opens when the command reads it, and keeps the command waiting.
    try (OutputStream site = Files.newOutputStream(pipe)) {
      site.write('#');
      process.destroy();
      assertThat(process.waitFor()).isEqualTo(143);
    }

    assertThat(
            new ObjectMapper()
                .readTree(folder.resolve("out").toFile())
                .at("/refusals/0/code")
                .asText())
        .isEqualTo("INTERRUPTED");
  }

  @Test
  void inspect_secretsWithoutEncryption_saysSoInPlainWords() {
    assertThat(InspectCommand.describe(new EncryptedBy("identity", "", "", 3)))
        .isEqualTo("none for 3 of the Secrets");
    assertThat(InspectCommand.describe(new EncryptedBy("aescbc", "v1", "key1", 2)))
        .isEqualTo("aescbc:v1:key1 (2)");
  }

  @Test
  void inspect_refusedWithJson_printsTheReasonsAsJson() throws Exception {
    assertThat(recover("inspect", "--json", "no\u007f2J.db")).isEqualTo(4);

    JsonNode json = new ObjectMapper().readTree(out.toString());
    assertThat(json.at("/refusals/0/code").asText()).isEqualTo("SNAPSHOT_UNREADABLE");
    assertThat(json.at("/refusals/0/found").asText()).contains("no\u007f2J.db");
    assertThat(out + "" + err).doesNotContain("\u007f");
  }

  @Test
  void facts_ofForeignNames_areEscapedOnTheScreenAndTrueInJson() throws Exception {
    String name = "a\u001b[2J\nstate \u202eok";
    Facts facts = new Facts().addAll("objects", "objects", List.of(name));

    assertThat(facts).hasToString("objects          a\\u001B[2J\\nstate \\u202Eok");
    assertThat(facts.json()).doesNotContain("\u001b", "\u202e");
    assertThat(new ObjectMapper().readTree(facts.json()).at("/objects/0").asText()).isEqualTo(name);
  }

  @Test
  void extract_nothingMatches_endsWithStatus1AndNoFile() throws Exception {
    assertThat(recover("extract", "snapshot.db.gz", "-n", "shop", "-o", "shop.yaml", "--json"))
        .isEqualTo(1);
    assertThat(new ObjectMapper().readTree(out.toString()).at("/problems/0").asText())
        .contains("no namespace 'shop'");
    assertThat(out.toString()).contains("\"leftOutObjects\"", "\"files\"");
    assertThat(folder.resolve("shop.yaml")).doesNotExist();
    assertThat(recover("extract", "snapshot.db.gz", "-o", "yaml")).isEqualTo(2);
  }

  @Test
  void firstGuesses_leadOn() {
    assertUsage("recover diagnose HOST");
    assertUsage("these masters are left: a, b, c", "restore", "site.yaml", "--snapshot=s");
  }

  @Test
  void diff_sameSnapshot_showsNoDifference() {
    assertThat(recover("diff", "snapshot.db.gz", "snapshot.db.gz")).isZero();
    assertThat(out.toString()).isEqualToIgnoringNewLines("no differences");
  }

  @Test
  void inspect_fileThatIsNoSnapshot_isRefusedWithTheWayOn() {
    assertThat(recover("inspect", "site.yaml")).isEqualTo(4);
    assertThat(err.toString()).startsWith("SNAPSHOT_NOT_ETCD: ").contains("Next: ");
  }

  @Test
  void plan_wrongUse_saysWhatIsMissingOrValid() {
    assertUsage("these masters are left: a, b, c", "plan", "site.yaml", "--snapshot=s");
    assertUsage("--snapshot", "plan", "site.yaml", "--lost=b,c");
    assertUsage("Add any other host with --new x=ADDRESS", "add", "site.yaml", "x");
    assertUsage(
        "no master 'x'. Its masters: a, b, c. If you mean a member that only the data lists, use --former x",
        of("--lost=x"));
    assertUsage("these masters are left: a, b. Choose one with --survivor", of("--lost=c"));
    assertUsage("a cannot be lost and the survivor", of("--lost=a,b", "--survivor=a"));
    assertUsage("all masters of the site are lost", of("--lost=a,b,c"));
    assertUsage(
        "'3moons' is no time. Write it like 72h", of("--lost=b,c", "--accept-snapshot-age=3moons"));
    assertUsage(
        "masters of the platform 'systemd' have no Machines to replace. Give new masters with --new",
        of("--lost=b,c", "--replace-machines"));
    assertUsage(
        "give --new or --replace-machines, not both",
        of("--lost=b,c", "--replace-machines", "--new=d=10.0.0.4"));
    assertUsage(
        "--static-resources goes with --snapshot only",
        of("--lost=b,c", "--static-resources=files.tar.gz"));
    assertUsage("Unknown option: '--force'", of("--lost=b,c", "--force"));
  }

  @Test
  void plan_folderOfABackup_namesItsNewestSnapshot() throws Exception {
    Path backup = Files.createDirectory(folder.resolve("backup"));
    for (String name : List.of("snapshot_1.db", "snapshot_2.db", "static_kuberesources_2.tar.gz")) {
      Files.createFile(backup.resolve(name));
    }

    assertUsage(
        "backup is a folder. Give a snapshot in it, such as " + backup.resolve("snapshot_2.db"),
        "plan",
        "site.yaml",
        "--lost=b,c",
        "--snapshot=backup");
  }

  @Test
  void help_ofEachCommand_fitsAScreenOf80ColumnsAndNamesItsOptions() {
    for (CommandLine command : Recover.commandLine(folder).getSubcommands().values()) {
      String usage = command.getUsageMessage();
      assertThat(usage.lines()).as(command.getCommandName()).allMatch(line -> line.length() <= 80);
      assertThat(command.getCommandSpec().options())
          .as(command.getCommandName())
          .allMatch(option -> option.description().length > 0);
    }
    assertThat(recover("run", "--help")).isZero();
    assertThat(out.toString()).contains("--lost", "Exit status");
    assertThat(recover("--help")).isZero();
    assertThat(out.toString()).contains("inspect", "survivors", "rollback", "Exit status");
  }

  private static String[] of(String... options) {
    return TypedCommands.with(options, "plan", "site.yaml", "--own-data");
  }

  private void assertUsage(String message, String... arguments) {
    assertThat(recover(arguments)).isEqualTo(2);
    assertThat(err.toString()).startsWith("recover: ").contains(message);
  }

  private int recover(String... arguments) {
    out.getBuffer().setLength(0);
    err.getBuffer().setLength(0);
    return Recover.commandLine(folder)
        .setOut(new PrintWriter(out, true))
        .setErr(new PrintWriter(err, true))
        .execute(arguments);
  }
}

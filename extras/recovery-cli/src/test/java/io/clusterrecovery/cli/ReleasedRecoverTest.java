package io.clusterrecovery.cli;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Outcome;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.testkit.internal.release.Checkout;
import io.clusterrecovery.testkit.internal.release.Release;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Scripts and site files that were written for the released command work with today's. */
@Tag("released")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ReleasedRecoverTest {
  /** The shortest lines of each command, to which each of its options is added. */
  private static final List<String> SHORTEST =
      List.of(
          "inspect snapshot.db",
          "diff old.db new.db",
          "survivors master-0 core@master-1",
          "init master-0",
          "plan site.yaml --lost a,b --own-data",
          "plan site.yaml --lost a --lost b --snapshot snapshot.db",
          "run site.yaml --lost a,b --own-data",
          "run site.yaml --lost a --lost b --snapshot snapshot.db",
          "resume 20261123-010203",
          "rollback 20261123-010203",
          "report",
          "report 20261123-010203",
          "diagnose master-0",
          "save master-0 snapshot.db",
          "rehearse master-0 snapshot.db",
          "plan master-0 --survivor a --database-copy",
          "run master-0 --survivor a --database-copy",
          "add master-0 a,b",
          "add master-0 --new a=10.0.0.13",
          "remove master-0 a,b",
          "replace master-0 a,b",
          "renew master-0",
          "renew master-0 a,b",
          "rewind master-0 --snapshot snapshot.db",
          "backup take site.yaml",
          "backup list site.yaml",
          "backup verify site.yaml",
          "backup verify site.yaml name",
          "backup prune site.yaml --keep 7",
          "backup prune site.yaml --keep-within 30d",
          "extract snapshot.db -o objects.yaml",
          "extract snapshot.db --output objects.yaml",
          "check site.yaml",
          "add master-0 --from-machines",
          "rollback 20261123-010203 --abandon",
          "rollback 20261123-010203 --abandon --release-controllers",
          "remove master-0 a,b --discard",
          "generate-completion",
          "help",
          "help run");

  /** Every key that all platforms have. */
  private static final String SITE =
      """
      masters:
        master-0: 10.0.0.10
        ip-10-0-0-11.ec2.internal:
          address: 10.0.0.11
          ssh: core@m1
          peerUrl: 'https://etcd-1.example.com:2380'
          dns: etcd-1
        master-2: 'fd00::12'
      ssh: {user: core, port: 2222, identity: keys/id, knownHosts: keys/known, config: ssh-config}
      etcd: {port: 12379, ca: /pki/ca.crt, certificate: /pki/client.crt, key: /pki/client.key}
      kubernetes: {port: 443, kubeconfig: admin.conf, context: eu, kubeconfigOnMaster: /root/conf}
      aws:
        profile: eu
        region: eu-west-1
        endpoint: https://aws.example.com
        zone: Z0123456789
        targetGroups: [internal, external]
      backups: backups
      """;

  @SuppressWarnings("NullAway.Init") // Set before the tests.
  private ReleasedRecover released;

  private Path folder;

  @BeforeAll
  void writeFiles(@TempDir Path typedIn) throws Exception {
    folder = typedIn;
    released = new ReleasedRecover(Release.newest());
    try (InputStream snapshot = requireNonNull(getClass().getResourceAsStream("/snapshot.db.gz"))) {
      Files.copy(snapshot, folder.resolve("snapshot.db.gz"));
    }
    Files.writeString(folder.resolve("site.yaml"), "platform: systemd\n" + SITE);
    Files.writeString(folder.resolve("wrong.yaml"), "platform: other\n" + SITE);
  }

  @AfterAll
  void unload() throws IOException {
    released.close();
  }

  @Test
  void parse_eachReleasedCommandAndOption_isTaken() throws Exception {
    List<String> lines = new ArrayList<>(List.of("--help", "-h", "--version", "-V"));
    CommandLine was = released.commandLine(folder);
    was.getSubcommands().values().forEach(command -> lines.addAll(linesOf(was, command)));

    CommandLine today = Recover.commandLine(folder);
    assertThat(lines).allSatisfy(line -> assertThat(mistake(today, line)).isEmpty());
  }

  /** {@return lines that the released command takes, with each name of each option} */
  private static List<String> linesOf(CommandLine recover, CommandLine command) {
    if (!command.getSubcommands().isEmpty()) {
      return command.getSubcommands().values().stream()
          .flatMap(each -> linesOf(recover, each).stream())
          .toList();
    }
    String typed = command.getCommandSpec().qualifiedName() + " ";
    List<String> shortest =
        SHORTEST.stream()
            .filter(line -> ("recover " + line + " ").startsWith(typed))
            .filter(line -> mistake(recover, line).isEmpty())
            .toList();
    List<String> lines = new ArrayList<>(shortest);
    for (OptionSpec option : command.getCommandSpec().options()) {
      for (String name : option.names()) {
        shortest.stream()
            .flatMap(line -> valuesOf(option).stream().map(value -> line + " " + name + value))
            .filter(line -> mistake(recover, line).isEmpty())
            .forEach(lines::add);
        assertThat(lines)
            .as("lines of %swith %s", typed, name)
            .anyMatch(line -> List.of(line.split("[ =]", -1)).contains(name));
      }
    }
    return List.copyOf(lines);
  }

  private static List<String> valuesOf(OptionSpec option) {
    if (option.arity().max() == 0) {
      return List.of("");
    }
    if (option.type() == Duration.class) {
      return List.of("=72h", "=3d", " 1h30m", " 90S");
    }
    Object[] names = option.auxiliaryTypes()[0].getEnumConstants();
    if (names != null) {
      String time = option.type() == Map.class ? "=5m" : "";
      return Stream.of(names)
          .map(each -> "=" + each.toString().toLowerCase(Locale.ROOT) + time)
          .toList();
    }
    return List.of(
        "=word", " word", "=7", "=master-3=10.0.0.13", " ip-10-0-0-14.ec2.internal=fd00::14");
  }

  private static Optional<String> mistake(CommandLine command, String line) {
    try {
      command.parseArgs(line.split(" ", -1));
      return Optional.empty();
    } catch (CommandLine.ParameterException e) {
      return Optional.of(e.toString());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "0, --help",
    "0, inspect snapshot.db.gz",
    "0, diff snapshot.db.gz snapshot.db.gz",
    "2, inspect",
    "2, inspect --there-is-no-such-option snapshot.db.gz",
    "2, plan wrong.yaml --lost master-2 --own-data",
    "2, plan missing.yaml --lost master-2 --own-data",
    "2, run site.yaml --lost nobody --own-data",
    "2, resume there-is-no-such-run",
    "2, rollback there-is-no-such-run",
    "2, report there-is-no-such-run",
    "4, inspect site.yaml",
    "4, inspect --json missing.db",
    "4, diff snapshot.db.gz missing.db"
  })
  void execute_releasedLine_endsWithTheSameStatus(int status, String line) throws Exception {
    assertThat(execute(released.commandLine(folder), line).status()).isEqualTo(status);
    assertThat(execute(Recover.commandLine(folder), line).status()).isEqualTo(status);
  }

  @Test
  void exitStatus_ofEachReleasedOutcome_isTheSame() throws Exception {
    Class<?> outcomes = released.released(Outcome.class);

    assertThat(outcomes.getEnumConstants())
        .isNotEmpty()
        .allSatisfy(was ->
            assertThat(Outcome.valueOf(((Enum<?>) was).name()).exitStatus())
                .isEqualTo(outcomes.getMethod("exitStatus").invoke(was)));
  }

  /**
   * {@link ReleasedRunIT} and {@link ReleasedRemediesIT} compare the commands that need a cluster.
   */
  @ParameterizedTest
  @ValueSource(
      strings = {"inspect --json snapshot.db.gz", "diff --json snapshot.db.gz snapshot.db.gz"})
  void json_releasedField_isStillThere(String line) throws Exception {
    String was = execute(released.commandLine(folder), line).out();

    assertThat(JsonFields.of(was)).hasSizeGreaterThan(1);
    assertThat(JsonFields.of(execute(Recover.commandLine(folder), line).out()))
        .containsAll(JsonFields.of(was));
  }

  @Test
  void extract_releasedField_isStillThere(@TempDir Path out) throws Exception {
    Path store =
        Checkout.module("backup").resolve("src/test/resources/io/clusterrecovery/backup/format-1");
    String line =
        "extract 032af8da-20261226T201747Z-r686.tar.zst.age --age-key=key.txt --kind=ConfigMap --json -o ";

    Ended was = execute(released.commandLine(store), line + out.resolve("was.yaml"));
    Ended now = execute(Recover.commandLine(store), line + out.resolve("now.yaml"));

    assertThat(now.status()).isEqualTo(was.status()).isZero();
    assertThat(JsonFields.of(was.out())).contains(".file: STRING");
    assertThat(JsonFields.of(now.out())).containsAll(JsonFields.of(was.out()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "platform: systemd\nsystemd: {unit: etcd3, restarting: [kube-apiserver], etcdutl: etcdutl}",
        "platform: systemd\nsystemd: {restarting: kube-apiserver}",
        "platform: kubeadm\nkubeadm: {etcdutl: etcdutl, join: {skipPhases: [preflight]}}",
        "platform: openshift4\nopenshift4:",
        "platform: openshift41\nopenshift41: {hostname: ip-10-0-0-10, kubeconfig: /root/conf}"
      })
  void read_siteFileWithEveryReleasedKey_saysTheSame(String platform) throws Exception {
    Path file = Files.writeString(folder.resolve("every-key.yaml"), platform + "\n" + SITE);

    try (ClusterDescription today = ClusterDescription.read(file);
        AutoCloseable was = (AutoCloseable) released.call(ClusterDescription.class, "read", file)) {
      assertThat(today.platform().name()).isEqualTo(platform.split("\\s", -1)[1]);
      assertThat(today.hosts())
          .hasToString(was.getClass().getMethod("hosts").invoke(was).toString());
      assertThat(today.text()).isEqualTo(was.getClass().getMethod("text").invoke(was));
    }
  }

  private record Ended(int status, String out) {}

  private static Ended execute(CommandLine command, String line) {
    StringWriter out = new StringWriter();
    command.setOut(new PrintWriter(out, true)).setErr(new PrintWriter(new StringWriter()));
    return new Ended(command.execute(line.split(" ", -1)), out.toString());
  }
}

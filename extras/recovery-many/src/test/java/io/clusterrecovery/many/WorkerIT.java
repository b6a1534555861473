package io.clusterrecovery.many;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.JournalStore;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.temporal.Approval;
import io.clusterrecovery.temporal.ClusterStatus;
import io.clusterrecovery.temporal.ClusterStatus.State;
import io.clusterrecovery.temporal.JdbcJournal;
import io.clusterrecovery.temporal.ManyRecoveries;
import io.clusterrecovery.temporal.RecoveryRequest;
import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabBuilder;
import io.clusterrecovery.testkit.internal.machine.Await;
import io.clusterrecovery.testkit.internal.machine.LabPaths;
import io.temporal.client.WorkflowClient;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A person has only {@code bin/many}, site files, a real Temporal and a real PostgreSQL. */
// Takes about 150 s: two restores; in one a worker stalls, and Temporal misses it after 30 s.
@Tag("long")
class WorkerIT {

  private static final Duration LIMIT = Duration.ofMinutes(4);

  @TempDir Path folder;
  private final List<Process> started = new ArrayList<>();
  private final int port = Programs.freePort();
  private final String server = "127.0.0.1:" + port;
  private final WorkflowClient client =
      WorkflowClient.newInstance(
          WorkflowServiceStubs.newServiceStubs(
              WorkflowServiceStubsOptions.newBuilder().setTarget(server).build()));

  private Lab lab;
  private PostgreSql database;

  @BeforeEach
  void loseOneOfTwoMasters() throws Exception {
    start(
        "temporal",
        temporal("server", "start-dev", "--ip=127.0.0.1", "--port=" + port, "--headless"));
    database = new PostgreSql(folder);
    lab = Lab.builder().hosts("master-0", "master-1").etcd(LabBuilder.ETCD_VERSION).start();
    Path sites = Files.createDirectory(folder.resolve("sites"));
    String site = ClusterDescription.reader().sshConfig(lab.sshConfig()).siteFile("core@master-0");
    for (String name : List.of("shop", "twin", "vague")) {
      Files.writeString(sites.resolve(name + ".yaml"), site);
    }
    // Data that has never had a write counts as lost.
    lab.host("master-0")
        .script(
            "cd /etc/etcd/pki && etcdctl --cacert ca.crt --cert peer.crt --key peer.key --endpoints https://127.0.0.1:2379 put first y")
        .orThrow();
    lab.host("master-1").powerOff();
    Await.until(
        "Temporal",
        LIMIT,
        () ->
            run(temporal("operator", "namespace", "describe", "-n", "default", "--address", server))
                == 0);
  }

  @AfterEach
  void endAll() throws IOException {
    System.out.println(log("first") + log("second"));
    client.getWorkflowServiceStubs().shutdownNow();
    started.forEach(process -> Programs.awaitEnd(process.destroyForcibly()));
    try {
      database.close();
    } finally {
      Optional.ofNullable(lab).ifPresent(Lab::close);
    }
  }

  @Test
  void commands_setIsTerminated_declineOneClusterAndRecoverAnother() throws Exception {
    Path outage =
        Files.writeString(
            folder.resolve("outage"),
            """
            shop --lost master-1 --own-data
            twin --lost master-1 --own-data
            vague --own-data
            """);
    startWorker("first");
    many("eu", "start", outage.toString());
    awaitState(0, State.NEEDS_APPROVAL);
    awaitState(1, State.NEEDS_APPROVAL);
    assertThat(awaitState(2, State.STOPPED).said()).contains("--survivor").doesNotContain("(…)");

    client.newUntypedWorkflowStub("eu").terminate("by force");
    many("eu", "decline", "twin", "--as=Alice", "--reason=it is the shop");
    awaitState(1, State.DECLINED);
    approveAsThePlanSays("shop");
    awaitState(0, State.DONE);

    String status = many("eu", "status");
    assertThat(status).contains("shop: done", "Decisions of Alice", "twin: declined");
    assertThat(status.lines()).allMatch(line -> line.length() <= 80);
    assertThat(history("shop") + history("twin") + log("first"))
        .contains("WORKFLOW_EXECUTION_COMPLETED", "--own-data")
        .doesNotContain(PostgreSql.PASSWORD);
  }

  @Test
  void worker_stallsBeforeItsFirstChange_isReplacedAndFencedByTheJournal() throws Exception {
    Process first = startWorker("first");
    Await.until("the worker", LIMIT, () -> log("first").contains("The worker serves"));
    Map<String, List<String>> options = Map.of("shop", List.of("--lost=master-1", "--own-data"));
    ManyRecoveries set =
        ManyRecoveries.start(
            client, "recoveries", "eu", new RecoveryRequest(List.of("shop"), 1, 0), options);
    ClusterStatus plan = awaitState(0, State.NEEDS_APPROVAL);
    set.approve("shop", new Approval(plan.fingerprint(), "Alice", plan.vouched()));
    JournalStore journal = JdbcJournal.in(database.database(), "shop");
    Await.until("the run's begin", LIMIT, () -> log("first").contains("== restore quorum"));

    Programs.signal(first, "STOP");
    startWorker("second");
    Await.until(
        "the end of the run",
        LIMIT,
        () -> lines(journal).stream().anyMatch(line -> line.contains("RUN_END")));
    List<String> whole = lines(journal);
    Programs.signal(first, "CONT");
    Await.until(
        "the end of the stalled worker's step", LIMIT, () -> log("first").contains("WARN shop - "));

    awaitState(0, State.DONE);
    assertThat(log("first")).doesNotContainPattern("INFO shop .* stop etcd");
    assertThat(lines(journal)).isEqualTo(whole).anyMatch(line -> line.contains("RESUMED"));
    assertThat(lab.host("master-0").run("systemctl", "is-active", "etcd").out())
        .startsWith("active");
  }

  private void approveAsThePlanSays(String cluster) {
    String plan = many("eu", "plan", cluster);
    String command =
        plan.substring(plan.indexOf("bin/many eu approve"), plan.indexOf("\nTo decline"));
    List<String> shell =
        new ArrayList<>(
            List.of(
                "sh",
                "-c",
                command.replace("bin/many", "\"$@\"").replace("--as NAME", "--as Alice"),
                "sh"));
    shell.addAll(program());
    assertThat(run(shell)).as(() -> log("command")).isZero();
  }

  private Process startWorker(String name) throws IOException {
    return start(
        name,
        program(
            "worker",
            "--sites=" + folder.resolve("sites"),
            "--journal=" + database.url(),
            "--ssh-config=" + lab.sshConfig()));
  }

  private ClusterStatus awaitState(int cluster, State state) {
    ManyRecoveries set = ManyRecoveries.of(client, "eu");
    Await.until(
        "the state " + state,
        LIMIT,
        () ->
            set.status().stream()
                .skip(cluster)
                .limit(1)
                .anyMatch(now -> now.ended() || now.state() == state));
    ClusterStatus reached = set.status().get(cluster);
    assertThat(reached.state()).as("%s", reached).isEqualTo(state);
    return reached;
  }

  /** The copy in {@code target} can be added to the recorded histories. */
  private String history(String cluster) throws IOException {
    String history = client.fetchHistory("cluster-recovery/site/" + cluster).toJson(true);
    Files.writeString(Path.of("target", cluster + "-history.json"), history);
    // JSON has the payloads in Base64, and the events' own text has them plain.
    return client.fetchHistory("cluster-recovery/site/" + cluster).getEvents().toString();
  }

  private static List<String> lines(JournalStore journal) {
    try {
      return journal.read();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** {@return the screen of a command that has to succeed} The test's output has it too. */
  private String many(String... arguments) {
    assertThat(run(program(arguments))).as(() -> log("command")).isZero();
    System.out.println("$ bin/many " + String.join(" ", arguments) + "\n" + log("command"));
    return log("command");
  }

  /** {@return what {@code bin/many} runs after its build} */
  private List<String> program(String... arguments) {
    return Stream.concat(
            Stream.of(
                System.getProperty("java.home") + "/bin/java",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-cp",
                System.getProperty("java.class.path"),
                Many.class.getName(),
                "--server=" + server),
            Stream.of(arguments))
        .toList();
  }

  /** {@return Temporal's command: from {@code bin/lab-install --temporal}, or else the PATH} */
  private static List<String> temporal(String... arguments) {
    String program =
        Stream.of("1.7.0", "1.5.1")
            .map(version ->
                LabPaths.cache().resolve("temporal-" + version + "/usr/local/bin/temporal"))
            .filter(Files::isExecutable)
            .map(Path::toString)
            .findFirst()
            .orElse("temporal");
    return Stream.concat(Stream.of(program), Stream.of(arguments)).toList();
  }

  private int run(List<String> command) {
    try {
      Files.deleteIfExists(folder.resolve("command.log"));
      return Programs.awaitEnd(start("command", command));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Process start(String name, List<String> command) throws IOException {
    Process process =
        Programs.start(
            command, Map.of("PGPASSWORD", PostgreSql.PASSWORD), folder.resolve(name + ".log"));
    started.add(process);
    return process;
  }

  private String log(String name) {
    Path log = folder.resolve(name + ".log");
    return Files.exists(log) ? Programs.printed(log) : "";
  }
}

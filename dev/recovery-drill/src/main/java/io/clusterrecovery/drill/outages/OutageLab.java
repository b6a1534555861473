package io.clusterrecovery.drill.outages;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.drill.Check;
import io.clusterrecovery.drill.LabTools;
import io.clusterrecovery.drill.OperatorShell;
import io.clusterrecovery.drill.PowerCut;
import io.clusterrecovery.drill.Retries;
import io.clusterrecovery.drill.Tool;
import io.clusterrecovery.internal.stored.StoredTasks;
import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabHost;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A lab of outages, and a shell on the operator's machine in which {@code recover} is found. */
public final class OutageLab implements AutoCloseable {
  static final String SNAPSHOT = "snapshot.db";

  /** The status of a shell whose command was killed by SIGKILL. */
  private static final int KILLED = 128 + 9;

  private static final Duration COMMAND_LIMIT = Duration.ofMinutes(15);
  private static final Duration PACE = Duration.ofMillis(100);
  private static final Duration LIMIT = Duration.ofMinutes(4);

  /** Ends all pods as a power cut would. */
  private static final String END_PODS =
      "systemctl stop kubelet; pkill -KILL -x 'etcd|kube-apiserver|kube-controller|kube-scheduler'; while pgrep -x etcd; do :; done";

  static final String END_UNIT =
      "systemctl stop --no-block etcd; systemctl kill -s KILL etcd; systemctl stop etcd; systemctl reset-failed etcd; true";

  private final Outage.Kind kind;
  private final Lab lab;
  private final Path folder;
  private final PrintStream out;
  private final List<String> members = new ArrayList<>();

  private final Map<String, List<String>> tasks = new LinkedHashMap<>();

  private final Map<String, String> environment = new LinkedHashMap<>();

  record Typed(int status, String screen) {
    /** {@return the tasks with which the screen ends} A plan above the result has its own. */
    List<String> tasks() {
      return StoredTasks.tasksIn(
          screen.substring(screen.lastIndexOf("\nRunbook '") + 1).stripTrailing());
    }
  }

  OutageLab(Outage.Kind kind, Path reports, PrintStream out) throws IOException {
    this.kind = kind;
    this.out = out;
    this.lab = kind.boot();
    this.folder = Files.createDirectories(reports.resolve(lab.id()));
    Files.createDirectories(temporary());
    lab.hosts().stream().map(LabHost::name).sorted().forEach(members::add);
    if (kind.hasKubernetes() && !kind.hasPods()) {
      byte[] kubeconfig = Files.readAllBytes(lab.kubeconfig());
      lab.hosts().forEach(host -> host.write("/etc/kubernetes/admin.conf", kubeconfig, "0600"));
    }
  }

  /** The work of a drill. */
  interface Checked {
    List<Check> run(OutageLab lab) throws IOException;
  }

  /** Runs a drill in a new lab, prints its checks, and tells whether all have held. */
  static boolean drill(Outage.Kind kind, Path reports, PrintStream out, Checked work) {
    try (OutageLab lab = new OutageLab(kind, reports, out)) {
      List<Check> checks = work.run(lab);
      checks.forEach(check ->
          out.printf("%-6s %-18s %s%n", check.ok() ? "held" : "FAILED", check.id(), check.found()));
      out.println("files: " + lab.folder());
      return checks.stream().allMatch(Check::ok);
    } catch (IOException | RuntimeException e) {
      out.println("drill: " + FailureText.of(e));
      return false;
    }
  }

  /** Lets all later commands resolve names by this file alone. */
  void resolveBy(Path hosts) {
    environment.put("JAVA_TOOL_OPTIONS", "\"-Djdk.net.hosts.file=%s\"".formatted(hosts));
  }

  /** Sets a variable for all later commands. */
  void export(String name, String value) {
    environment.put(name, value);
  }

  /**
   * Types a command, kills it at the change that begins with these words, and returns the command
   * that resumes it.
   */
  String killAt(String point, String command) {
    if (type(
                command + " --details",
                Pattern.compile("(?m)[0-9] (s|min) +" + Pattern.quote(point)).asPredicate())
            .status()
        != KILLED) {
      throw new IllegalStateException(
          "the recovery has ended before the point '%s'".formatted(point));
    }
    return "recover resume " + lastRun();
  }

  /** {@return the id of the newest run} An id begins with the time. */
  String lastRun() {
    try (Stream<Path> runs = Files.list(OperatorShell.runs(folder))) {
      return runs.map(run -> run.getFileName().toString()).max(String::compareTo).orElseThrow();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void tell(String line) {
    out.println(line);
  }

  Lab lab() {
    return lab;
  }

  Path folder() {
    return folder;
  }

  /** {@return the temporary folder of {@code recover}} */
  Path temporary() {
    return folder.resolve("tmp");
  }

  /** {@return the hosts that must be voters in the end} An outage may change the list. */
  List<String> members() {
    return members;
  }

  /** {@return the tasks of each command that has succeeded since the last call} */
  Map<String, List<String>> takeTasks() {
    Map<String, List<String>> taken = new LinkedHashMap<>(tasks);
    tasks.clear();
    return taken;
  }

  int[] memberNumbers() {
    return members.stream().mapToInt(name -> name.charAt(name.length() - 1) - '0').toArray();
  }

  /**
   * {@return the host of a member} An installer can call the members etcd1, etcd2 and so on, or
   * after their pods.
   */
  static String hostOf(String member) {
    return member.matches("etcd\\d")
        ? master(member.charAt(4) - '1')
        : member.replaceFirst("^etcd-member-", "");
  }

  static String master(int number) {
    return "master-" + number;
  }

  /** Runs a script on some masters, which are given by their numbers. */
  void on(String script, int... masters) {
    IntStream.of(masters).forEach(number -> lab.host(master(number)).script(script).orThrow());
  }

  /** Ends etcd, and with static pods the whole control plane, and keeps it stopped. */
  void stop(int... masters) {
    on(kind.hasPods() ? END_PODS : END_UNIT, masters);
  }

  void start(int... masters) {
    on("systemctl start --no-block " + (kind.hasPods() ? "kubelet" : "etcd"), masters);
  }

  /** Stops etcd, runs a script, and lets the supervisor start etcd again. */
  void whileStopped(String script, int... masters) {
    stop(masters);
    on(script, masters);
    start(masters);
  }

  void awaitOn(String condition, int... masters) {
    IntStream.of(masters)
        .forEach(number ->
            await(
                condition + " on " + master(number),
                () -> lab.host(master(number)).script(condition).orThrow()));
  }

  /** Repeats something until it does not throw. */
  void await(String what, Runnable attempt) {
    Retries.repeat(
        what,
        LIMIT,
        () -> {
          attempt.run();
          return true;
        });
  }

  /** {@return the checks after a power cut of these masters} */
  List<Check> cutPower(List<String> masters) {
    out.println("switching all masters off and on");
    return PowerCut.strike(lab, masters.stream().map(lab::host).toList(), kind.hasKubernetes());
  }

  /** {@return the name of a new snapshot of master-0} */
  String saveSnapshot() {
    etcdctl("master-0").run("snapshot", "save", folder.resolve(SNAPSHOT).toString());
    return SNAPSHOT;
  }

  Tool etcdctl(String host) {
    return new LabTools(lab).etcdctl(List.of(lab.host(host)));
  }

  /** Runs kubectl against the API server of one master. */
  String kubectl(String host, String... arguments) {
    return new Tool(
            lab.bin().resolve("kubectl"),
            Map.of("KUBECONFIG", lab.kubeconfig(lab.host(host)).toString()))
        .run(arguments);
  }

  /** Runs {@code recover}, which must succeed. */
  void recover(String arguments) {
    require(type("recover " + arguments + " --ssh-config " + lab.sshConfig()));
  }

  static void require(Typed typed) {
    if (typed.status() != 0) {
      throw new IllegalStateException("the command ended with status " + typed.status());
    }
  }

  /** Types a line into a shell, and "yes" to each question. */
  Typed type(String line) {
    return type(line, screen -> false);
  }

  /**
   * Likewise, and kills the command by SIGKILL as soon as its screen fits. Changes are on it with
   * {@code --details}.
   */
  Typed type(String line, Predicate<String> killAt) {
    out.println("$ " + line);
    Path screen = folder.resolve("screen");
    ProcessBuilder shell =
        OperatorShell.of("yes yes | " + line, folder, "-Djava.io.tmpdir=" + temporary())
            .redirectOutput(screen.toFile());
    environment.forEach((name, value) ->
        shell
            .environment()
            .merge(
                name,
                value,
                (old, own) -> name.equals("JAVA_TOOL_OPTIONS") ? old + " " + own : own));
    try {
      Process process = shell.start();
      Instant end = Instant.now().plus(COMMAND_LIMIT);
      while (!process.waitFor(PACE.toMillis(), TimeUnit.MILLISECONDS)) {
        boolean late = Instant.now().isAfter(end);
        if (killAt.test(printed(screen))) {
          // Only the JVM: its own children have to end by themselves.
          process.children().forEach(ProcessHandle::destroyForcibly);
        }
        if (late) {
          process.descendants().forEach(ProcessHandle::destroyForcibly);
          throw new IllegalStateException("the command did not end within " + COMMAND_LIMIT);
        }
      }
      String printed = printed(screen);
      out.println(printed);
      Typed typed = new Typed(process.exitValue(), printed);
      if (typed.status() == 0) {
        tasks.put(line, typed.tasks());
      }
      return typed;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }

  private static String printed(Path screen) throws IOException {
    return new String(Files.readAllBytes(screen), UTF_8)
        .replaceAll("(?md)^Picked up JAVA.*\\n|^.*\u001b\\[K", "");
  }

  @Override
  public void close() {
    lab.close();
  }
}

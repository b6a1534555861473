package io.clusterrecovery.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.drill.Drill;
import io.clusterrecovery.drill.DrillLauncher;
import io.clusterrecovery.drill.Exit;
import io.clusterrecovery.drill.Launch;
import io.clusterrecovery.testkit.internal.release.Checkout;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The released arguments and exit statuses of the commands in {@code bin}. Scripts of users rely on
 * it: add lines here, and change none.
 */
class ReleasedCommandsTest {
  private static final Path BIN = Checkout.file("bin");
  private static final String UNKNOWN = "--there-is-no-such-option";

  @TempDir Path folder;
  private Path stubs;

  /** Nothing that a command under test calls installs, builds or starts anything. */
  @BeforeEach
  void standInForWhatCommandsCall() throws IOException {
    stubs = Files.createDirectory(folder.resolve("stubs"));
    stub(stubs, "id", "echo 1000");
    for (String program : List.of("apt-get", "mvn", "java", "go", "python3")) {
      stub(stubs, program, "exit 3");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "drill, usage, --platform systemd kubeadm openshift41 --scripts --etcd --from snapshot"
        + " own-data",
    "drill, usage, --report --keep --stop --objects --quiet --list-points",
    "drill, usage, --kill-at --shard --per-drill --continue",
    "drill, usage, openshift4 openshift412 --begun-by --processes",
    "drill, usage, --clusters --labs --kills --seed --simulated",
    "drill, usage, --download",
    "drill, usage, --outage --lose --faults --fault --except",
    "drill, usage, --hardened --latent --masters",
    "drill, usage, --details openshift42",
    "drill, usage, --practice",
    "drill, exit status, 0 1 2 3 4 5 130",
    "bench, usage, csr expand inspect many recover restore startup upload",
    "bench, usage, --json --rounds --size --only",
    "bench, usage, backup diagnose extract readmit",
    "bench, usage, --round-trip",
    "bench, exit status, 0 1 2 3 5 130",
    "lab-install, usage, --etcd --print-versions",
    "lab-install, usage, --kubernetes --download --processes --temporal",
    "lab-install, usage, --host-system --postgresql --seaweedfs --drill",
    "lab-install, exit status, 0 2 3",
    "dist, exit status, 0 2 3",
    "fuzz, usage, snapshot log log-head raft-snapshot unit manifest certificate request reply",
    "fuzz, usage, ssh-config site journal plan runbook-plan all",
    "fuzz, exit status, 0 1 2",
    "released-jars, exit status, 0 2 3"
  })
  void help_releasedWord_isStillThere(String command, String section, String words) {
    Ended help = run(command, "--help");

    assertThat(help.status()).isZero();
    String told = help.printed().toLowerCase(Locale.ROOT);
    assertThat(told).contains(section);
    assertThat(told.substring(told.indexOf(section)).split("[^a-z0-9-]+"))
        .contains(words.split(" "));
  }

  @ParameterizedTest
  @ValueSource(strings = {"drill", "bench", "lab-install", "test"})
  void command_unknownOption_ends2(String command) {
    assertThat(run(command, UNKNOWN).status()).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "drill",
        "drill --platform systemd --etcd 3.4.23 --from snapshot --keep --objects 7 --quiet",
        "drill --platform kubeadm --from own-data --report /tmp/r --kill-at after:x",
        "drill --platform openshift41 --scripts /tmp/s",
        "drill --kill-at all --shard 1/2 --per-drill 3 --continue /tmp/f",
        "drill --stop all",
        "bench csr",
        "bench expand",
        "bench inspect",
        "bench many",
        "bench recover",
        "bench restore",
        "bench startup",
        "bench upload",
        "lab-install",
        "lab-install --etcd 3.3.10 --kubernetes 1.15.0",
        "lab-install --etcd 3.6.16 --etcd 3.5.35 --etcd 3.4.23"
      })
  void command_releasedOptionsWhereNothingCanBeHad_ends3(String line) {
    assertThat(runScript(line.split(" ")).status()).isEqualTo(3);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "drill",
        "drill --keep",
        "drill --stop all",
        "drill --clusters 2",
        "bench csr",
        "bench startup"
      })
  void launcher_whereNothingCanBeInstalled_ends3(String line) {
    assertThat(launch(line.split(" ")).status()).isEqualTo(3);
  }

  @ParameterizedTest
  @ValueSource(strings = {"test", "test --long"})
  void test_withoutMaven_ends3(String line) throws IOException {
    Path few = Files.createDirectory(folder.resolve("few"));
    for (String program : List.of("bash", "dirname")) {
      stub(few, program, "exec /usr/bin/%s \"$@\"".formatted(program));
    }
    assertThat(run(few.toString(), line.split(" ")).status()).isEqualTo(3);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--platform systemd --etcd 3.4.23 --from snapshot --report /tmp/r --keep --objects 7"
            + " --quiet",
        "--platform kubeadm --etcd 3.5.35 --from own-data",
        "--platform openshift41 --etcd 3.4.23",
        "--kill-at all --shard 1/2 --per-drill 3 --continue /tmp/f",
        "--list-points",
        "--stop all"
      })
  void drill_releasedOptions_areTaken(String line) {
    assertOnlyTheLastIsUnknown(line, (all, out) -> Drill.status(all, out));
  }

  @ParameterizedTest
  @CsvSource({
    "'echo no runtime; exit 1', does not start",
    "'echo openjdk version \\\"11.0.2\\\"', is too old"
  })
  void recover_unusableJava_ends3(String java, String said) throws IOException {
    stub(stubs, "java", java);

    Ended ended = runScript("../extras/recovery-cli/src/main/dist/bin/recover", "--help");

    assertThat(ended.status()).isEqualTo(3);
    assertThat(ended.printed()).contains(said, "Install a JDK 25");
  }

  @Test
  void bench_releasedOptions_areTaken() {
    assertOnlyTheLastIsUnknown(
        "csr --json /tmp/j --rounds 3 --size 64 --only warm --only cold",
        (all, out) -> Bench.run(all, Map.of(), out).status());
  }

  @Test
  void exit_releasedStatuses_areKept() {
    assertThat(
            List.of(
                Exit.HELD.status(),
                Exit.CHECK_FAILED.status(),
                Exit.USAGE.status(),
                Exit.PART_MISSING.status(),
                Exit.REFUSED.status(),
                Exit.FAILED.status()))
        .containsExactly(0, 1, 2, 3, 4, 5);
  }

  private interface Command {
    int status(List<String> arguments, PrintStream out);
  }

  /** An unknown option at the end keeps the command from running. */
  private static void assertOnlyTheLastIsUnknown(String line, Command command) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    List<String> arguments = Arrays.asList((line + " " + UNKNOWN).split(" "));

    int status = command.status(arguments, new PrintStream(out, true, StandardCharsets.UTF_8));

    assertThat(status).isEqualTo(2);
    assertThat(out.toString(StandardCharsets.UTF_8)).contains("unknown option " + UNKNOWN);
  }

  private record Ended(int status, String printed) {}

  /** The scripts of these two only build the modules; their launchers read the command line. */
  private Ended run(String... line) {
    return List.of("drill", "bench").contains(line[0]) ? launch(line) : runScript(line);
  }

  /** Every command that the launcher runs fails. */
  private static Ended launch(String[] line) {
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
    List<String> words = List.of(line).subList(1, line.length);
    try {
      Launch launch =
          line[0].equals("drill")
              ? DrillLauncher.prepare(words, command -> false, out, out)
              : BenchLauncher.prepare(words, command -> false, out, out);
      return new Ended(launch.exit().status(), printed.toString(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private Ended runScript(String... line) {
    return run(stubs + ":" + System.getenv("PATH"), line);
  }

  private Ended run(String path, String[] line) {
    String[] command = line.clone();
    command[0] = BIN.resolve(line[0]).toString();
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("PATH", path);
    builder.environment().remove("JAVA_HOME");
    builder.environment().put("XDG_CACHE_HOME", folder.toString());
    try {
      Process process = builder.start();
      process.getOutputStream().close();
      String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return new Ended(process.waitFor(), printed);
    } catch (IOException e) {
      throw new AssertionError(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError(e);
    }
  }

  private static void stub(Path path, String program, String does) throws IOException {
    Path script = Files.writeString(path.resolve(program), "#!/bin/sh\n" + does + "\n");
    Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwxr-xr-x"));
  }
}

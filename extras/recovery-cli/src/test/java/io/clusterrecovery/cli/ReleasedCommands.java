package io.clusterrecovery.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabHost;
import io.clusterrecovery.testkit.internal.release.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Like {@link TypedCommands}, with the command of a release in a process of its own. */
record ReleasedCommands(Release release, Lab lab, Path folder) {
  private static final Duration LIMIT = Duration.ofMinutes(3);

  /** {@return the JSON of the released command} */
  String assertFieldsAreKept(TypedCommands today, String... line) throws Exception {
    return assertFieldsAreKept(0, today, line);
  }

  String assertFieldsAreKept(int status, TypedCommands today, String... line) throws Exception {
    String was = recover(status, line);
    assertThat(today.status(line)).as(today.out() + today.err()).isEqualTo(status);

    assertThat(JsonFields.of(was)).hasSizeGreaterThan(1);
    assertThat(JsonFields.of(today.out())).containsAll(JsonFields.of(was));
    return was;
  }

  /**
   * {@return the name of a run that was accepted at a terminal, and killed when a file appeared}
   */
  String killedAt(LabHost host, String filePattern, String... line) throws Exception {
    Process running = start(true, line);
    try {
      running.getOutputStream().write("yes\n".getBytes(UTF_8));
      running.getOutputStream().flush();
      host.run(
              LIMIT,
              "sh",
              "-c",
              "until ls -d " + filePattern + "; do sleep 0.05; done 2> /dev/null")
          .orThrow();
    } catch (RuntimeException e) {
      throw new AssertionError(printed("out") + printed("err"), e);
    } finally {
      running.destroyForcibly().waitFor();
    }
    return recover(0, "report").split(" ", 2)[0];
  }

  /** {@return what a command of the release printed, which has to end with that status} */
  String recover(int expected, String... line) throws Exception {
    int status = start(false, line).waitFor();
    assertThat(status)
        .as("%s%n%s%n%s", List.of(line), printed("out"), printed("err"))
        .isEqualTo(expected);
    return printed("out");
  }

  private Process start(boolean terminal, String... line) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    command.addAll(List.of("-Duser.home=" + folder, "-Drecover.terminal=" + terminal));
    command.addAll(List.of("-cp", release.folder() + "/*", Recover.class.getName()));
    command.addAll(List.of(line));
    if (TypedCommands.usesSsh(line)) {
      command.add("--ssh-config=" + lab.sshConfig());
    }
    return new ProcessBuilder(command)
        .directory(folder.toFile())
        .redirectOutput(folder.resolve("out").toFile())
        .redirectError(folder.resolve("err").toFile())
        .start();
  }

  private String printed(String stream) throws IOException {
    return Files.readString(folder.resolve(stream));
  }
}

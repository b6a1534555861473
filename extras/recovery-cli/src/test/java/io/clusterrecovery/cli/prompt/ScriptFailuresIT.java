package io.clusterrecovery.cli.prompt;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The exit statuses that automation gets from the archive's two commands. */
// Takes about 45 s: each case starts a JVM.
@Tag("long")
class ScriptFailuresIT {
  private static final String REFUSED = "inspect(\"missing.db\")";

  private static final String REFUSED_RUN =
      "var b = Runbook.named(\"b\"); b.step(\"s\", r -> { throw new IllegalStateException(); }); b.build().run()";

  @TempDir Path folder;
  private String screen = "";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "shell script.jsh | " + REFUSED + " | 1 | SNAPSHOT_UNREADABLE | false",
        "shell --keep-going script.jsh | " + REFUSED + " | 1 | SNAPSHOT_UNREADABLE | true",
        "shell script.jsh | " + REFUSED_RUN + " | 4 | the script has stopped | false",
        "shell script.jsh | if (true) { | 1 | line 1 is never closed | false",
        "shell script.jsh | SshHost.at(\"m0\").user(\"a\").user(\"b\") | 1 | IllegalStateException | false",
        "shell - < script.jsh | inspekt() | 1 | cannot find symbol | false",
        "shell --keep-going - < script.jsh | inspekt() | 1 | cannot find symbol | true",
        "shell --fail-fast script.jsh | " + REFUSED + " | 1 | SNAPSHOT_UNREADABLE | false",
        "shell --fail-fast < script.jsh | inspekt() | 1 | cannot find symbol | false",
        "shell --fail-fast script.jsh | Snapshott s = null | 1 | class Snapshott | false",
        "shell --fail-fast script.jsh | try { "
            + REFUSED
            + "; } catch (RefusedException e) {} | 0 | help() | true"
      })
  void shell_script_endsByItsUncaughtFailures(
      String command, String line, int status, String said, boolean goesOn) throws Exception {
    Files.writeString(
        folder.resolve("script.jsh"), line + "\nSystem.out.println(\"went\" + \" on\")\n/exit\n");

    assertThat(run(command)).as("%s", screen).isEqualTo(status);
    assertThat(screen).containsOnlyOnce(said).doesNotContain(".java:");
    assertThat(screen.contains("went on")).isEqualTo(goesOn);
  }

  @Test
  void commands_outputIsFull_endWith7() throws Exception {
    assertThat(run("recover --version > /dev/full")).isEqualTo(7);
    assertThat(screen).contains("could not be written");
    assertThat(run("shell - < /dev/null > /dev/full")).isEqualTo(7);
  }

  @Test
  void recover_mistypedHostWithoutDefaultKeys_blamesTheName() throws Exception {
    assertThat(
            run(
                "unset SSH_AUTH_SOCK; HOME=$PWD JDK_JAVA_OPTIONS=-Duser.home=$PWD recover init mistyped.invalid"))
        .isEqualTo(4);
    assertThat(screen).contains("HOST_UNREACHABLE", "does not resolve");
  }

  @Test
  void diagnose_slipsInTheSiteFile_areNamedAlthoughNoHostAnswers() throws Exception {
    Files.writeString(
        folder.resolve("site.yaml"),
        "platform: systemd\nmasters: {a: 127.0.0.10, b: 127.0.0.10}\nbackups: s3://b/p\n");

    assertThat(run("recover diagnose site.yaml --json")).isEqualTo(1);
    assertThat(screen).contains("a and b have the same address", "s3://b/p");
  }

  private int run(String command) throws Exception {
    Path output = folder.resolve("output");
    ProcessBuilder builder =
        new ProcessBuilder("sh", "-c", command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder
        .environment()
        .put(
            "PATH",
            Path.of("target/cluster-recovery/bin").toAbsolutePath() + ":" + System.getenv("PATH"));
    Process process = builder.start();
    try {
      assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
      screen = Files.readString(output);
      return process.exitValue();
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
  }
}

package io.clusterrecovery.cli.prompt;

import static io.clusterrecovery.testkit.internal.machine.TypedTerminal.PROMPT_OR_QUESTION;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.testkit.internal.machine.TypedTerminal;
import io.clusterrecovery.testkit.internal.release.ManualCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Questions, replays and the user's own classes, at a terminal. */
// Takes about 40 s: each case starts the prompt.
class PromptSessionIT {
  /** Each run adds a folder, which outlives a replay as a cluster's state does. */
  private static final String STEP =
      """
      var step = new RecoveryStep<String>() {
        public String operation() { return "count"; }
        public Prepared<String> prepare(RunContext run) {
          return new Prepared<>(Plan.of("count", "here").build(), acting -> "made " + new File("runs", acting.runId().value()).mkdir());
        }
      }
      """;

  @TempDir Path home;

  @Test
  void confirmAndRun_typedOrInAFile_runsOnlyAfterYes() throws IOException {
    Files.writeString(home.resolve("ask.jsh"), "step.confirmAndRun()\n");
    try (TypedTerminal terminal = open()) {
      for (String keys : List.of("no\r", TypedTerminal.CTRL_C, "\u0004")) {
        terminal.type("step.confirmAndRun()", PROMPT_OR_QUESTION);
        terminal.send(keys);
        assertThat(terminal.awaitPrompt()).contains("NOT_CONFIRMED");
      }
      assertThat(runs()).isEmpty();

      for (String line : List.of("step.confirmAndRun()", "/open ask.jsh")) {
        terminal.type(line, PROMPT_OR_QUESTION);
        assertThat(terminal.type("yes")).containsOnlyOnce("made true");
      }
      assertThat(runs()).hasSize(2);

      assertThat(terminal.type("\"got \" + new Scanner(System.in).nextLine()\rwords"))
          .contains("got words");
    }
  }

  @Test
  void replay_byAnyCommand_runsNothingAndKeepsTheVariables() throws IOException {
    try (TypedTerminal terminal = open()) {
      terminal.type("var plan = step.plan()");
      terminal.type("step.run(plan)");

      for (String command :
          List.of("/reload", "/rel -restore", "/env --add-modules java.sql", "/!", "/3", "/-1")) {
        assertThat(terminal.type(command)).as(command).contains("replays no lines");
      }

      assertThat(runs()).hasSize(1);
      assertThat(terminal.type("plan.target()")).contains("\"here\"");
    }
  }

  @Test
  void classPath_givenAtTheStartAndLater_isAddedToTheSdk() throws IOException {
    String all = "List.of(new first.Tool(), new second.Tool(), DnsUpdater.class).size()";
    compileTool("first");
    compileTool("second");
    try (TypedTerminal terminal = open("--class-path", "first")) {
      terminal.type("var result = step.run(step.plan())");
      assertThat(terminal.type("/env --class-path step.jsh"))
          .contains("neither a jar nor a folder");
      terminal.type("/env --class-path second");

      assertThat(terminal.type(all + " + result")).contains("3made true");
      terminal.type("/reset");
      assertThat(terminal.type(all)).contains("==> 3");
      assertThat(runs()).hasSize(1);
    }
  }

  @Test
  void readme_pastedWithoutItsSiteFile_compilesAndFailsOnce() throws IOException {
    try (TypedTerminal terminal = open()) {
      String screen =
          terminal.type(
              ManualCode.find("README.md", "confirmAndRun").strip().replace('\n', '\r'),
              Pattern.compile("\njshell> \\z"));

      assertThat(screen)
          .containsOnlyOnce("|  Exception io.clusterrecovery.")
          .containsPattern("(?s)\\|  Exception .*site\\.yaml")
          .doesNotContain("|  Error");
    }
  }

  private TypedTerminal open(String... options) throws IOException {
    Files.createDirectory(home.resolve("runs"));
    List<String> command =
        new ArrayList<>(
            List.of(Path.of("target/cluster-recovery/bin/shell").toAbsolutePath().toString()));
    command.addAll(List.of(options));
    command.add(Files.writeString(home.resolve("step.jsh"), STEP).toString());
    TypedTerminal terminal =
        new TypedTerminal(
            command,
            home,
            Map.of(
                "JAVA_TOOL_OPTIONS",
                "-Duser.home=" + home,
                "AWS_REGION",
                "us-east-1",
                "AWS_EC2_METADATA_DISABLED",
                "true"),
            Duration.ofMinutes(3));
    terminal.awaitPrompt();
    return terminal;
  }

  private void compileTool(String name) throws IOException {
    Path source =
        Files.writeString(
            home.resolve("Tool.java"), "package %s; public class Tool {}".formatted(name));
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(
                    null,
                    null,
                    null,
                    "-proc:none",
                    "-d",
                    home.resolve(name).toString(),
                    source.toString()))
        .isZero();
  }

  private List<Path> runs() throws IOException {
    try (Stream<Path> runs = Files.list(home.resolve("runs"))) {
      return runs.toList();
    }
  }
}

package io.clusterrecovery.drill;

import static io.clusterrecovery.testkit.internal.machine.TypedTerminal.PROMPT_OR_QUESTION;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.internal.screen.PlanDialog;
import io.clusterrecovery.testkit.internal.machine.ChildJvm;
import io.clusterrecovery.testkit.internal.machine.TypedTerminal;
import io.clusterrecovery.testkit.internal.release.Checkout;
import io.clusterrecovery.testkit.internal.release.ManualCode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A person at {@code bin/drill --practice}, who types the manual's lines with the printed
 * addresses.
 */
final class PracticeSession implements AutoCloseable {
  /** JShell begins the lines of an exception or of a compiler's error with a bar. */
  private static final String COMPLAINT = "(?m)^\\|  (Exception|Error)|REFUSED";

  private static final Pattern HOST = Pattern.compile("(master-\\d) (\\d+(?:\\.\\d+){3})");

  private final Map<String, String> addresses = new HashMap<>();
  private final StringBuilder screen = new StringBuilder();
  private final Path folder;
  private final TypedTerminal terminal;

  PracticeSession(String platform, Path folder) throws IOException {
    this.folder = folder;
    List<String> command =
        ChildJvm.of(
                "-XX:TieredStopAtLevel=1",
                "-Dlaunch.root=" + Checkout.file(""),
                Drill.class.getName())
            .command();
    command.addAll(
        List.of(
            "--practice",
            "--platform",
            platform,
            "--objects",
            "300",
            "--report",
            folder.toString()));
    terminal = new TypedTerminal(command, folder, Map.of(), Duration.ofMinutes(40));
    HOST.matcher(show(terminal.awaitPrompt()))
        .results()
        .forEach(host -> addresses.put(host.group(1), host.group(2)));
  }

  /** Types each line, answers each question with yes, and requires that no line fails. */
  void type(String code) throws IOException {
    for (String line :
        ManualCode.withAddresses(code, name -> requireNonNull(addresses.get(name)))
            .lines()
            .toList()) {
      String answer = show(terminal.type(line, PROMPT_OR_QUESTION));
      while (answer.endsWith(PlanDialog.QUESTION)) {
        answer += show(terminal.type("yes", PROMPT_OR_QUESTION));
      }
      assertThat(answer).doesNotContainPattern(COMPLAINT);
    }
  }

  /**
   * Confirms the plan of a line, presses Ctrl-C within a change, and returns the answer.
   *
   * @param change the words with which the screen announces the change
   * @param hasBegun a command that succeeds on the survivor once the change has an effect
   */
  String interrupt(String line, String change, String hasBegun) throws IOException {
    assertThat(show(terminal.type(line, PROMPT_OR_QUESTION))).endsWith(PlanDialog.QUESTION);
    assertThat(show(terminal.type("yes", Pattern.compile(change + "|" + PROMPT_OR_QUESTION))))
        .doesNotContainPattern(COMPLAINT);
    Tool shell = new Tool(Path.of("sh"), Map.of("LAB_ENV", folder.resolve("lab.env").toString()));
    String ssh = ". \"$LAB_ENV\" && $LAB_ENTER ssh -F \"$LAB_SSH_CONFIG\" master-0 sudo ";
    Retries.repeat(hasBegun, Duration.ofMinutes(2), () -> shell.run("-c", ssh + hasBegun));
    terminal.send(TypedTerminal.CTRL_C);
    return show(terminal.awaitPrompt());
  }

  /** Leaves the prompt, and returns the drill's exit status. */
  int leave() throws IOException, InterruptedException {
    show(terminal.type("/exit", Pattern.compile("\nreport: .*\n")));
    return terminal.awaitExit();
  }

  /** Requires a healthy diagnosis, leaves the prompt, and requires that all checks hold. */
  void finishHealthy() throws IOException, InterruptedException {
    assertThat(show(terminal.type("cluster.diagnose().isHealthy()"))).contains("==> true");
    assertThat(leave()).isZero();
    assertThat(screen)
        .contains("ok   nodes-ready-3", "ok   lost-nodes-gone", "ok   power-cut-nodes");
  }

  String screen() {
    return screen.toString();
  }

  private String show(String text) {
    System.out.print(text);
    screen.append(text);
    return text;
  }

  @Override
  public void close() {
    terminal.close();
  }
}

package io.clusterrecovery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConsoleProgressTest {
  private static final Instant START = Instant.parse("2026-11-25T00:00:00Z");
  private static final Duration LIMIT = Duration.ofMinutes(5);

  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  private final PrintStream out = new PrintStream(bytes, true, UTF_8);

  @Test
  void to_stepThatGoesWell_saysWhatWasDoneAndNothingOfTools() {
    restore(ConsoleProgress.to(out), Outcome.DONE);

    assertThat(printed().lines())
        .containsExactly(
            "     0 s  restore quorum",
            "     2 s    stop etcd on host-1",
            "     9 s    waited 7.0 s: etcd answers",
            "1:05 min  restore quorum: DONE after 1 min 05 s");
  }

  @Test
  void to_stepThatFails_saysTheLastWordsOfTools() {
    restore(ConsoleProgress.to(out), Outcome.FAILED);

    assertThat(printed().lines())
        .endsWith(
            "          | etcdutl: restored", "1:05 min  restore quorum: FAILED after 1 min 05 s");
  }

  @Test
  void to_planWithAWarning_isPrintedForWhoeverDecides() {
    ConsoleProgress console = ConsoleProgress.to(out);
    Plan plan = Plan.of("release", "host-1").warn("3 pods are newer.").build();
    console.on(new Event.Planned(START, "release", Plan.of("look", "host-1").build()));
    console.on(new Event.Planned(START, "release", plan));

    assertThat(printed()).startsWith("WARNING: 3 pods are newer.\n").doesNotContain("look");
  }

  @Test
  void terminal_wait_isOneLineThatIsDrawnOver() {
    ConsoleProgress console = ConsoleProgress.terminal(out);
    console.on(new Event.StepStarted(START, "restore quorum", LIMIT));
    console.on(
        new Event.WaitStarted(START.plusSeconds(2), "restore quorum", "etcd answers", LIMIT));
    console.on(
        new Event.WaitProgress(
            START.plusSeconds(3),
            "restore quorum",
            "etcd answers",
            "connection refused ".repeat(9),
            Duration.ofSeconds(1),
            LIMIT));
    console.on(
        new Event.StepFinished(
            START.plusSeconds(4), "restore quorum", Outcome.DONE, Duration.ofSeconds(4)));

    assertThat(printed())
        .contains(
            "\r\u001b[K     2 s  restore quorum: waiting for: etcd answers (5:00 min at most)\r")
        .contains("at most): connection refused")
        .endsWith("\r\u001b[K     4 s  restore quorum: DONE after 4.0 s\n");
    assertThat(printed().split("[\r\n]"))
        .allMatch(line -> line.replace("\u001b[K", "").length() < 80);
  }

  @Test
  void mute_whileTheRunGoesOn_erasesTheLiveLineAndPrintsNoMore() {
    ConsoleProgress console = ConsoleProgress.terminal(out);
    console.on(new Event.StepStarted(START, "restore quorum", LIMIT));

    console.mute();
    restore(console, Outcome.DONE);

    assertThat(printed()).endsWith("0 s  restore quorum\r\u001b[K").doesNotContain("DONE");
  }

  @Test
  void to_longWait_printsEachLastingReasonOnce() {
    ManualClock clock = new ManualClock();
    RunContext run = RunContext.builder().clock(clock).listener(ConsoleProgress.to(out)).build();

    run.await(
        Wait.named("a host", LIMIT),
        () -> {
          long seconds = clock.elapsed().toSeconds();
          return seconds == 100
              ? Poll.done(true)
              : Poll.notYet(seconds < 3 ? "asked" : seconds < 30 ? "no quota" : "booting");
        });

    assertThat(printed().lines())
        .containsExactly(
            "    23 s    still waiting for: a host. Last seen: no quota",
            "    50 s    still waiting for: a host. Last seen: booting",
            "1:40 min    waited 1 min 40 s: a host");
  }

  @Test
  void to_transfer_isToldWhenTheFileIsThere() {
    ConsoleProgress console = ConsoleProgress.to(out);
    console.on(transfer(1, 50));
    console.on(transfer(2, 100));

    assertThat(printed()).isEqualTo("     1 s    copied s.db (host-1)\n");
  }

  @Test
  void terminal_finishedTransfer_givesTheLineBackToItsStep() {
    ConsoleProgress console = ConsoleProgress.terminal(out).withDetails();
    console.on(new Event.StepStarted(START, "send", LIMIT));
    console.on(transfer(1, 50));
    console.on(transfer(2, 100));

    assertThat(printed().split("copied s.db .host-1.", -1)[1])
        .contains("s  send")
        .doesNotContain("copying");
  }

  @Test
  void terminal_finishedStep_leavesOneLine() {
    restore(ConsoleProgress.terminal(out), Outcome.DONE);

    assertThat(printed()).contains("restore quorum: stop etcd on host-1");
    assertThat(left()).isEqualTo("1:05 min  restore quorum: DONE after 1 min 05 s\n");
  }

  @Test
  void withDetails_onATerminal_leavesTheLinesOfALog() {
    restore(ConsoleProgress.to(out), Outcome.FAILED);
    String log = printed();
    bytes.reset();

    restore(ConsoleProgress.terminal(out).withDetails(), Outcome.FAILED);

    assertThat(left()).isEqualTo(log);
  }

  @Test
  void pausingFor_question_getsAnEmptyLine() {
    ConsoleProgress console = ConsoleProgress.terminal(out);
    Confirmation asking =
        console.pausingFor((step, change) -> {
          out.print("Sure? ");
          return false;
        });
    console.on(new Event.StepStarted(START, "release", LIMIT));

    assertThat(asking.confirms("release", TestStep.FIRST)).isFalse();
    assertThat(left()).isEqualTo("Sure? ");
  }

  @Test
  void skipWarningsOf_printedPlan_onlyNewsAppearAndOnlyOnce() {
    ConsoleProgress console = ConsoleProgress.to(out);
    console.skipWarningsOf(
        Plan.of("restore", "h").warn("Old.").fact("would be lost", "a pod").build());

    for (String loss : List.of("a pod", "a node")) {
      String lacks = "the restored state lacks";
      Plan plan =
          Plan.of("release", "h")
              .warn("Old.")
              .warn("New.")
              .fact(lacks, loss)
              .warn(lacks + ": " + loss)
              .build();
      console.on(new Event.Planned(START, "release", plan));
    }

    assertThat(printed().lines())
        .containsExactly("WARNING: New.", "WARNING: the restored state lacks: a node");
  }

  @Test
  void to_secondRunWithTheSameListener_warnsAgain() {
    ConsoleProgress console = ConsoleProgress.to(out);

    for (String step : List.of("restore", "grow", "restore", "grow")) {
      console.on(new Event.StepStarted(START, step, LIMIT));
      console.on(new Event.Planned(START, step, Plan.of(step, "h").warn("Keep it off.").build()));
    }

    assertThat(printed().lines().filter("WARNING: Keep it off."::equals)).hasSize(2);
  }

  /** {@return the text that stays on a terminal} */
  private String left() {
    return printed().replaceAll("(?md)^.*\u001b\\[K", "");
  }

  private static void restore(ConsoleProgress console, Outcome outcome) {
    String step = "restore quorum";
    console.on(new Event.StepStarted(START, step, LIMIT));
    console.on(new Event.ChangeStarted(START.plusSeconds(2), step, TestStep.FIRST));
    console.on(new Event.Line(START.plusSeconds(3), step, "etcdutl: restored"));
    console.on(
        new Event.WaitFinished(
            START.plusSeconds(9),
            step,
            "etcd answers",
            Outcome.DONE,
            Duration.ofSeconds(7),
            LIMIT));
    console.on(
        new Event.StepFinished(START.plusSeconds(65), step, outcome, Duration.ofSeconds(65)));
  }

  private static Event transfer(int second, long kibibytes) {
    TransferProgress progress = new TransferProgress("s.db", "host-1", kibibytes << 10, 100L << 10);
    return new Event.Transfer(START.plusSeconds(second), "send", progress);
  }

  private String printed() {
    return bytes.toString(UTF_8);
  }

  @Test
  void terminal_waitOfAPlan_leavesNoLineOnThePrompt() {
    ConsoleProgress console = ConsoleProgress.terminal(out);

    console.on(new Event.WaitStarted(START, "plan", "etcd answers", LIMIT));
    console.on(
        new Event.WaitFinished(START, "plan", "etcd answers", Outcome.DONE, Duration.ZERO, LIMIT));

    assertThat(printed()).endsWith("\r\u001b[K");
  }
}

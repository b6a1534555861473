package io.clusterrecovery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Foreign text on each of its ways to a terminal or a log. */
class PrintableTest {
  private static final String ODD = "a\u001b[2J\u009b\u007f\u202e\r\nFORGED";
  private static final Change CHANGE = Change.of("id", ODD, "b" + ODD, ODD, ODD);
  private static final Refusal REFUSAL = new Refusal(Code.UNEXPECTED, ODD, ODD);
  private static final Instant AT = Instant.parse("2026-11-25T00:00:00Z");

  @ParameterizedTest
  @ValueSource(ints = {0, 7, 8, 0x1B, 0x7F, 0x85, 0x9B, 0x61C, 0x200F, 0x2028, 0x202E, 0x2066})
  void line_control_isEscapedOnce(int control) {
    String escaped = "a\\u%04Xb".formatted(control);

    assertThat(Printable.line("a" + (char) control + "b")).isEqualTo(escaped);
    assertThat(Printable.lines("a" + (char) control + "b")).isEqualTo(escaped);
    assertThat(Printable.line(escaped)).isEqualTo(escaped);
  }

  @ParameterizedTest
  @ValueSource(strings = {"größe 東京 😀", "C:\\new", "שלום", "a\u200db"})
  void line_ordinaryText_stays(String text) {
    assertThat(Printable.line(text)).isEqualTo(text);
  }

  @Test
  void lines_layout_staysUnlessItOverwrites() {
    assertThat(Printable.lines("a\tb\r\nc\nd\re")).isEqualTo("a\tb\r\nc\nd\\re");
    assertThat(Printable.line("a\tb\r\nc")).isEqualTo("a\\tb\\r\\nc");
  }

  static List<Object> printed() {
    return List.of(
        CHANGE,
        Change.lines(List.of(CHANGE)),
        REFUSAL,
        new Fact(ODD, ODD),
        new RefusedException(List.of(REFUSAL)),
        new StepFailedException(Code.UNEXPECTED, ODD, List.of(CHANGE), ODD, ODD, null),
        new TimedOutException(ODD, Duration.ZERO, ODD, List.of(CHANGE), ODD, null),
        Command.of("echo", "\u001b[2J"),
        new CommandResult(1, ODD, ODD, Duration.ZERO),
        new CommandResult(1, ODD, ODD, Duration.ZERO).summary(),
        new PrintedLine(PrintedLine.Stream.OUT, ODD, 0),
        new Event.Line(AT, "step", ODD),
        new Decision(AT, Decision.Kind.VOUCHED, ODD, ODD),
        new PreflightReport(Map.of(), List.of(REFUSAL), List.of(ODD)),
        Plan.of("restore", ODD).warn(ODD).fact("would be lost", ODD).change(CHANGE).build(),
        Plan.of("restore", ODD)
            .warn(ODD)
            .fact(ODD, ODD)
            .note(ODD)
            .forced(ODD)
            .change(CHANGE)
            .build()
            .details(),
        Plan.of("restore", ODD).build().toJson());
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("printed")
  void toString_withForeignText_hasNoControlAndNoForgedLine(Object value) {
    assertHarmless(value.toString());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void screensOfARunbook_withForeignNames_haveNoForgedLine(boolean fails, @TempDir Path folder) {
    Path journal = folder.resolve("journal");
    Runbook.Builder builder = Runbook.named(ODD).journal(journal);
    builder.step(ODD, TestStep.following(Plan.of("test", "host-1").change(TestStep.FIRST)));
    builder.step(
        "later " + ODD,
        _ -> fails ? TestStep.refusing(Code.UNEXPECTED, "No.") : TestStep.unchanged("done"));
    Runbook book = builder.build();
    RunbookPlan plan = book.plan();
    Report report = book.run();

    assertThat(
            List.of(
                builder,
                book,
                plan,
                plan.summary(),
                plan.details(),
                report,
                report.summary(),
                RunHistory.read(journal)))
        .map(Object::toString)
        .allSatisfy(text -> {
          assertHarmless(text);
          assertThat(text).doesNotContainPattern("(?m)^ *FORGED");
        });
  }

  /** Approvals hold this fingerprint, which earlier releases gave the plan. */
  @Test
  void fingerprint_withForeignText_isThatOfTheTrueText() {
    assertThat(Plan.of("a", "b").fact("c", ODD).build().fingerprint())
        .isEqualTo("433049c73440c422c8ea2857480ce205");
  }

  @Test
  void accessors_withForeignText_keepIt() {
    assertThat(new RefusedException(List.of(REFUSAL)).found()).isEqualTo(ODD);
    assertThat(Plan.fromJson(Plan.of("a", ODD).build().toJson()).target()).isEqualTo(ODD);
  }

  @Test
  void progress_withForeignText_movesTheCursorOnlyByItself() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    ConsoleProgress console = ConsoleProgress.terminal(new PrintStream(bytes, true, UTF_8));

    console.on(new Event.ChangeStarted(AT, "step", CHANGE));
    console.on(new Event.Line(AT, "step", ODD));
    console.on(new Event.ChangeFinished(AT, "step", CHANGE, Outcome.FAILED, Duration.ZERO));

    assertThat(bytes.toString(UTF_8)).contains("| FORGED");
    assertHarmless(bytes.toString(UTF_8).replace("\r\u001b[K", "").replaceAll("(?m)^ +FORGED", ""));
  }

  private static void assertHarmless(String text) {
    assertThat(text)
        .contains("\\u001B[2J")
        .doesNotContain("\u001b", "\u009b", "\u007f", "\u202e", "\r", "\nFORGED");
  }
}

package io.clusterrecovery.internal.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.FailedRun;
import io.clusterrecovery.ManualClock;
import io.clusterrecovery.Moment;
import io.clusterrecovery.Outcome;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Report;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.TestStep;
import io.clusterrecovery.internal.shared.plan.PlanEntry.MasterOf;
import io.clusterrecovery.internal.shared.plan.PlanEntry.ShownAs;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ReportPageTest {
  private final ManualClock clock = new ManualClock();

  @Test
  void toHtml_anyRun_isOnePageThatLoadsAndRunsNothing() {
    assertThat(FailedRun.report(clock).toHtml())
        .startsWith("<!DOCTYPE html>")
        .contains("<style>", "prefers-color-scheme: dark")
        .doesNotContain("<script", "http:", "https:", "<link", "@import", "url(");
  }

  @Test
  void toHtml_failedRun_saysFoundChangedSoFarAndNext() {
    assertThat(FailedRun.report(clock).toHtml())
        .contains("<h2>UNEXPECTED</h2>", "<dt>found</dt><dd>An unexpected error occurred")
        .contains("<dt>changed so far</dt><dd>stop etcd on host-1</dd>")
        .contains("<dt>unknown</dt><dd>move data on host-1</dd>", "<dt>next step</dt>")
        .contains("not reached", "<dd>forced acceptSnapshotWithoutChecksum</dd>");
  }

  /** Programs can make reports of their own, without events. */
  @Test
  void toHtml_forcedCheckWithoutADecision_isListed() {
    List<String> forced = List.of("acceptSnapshotWithoutChecksum");
    Report report =
        new Report(
            "b",
            "r",
            Outcome.DONE,
            List.of(),
            List.of(),
            forced,
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            Optional.empty(),
            List.of(),
            Map.of(),
            null,
            null);
    assertThat(report.toHtml())
        .contains("<li><code>acceptSnapshotWithoutChecksum</code></li>")
        .doesNotContain("<h2>Decisions");
    assertThat(FailedRun.report(clock).toHtml()).doesNotContain("Forced by the caller");
  }

  @Test
  void toHtml_waitsAndChanges_areShownAgainstTimeAndLimit() {
    assertThat(FailedRun.report(clock).toHtml())
        .contains("4.0 s of 30.0 s", "<meter min=\"0\" max=\"30000\" value=\"4000\">")
        .contains("class=\"wait\" style=\"--at:0.00%;--long:100.00%\"");
  }

  @Test
  void toHtml_textOfOthers_staysText() {
    String evil = "<script>alert('x')</script>\u001b[31m & \"more\"";
    Plan plan = Plan.of("test", evil).fact(evil, evil).note(evil).build();
    Runbook.Builder book = Runbook.named(evil).clock(clock);
    book.step(
        evil,
        TestStep.with(
            plan,
            run -> {
              run.line(evil);
              return "";
            }));
    assertThat(book.build().run().toHtml())
        .doesNotContain("<script", "\u001b", "alert('x')")
        .contains("&lt;script&gt;alert(&#39;x&#39;)&lt;/script&gt;\uFFFD[31m &amp; &quot;more");
  }

  @Test
  void toHtmlIn_frontEnd_hasTheWordsOfItsScreens() {
    Change stop = Change.of("stop", "stop etcd", "10.0.0.1", "as it is", "stopped");
    Plan plan =
        Plan.of("test", "x")
            .warn("Use fromOwnData().")
            .remains("Try fromOwnData().")
            .change(stop)
            .add(new ShownAs("take a backup", "keep a snapshot"))
            .add(new ShownAs("needless step", ""))
            .add(new MasterOf("10.0.0.1", "master-0"))
            .build();
    Runbook.Builder book = Runbook.named("words").clock(clock).confirming((step, change) -> true);
    book.step(
        "take a backup",
        TestStep.with(
            plan,
            run -> {
              run.change(stop, () -> {});
              return "";
            }));

    book.step("needless step", TestStep.with(Plan.of("test", "y").build(), run -> ""));

    assertThat(book.build().run().toHtmlIn(text -> text.replace("fromOwnData()", "<option>")))
        .contains(
            "<dd>confirmed stop etcd on master-0</dd>",
            "<td>stop etcd on master-0</td>",
            "1 of 1",
            "Use &lt;option&gt;.")
        .contains("<li>Try &lt;option&gt;.", "keep a snapshot")
        .containsPattern("title=\"stop etcd on master-0, [^\"]+ from [-0-9: ]{19} \\(DONE\\)\"")
        .doesNotContain("take a backup", "needless step");
  }

  @Test
  void toHtml_nothingBegan_hasNoTimeline() {
    clock.advance(Duration.ofHours(1));
    Runbook.Builder book = Runbook.named("refused").clock(clock);
    book.step("first", TestStep.refusing(Code.DISK_FULL, "No room."));
    assertThat(book.build().run().toHtml())
        .contains("<h2>DISK_FULL</h2>", "<dt>changed so far</dt><dd>nothing</dd>")
        .contains("<h3>Refused</h3>");
  }

  @Test
  void timeline_manyLines_keepsTheFirstAndSaysSo() {
    Runbook.Builder book = Runbook.named("talkative").clock(clock);
    book.step(
        "first",
        TestStep.with(
            Plan.of("test", "x").build(),
            run -> {
              for (int i = 0; i < 1_000; i++) {
                run.line("line " + i);
              }
              return "";
            }));
    assertThat(book.build().run().timeline())
        .filteredOn(moment -> moment.kind() == Moment.Kind.LINE)
        .hasSize(501)
        .last()
        .extracting(Moment::what)
        .isEqualTo("(more lines were not kept)");
  }
}

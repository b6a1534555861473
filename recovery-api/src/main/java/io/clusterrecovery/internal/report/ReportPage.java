package io.clusterrecovery.internal.report;

import io.clusterrecovery.Change;
import io.clusterrecovery.Decision;
import io.clusterrecovery.Moment;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Report;
import io.clusterrecovery.TimeShare;
import io.clusterrecovery.internal.screen.Presenter;
import io.clusterrecovery.internal.shared.files.Resources;
import io.clusterrecovery.internal.shared.files.SdkBuild;
import io.clusterrecovery.internal.text.Durations;
import io.clusterrecovery.internal.text.Html;
import io.clusterrecovery.internal.text.UnknownEffect;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** A report as one HTML page that loads nothing and runs nothing. */
public final class ReportPage {
  private static final String PAGE =
      """
      <!DOCTYPE html>
      <html lang="en">
      <head>
      <meta charset="utf-8">
      <meta name="viewport" content="width=device-width, initial-scale=1">
      <title>%s</title>
      <style>
      %s</style>
      </head>
      <body><main>
      %s</main></body>
      </html>
      """;

  private final Report report;
  private final Presenter presenter;
  private final List<Report.Step> shown;

  private ReportPage(Report report, Presenter presenter) {
    this.report = report;
    this.presenter = presenter;
    this.shown =
        report.steps().stream()
            .filter(step -> !presenter.hides(step.name(), step.outcome()))
            .toList();
  }

  public static String of(Report report, Presenter presenter) {
    String title = Html.text(report.runbook() + ": " + report.outcome());
    return PAGE.formatted(
        title,
        Resources.text(ReportPage.class, "report.css"),
        new ReportPage(report, presenter).body());
  }

  private String body() {
    String steps = shown.stream().map(this::details).collect(Collectors.joining("\n"));
    return head()
        + ReportDecisions.section(report.decisions(), presenter)
        + sums()
        + failure()
        + forced()
        + ReportBars.of(report, shown, presenter)
        + shares()
        + steps
        + tasks(report.remaining().stream().map(presenter::word).toList());
  }

  private String head() {
    return "<header><h1>%s</h1>%s<span class=\"run\">run <code>%s</code></span></header>\n"
        .formatted(
            Html.text(report.runbook()), Html.badge(report.outcome()), Html.text(report.run()));
  }

  private String sums() {
    int changes = report.steps().stream().mapToInt(s -> s.changes().size()).sum();
    long reached = shown.stream().filter(s -> s.started() != null).count();
    Optional<Instant> started =
        report.steps().stream().map(Report.Step::started).filter(Objects::nonNull).findFirst();
    long millis = report.steps().stream().mapToLong(Report.Step::millis).sum();
    return "<section><h2>Summary</h2><dl class=\"sums\">\n"
        + sum("started (UTC)", started.map(ReportPage::time).orElse("never"))
        + sum("took", Durations.words(Duration.ofMillis(millis)))
        + sum("steps", reached + " of " + shown.size())
        + sum("changes", String.valueOf(changes))
        + sum("waits", String.valueOf(report.waits().size()))
        + "</dl><p>Written by the SDK %s.</p></section>\n"
            .formatted(Html.text(SdkBuild.OWN.toString()));
  }

  private static String sum(String name, String value) {
    return "<div>" + Html.term(name, value) + "</div>";
  }

  static String time(Instant at) {
    return at.truncatedTo(ChronoUnit.SECONDS).toString().replace('T', ' ').replace("Z", "");
  }

  private String failure() {
    RecoveryException failure = report.failure();
    if (failure == null) {
      return "";
    }
    String changed =
        report.steps().stream()
            .flatMap(s -> s.changes().stream())
            .map(Change::phrase)
            .collect(Collectors.joining("; "));
    return "<section class=\"failure\"><h2>%s</h2><dl>\n".formatted(failure.code())
        + report.standing().map(now -> Html.term("the cluster", presenter.word(now))).orElse("")
        + Html.term("found", presenter.word(failure.found()))
        + Html.term("changed so far", changed.isEmpty() ? "nothing" : presenter.word(changed))
        + Html.term("unknown", presenter.word(UnknownEffect.of(failure)))
        + Html.term("next step", presenter.word(failure.next()))
        + "</dl></section>\n";
  }

  private String shares() {
    long all = report.timeShares().stream().mapToLong(TimeShare::millis).sum();
    List<List<String>> rows =
        report.timeShares().stream()
            .map(share ->
                List.of(
                    Html.text(share.system()),
                    Durations.words(Duration.ofMillis(share.millis())),
                    Html.meter(share.millis(), all)))
            .toList();
    return rows.isEmpty()
        ? ""
        : "<section><h2>What took the %s</h2>"
                .formatted(ReportDecisions.timeLabel(report.decisions()))
            + Html.table(List.of("waited for", "took", "share"), rows)
            + "</section>\n";
  }

  /** A program can make a report without decisions; then this is the only place for them. */
  private String forced() {
    List<String> decided = report.decisions().stream().map(Decision::what).toList();
    String items =
        report.forced().stream()
            .filter(f -> !decided.contains(f))
            .map(f -> "<li><code>" + Html.text(f) + "</code></li>")
            .collect(Collectors.joining());
    return items.isEmpty()
        ? ""
        : "<section><h2>Forced by the caller</h2><ul>" + items + "</ul></section>\n";
  }

  private String details(Report.Step step) {
    List<Moment> moments =
        report.timeline().stream().filter(m -> m.step().equals(step.name())).toList();
    return ReportStepPart.of(step, moments, presenter);
  }

  private static String tasks(List<String> tasks) {
    return tasks.isEmpty()
        ? ""
        : tasks.stream()
            .map(task -> "<li>" + Html.text(task) + "</li>")
            .collect(
                Collectors.joining(
                    "\n", "<section><h2>What remains to do</h2><ul>\n", "</ul></section>\n"));
  }
}

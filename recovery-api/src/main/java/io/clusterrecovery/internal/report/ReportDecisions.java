package io.clusterrecovery.internal.report;

import io.clusterrecovery.Decision;
import io.clusterrecovery.Printable;
import io.clusterrecovery.internal.screen.Presenter;
import io.clusterrecovery.internal.stored.DecisionText;
import io.clusterrecovery.internal.text.Html;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The decisions at the beginning of a report: who, what, when. */
public final class ReportDecisions {
  private static final String INDENT = " ".repeat(24);

  /** As much as fits beside the time on a terminal with 80 columns. */
  private static final String LINE = "(.{1,56})( |$)";

  private ReportDecisions() {}

  /** One person's decisions, up to the next person's. */
  private record Person(String name, List<Line> lines) {}

  private record Line(Instant at, String what) {}

  /** {@return a heading for each person, and an entry for each decision} */
  public static String text(List<Decision> decisions, Presenter presenter) {
    StringBuilder text = new StringBuilder();
    for (Person person : persons(decisions, presenter)) {
      text.append("Decisions of %s:\n".formatted(Printable.line(person.name())));
      for (Line line : person.lines()) {
        String what = Printable.line(line.what()).replaceAll(LINE, "$1\n" + INDENT).stripTrailing();
        text.append("  %s  %s\n".formatted(line.at(), what));
      }
    }
    return text.toString();
  }

  /**
   * {@return the name of the time that a report's shares add up to} The journal keeps no shares.
   */
  public static String timeLabel(List<Decision> decisions) {
    return decisions.stream().anyMatch(decision -> decision.kind() == Decision.Kind.RESUMED)
        ? "time of the last attempt"
        : "time";
  }

  static String section(List<Decision> decisions, Presenter presenter) {
    return decisions.isEmpty()
        ? ""
        : persons(decisions, presenter).stream()
            .map(ReportDecisions::part)
            .collect(Collectors.joining("", "<section><h2>Decisions (UTC)</h2>\n", "</section>\n"));
  }

  private static String part(Person person) {
    return person.lines().stream()
        .map(line -> Html.term(ReportPage.time(line.at()), line.what()))
        .collect(
            Collectors.joining(
                "",
                "<p class=\"who\">%s</p><dl class=\"facts\">\n".formatted(Html.text(person.name())),
                "</dl>\n"));
  }

  private static List<Person> persons(List<Decision> decisions, Presenter presenter) {
    List<Person> persons = new ArrayList<>();
    for (int i = 0; i < decisions.size(); ) {
      Decision first = decisions.get(i);
      if (persons.isEmpty() || !persons.getLast().name().equals(first.by())) {
        persons.add(new Person(first.by(), new ArrayList<>()));
      }
      int confirmed = confirmed(decisions, i);
      persons.getLast().lines().add(line(first, confirmed, presenter));
      i += Math.max(1, confirmed);
    }
    return persons;
  }

  /** Confirmed changes in a row share a line, because each step lists its changes. */
  private static Line line(Decision first, int confirmed, Presenter presenter) {
    Decision shown =
        new Decision(first.at(), first.kind(), presenter.rename(first.what()), first.by());
    String what =
        confirmed > 1
            ? "confirmed %s changes".formatted(confirmed)
            : DecisionText.words(shown).replaceAll("\\s+", " ");
    return new Line(first.at().truncatedTo(ChronoUnit.SECONDS), presenter.word(what));
  }

  /** {@return how many changes the same person confirmed in a row, from this decision on} */
  private static int confirmed(List<Decision> decisions, int from) {
    String by = decisions.get(from).by();
    return (int)
        decisions.stream()
            .skip(from)
            .takeWhile(d -> d.kind() == Decision.Kind.CONFIRMED && d.by().equals(by))
            .count();
  }
}

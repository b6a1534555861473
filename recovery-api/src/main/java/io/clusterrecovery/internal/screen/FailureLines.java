package io.clusterrecovery.internal.screen;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.Printable;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.Report;
import io.clusterrecovery.TimedOutException;
import io.clusterrecovery.internal.text.Durations;
import io.clusterrecovery.internal.text.UnknownEffect;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Stream;

/** The parts of a failure's message. An exception joins them, and a report gives each a line. */
public final class FailureLines {
  public static final String UNCHANGED = "Refused, nothing was changed.";

  private FailureLines() {}

  /** {@return the lines of a run's failure, with the changes of all these steps} */
  public static List<String> of(
      RecoveryException failure, List<Report.Step> steps, Presenter presenter) {
    String changed = changesOfRun(failure, steps, presenter);
    if (failure instanceof RefusedException refused) {
      return of("The run cannot go on. Changed so far: %s.".formatted(changed), refused.refusals());
    }
    String found =
        failure instanceof TimedOutException late
            ? waited(late.waitingFor(), late.limit(), late.found())
            : failure.found();
    return of(failure.code(), found, changed, UnknownEffect.of(failure), failure.next());
  }

  /** The failure's own changes are named, and the others are counted by their steps. */
  private static String changesOfRun(
      RecoveryException failure, List<Report.Step> steps, Presenter presenter) {
    List<String> parts = new ArrayList<>();
    for (Report.Step step : steps) {
      long count =
          step.changes().stream().filter(change -> !failure.changed().contains(change)).count();
      if (count > 0) {
        parts.add(
            "%s (%s %s)"
                .formatted(
                    presenter.rename(step.name()), count, count == 1 ? "change" : "changes"));
      }
    }
    if (parts.isEmpty() || !failure.changed().isEmpty()) {
      parts.add(FailureLines.listed(failure.changed()));
    }
    return String.join("; ", parts);
  }

  /** {@return the cause of a failure in whole sentences, without changes and advice} */
  public static String finding(RuntimeException failure) {
    if (failure instanceof TimedOutException late) {
      return "It " + waited(late.waitingFor(), late.limit(), late.found());
    }
    return failure instanceof RecoveryException told
        ? told.found()
        : sentence(FailureText.of(failure));
  }

  public static List<String> of(String heading, List<Refusal> refusals) {
    List<String> lines = new ArrayList<>(List.of(heading));
    for (Refusal why : new LinkedHashSet<>(refusals)) {
      lines.add(why.code() + ": " + why.found());
      lines.add("Next: " + why.next());
    }
    return lines;
  }

  private static List<String> of(
      Code code, String found, String changed, String unknown, String next) {
    return Stream.of(
            code + ": " + found,
            "Changed so far: " + changed + ".",
            UnknownEffect.sentence(unknown).stripLeading(),
            "Next: " + next)
        .filter(line -> !line.isEmpty())
        .toList();
  }

  public static String message(
      Code code, String found, List<Change> changed, String unknown, String next) {
    return Printable.line(
        String.join(" ", of(code, found, FailureLines.listed(changed), unknown, next)));
  }

  public static String waited(String waitingFor, Duration limit, String lastSeen) {
    // A limit that earlier waits have used up is zero, or the least that a Wait accepts.
    String how =
        limit.toMillis() <= 1 ? "had no time left to wait" : "waited " + Durations.words(limit);
    return "%s for: %s. Last seen: %s".formatted(how, waitingFor, sentence(lastSeen));
  }

  public static String listed(List<Change> changes) {
    return changes.isEmpty()
        ? "nothing"
        : String.join("; ", changes.stream().map(Change::phrase).toList());
  }

  /** {@return the text with one full stop} */
  public static String sentence(String text) {
    return text.endsWith(".") ? text : text + ".";
  }
}

package io.clusterrecovery.internal.shared.plan;

import io.clusterrecovery.Plan;
import io.clusterrecovery.Testimony;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the SDK's own sentences, where a released type or a stored run has nothing else. The
 * answers choose what a screen shows, and never what a run does. New data belongs in a type, or in
 * {@link PlanNotes}.
 *
 * <p>A stored format that has a grammar has a class of its own: {@code LossText} for the facts of a
 * loss, {@code ChangeSentence} for a change, {@code DecisionText}, {@code TimeText} and {@code
 * ReportTasks} for a report's timeline, and {@link TaskSubject} for tasks in older journals.
 */
public final class StoredTexts {
  /** The line above the tasks of a printed plan or report. */
  public static final String TASKS = "What remains to do:";

  /** The start of a task's first line. */
  public static final String TASK = "  - ";

  /** The name of the facts that list the loss before the controllers are released. */
  public static final String LACKS = "the restored state lacks";

  private static final Pattern SECTION =
      Pattern.compile("(?:^|\n)" + TASKS + "((?:\n  [- ] .*)++)(?:\n?$|(?=\nWARNING: ))");

  private StoredTexts() {}

  /** {@return the tasks at the end of a stored report, or of a text in Temporal's history} */
  public static List<String> tasksIn(String text) {
    Matcher section = SECTION.matcher(text);
    return section.find()
        ? Stream.of(section.group(1).split("\n" + TASK, -1))
            .skip(1)
            .map(task -> task.replaceAll("\n +", " "))
            .toList()
        : List.of();
  }

  /** {@return such a text without its tasks} */
  public static String withoutTasks(String text) {
    return SECTION.matcher(text).replaceFirst("");
  }

  /** {@return whether the witness could not be asked} {@link Testimony} has no state for that. */
  public static boolean isUnasked(Testimony said) {
    return said.state() == Testimony.State.UNKNOWN
        && (said.source().equals(UnaskedWitness.UNNAMED)
            || said.detail().contains(UnaskedWitness.MARK));
  }

  /** {@return whether a plan's fact is the testimony of a witness that does not know} */
  public static boolean isUnknownTestimony(String fact) {
    return fact.endsWith(": " + Testimony.State.UNKNOWN);
  }

  /** {@return whether a plan's warning sums up its facts named {@link #LACKS}} */
  public static boolean isAboutLoss(String warning) {
    return warning.startsWith(LACKS + ": ");
  }

  /** {@return a member's evidence of a crash, as a link quotes it} */
  public static String withoutRestarts(String evidence) {
    return evidence.replaceFirst(", \\d+ restarts$", "");
  }

  /** {@return the revision of the survivor's data in the plan of a restore} */
  public static Optional<Long> survivorRevision(Plan plan) {
    Pattern note = Pattern.compile("^The survivor's own data is at revision (\\d+)");
    return plan.notes().stream()
        .flatMap(text -> note.matcher(text).results())
        .map(found -> Long.valueOf(found.group(1)))
        .findFirst();
  }
}

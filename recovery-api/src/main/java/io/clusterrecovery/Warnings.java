package io.clusterrecovery;

import io.clusterrecovery.internal.shared.Wrapped;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The warnings of one screen, on which each appears once. Not thread-safe. */
final class Warnings {
  /** The release of the controllers repeats the restore's loss, as facts and as a warning. */
  private static final String LACKS = "the restored state lacks";

  private final Set<String> steps = new HashSet<>();
  private final Set<String> shown = new HashSet<>();
  private final Set<String> shownLosses = new HashSet<>();

  /** A step that begins again belongs to another run, whose reader must get all warnings. */
  void beginStep(String step) {
    if (steps.contains(step)) {
      steps.clear();
      shown.clear();
      shownLosses.clear();
    }
    steps.add(step);
  }

  /** Remembers a plan that is on the screen already, for the run that follows it. */
  void skip(Plan printed) {
    steps.clear();
    shown.addAll(printed.warnings());
    shownLosses.addAll(printed.values(PlanSummary.LOSS));
  }

  /** {@return the plan's warnings that the screen does not have yet, ready to print} */
  List<String> takeNew(Plan plan) {
    List<String> lines = new ArrayList<>();
    for (String warning : plan.warnings()) {
      if (!repeatsLoss(warning, plan) && shown.add(warning)) {
        lines.add(Wrapped.of("WARNING: ", reword(warning)));
      }
    }
    return lines;
  }

  private boolean repeatsLoss(String warning, Plan plan) {
    List<String> losses = plan.values(LACKS);
    return warning.startsWith(LACKS + ": ") && !losses.isEmpty() && shownLosses.containsAll(losses);
  }

  /** The stored words are part of fingerprints, so only the screen can have better ones. */
  private static String reword(String warning) {
    return warning.replace("The run waits at most 0 s for this.", "The run does not wait.");
  }
}

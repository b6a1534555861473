package io.clusterrecovery.internal.screen;

import io.clusterrecovery.Plan;
import io.clusterrecovery.internal.shared.plan.FactNames;
import io.clusterrecovery.internal.shared.plan.OpenTasks;
import io.clusterrecovery.internal.stored.StoredFacts;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The warnings of one screen, on which each appears once. Not thread-safe. */
public final class Warnings {

  private final Set<String> steps = new HashSet<>();
  private final Set<String> shown = new HashSet<>();
  private final Set<String> shownLosses = new HashSet<>();

  /** Remembers a plan that is on the screen already, for the run that follows it. */
  public void skip(Plan printed) {
    steps.clear();
    shown.addAll(unsettled(printed));
    shownLosses.addAll(printed.values(FactNames.LOSS));
  }

  /** {@return the plan's warnings that the screen does not have yet, ready to print} */
  public List<String> takeNew(Plan plan, Presenter presenter) {
    List<String> lines = new ArrayList<>();
    for (String warning : unsettled(plan)) {
      if (!repeatsLoss(warning, plan) && shown.add(warning)) {
        lines.add(presenter.wrap("WARNING: ", presenter.rename(warning)));
      }
    }
    return lines;
  }

  private boolean repeatsLoss(String warning, Plan plan) {
    List<String> losses = plan.values(FactNames.LACKS);
    return StoredFacts.isAboutLoss(warning) && !losses.isEmpty() && shownLosses.containsAll(losses);
  }

  /** {@return whether the step was seen before, so that another run has begun} */
  public boolean beginStep(String step) {
    boolean again = steps.contains(step);
    if (again) {
      steps.clear();
      shown.clear();
      shownLosses.clear();
    }
    steps.add(step);
    return again;
  }

  /** Lets a step begin once more in the same run. */
  public void expectAgain(String step) {
    steps.remove(step);
  }

  /** The first plan of a recovery knows what its later steps settle. */
  private static List<String> unsettled(Plan plan) {
    return OpenTasks.without(plan, subject -> OpenTasks.closes(plan, subject)).warnings();
  }
}

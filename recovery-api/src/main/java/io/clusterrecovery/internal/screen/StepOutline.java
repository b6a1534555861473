package io.clusterrecovery.internal.screen;

import io.clusterrecovery.Change;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RunbookPlan;
import io.clusterrecovery.internal.plan.PostponedPlan;
import io.clusterrecovery.internal.plan.StepInputs;
import io.clusterrecovery.internal.plan.StepIntents;
import io.clusterrecovery.internal.shared.text.ShortList;
import io.clusterrecovery.internal.shared.text.Wrapped;
import io.clusterrecovery.internal.stored.StoredFacts;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The steps of a plan without refusals, each in a few words. */
final class StepOutline {
  private static final int FEW_CHANGES = 12;
  private static final int MOST_TARGETS = 12;

  private StepOutline() {}

  static List<String> of(RunbookPlan plan, Presenter presenter) {
    List<RunbookPlan.Ahead> all = presenter.shownSteps(plan);
    List<RunbookPlan.Ahead> busy = all.stream().filter(ahead -> !isIdle(ahead.plan())).toList();
    List<RunbookPlan.Ahead> steps = busy.isEmpty() ? all : busy;
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < steps.size(); i++) {
      RunbookPlan.Ahead ahead = steps.get(i);
      Plan own = ahead.plan();
      String number = "%2s. ".formatted(i + 1);
      if (own == null) {
        lines.add(presenter.wrap(number, presenter.rename(ahead.step()) + intent(plan, ahead)));
      } else if (!own.changes().isEmpty()
          && own.changes().stream().allMatch(AddressLines::covers)) {
        lines.add(presenter.wrap(number, ahead.step()));
        AddressLines.of(own.changes()).forEach(line -> lines.add(presenter.wrap("    - ", line)));
      } else if (isSmall(plan) && own.changes().size() > 1) {
        lines.add(presenter.wrap(number, ahead.step()));
        own.changes().forEach(change -> lines.add(presenter.wrap("    - ", change.phrase())));
      } else {
        lines.add(Wrapped.of(number, ahead.step() + ": " + extent(own, presenter)));
      }
    }
    return lines;
  }

  /** A plan such as that of a rollback would say nothing without its few changes. */
  private static boolean isSmall(RunbookPlan plan) {
    return plan.plans().size() == plan.steps().size()
        && plan.plans().stream().mapToInt(own -> own.changes().size()).sum() <= FEW_CHANGES;
  }

  private static boolean isIdle(@Nullable Plan plan) {
    return plan != null && plan.changes().isEmpty() && PostponedPlan.intentOf(plan).isEmpty();
  }

  private static String intent(RunbookPlan plan, RunbookPlan.Ahead ahead) {
    List<String> inputs = StepInputs.shown(plan, ahead.step());
    String unknown =
        StepInputs.of(plan.plans(), ahead.step()).isEmpty()
            ? ""
            : ": will do what its code decides";
    return StepIntents.of(plan, ahead.step())
            .map(": "::concat)
            .orElse(
                ahead.scope().isEmpty()
                    ? unknown
                    : ": will " + PlanSummary.undescribed(ahead.scope()))
        + (inputs.isEmpty() ? "" : ", with " + String.join("; ", inputs));
  }

  private static String extent(Plan plan, Presenter presenter) {
    List<Change> changes = plan.changes();
    if (changes.isEmpty()) {
      return PostponedPlan.intentOf(plan).map("will try to "::concat).orElse("nothing to change");
    }
    if (changes.size() == 1) {
      return presenter.word(changes.get(0).phrase());
    }
    List<String> targets =
        changes.stream()
            .map(change -> StoredFacts.target(presenter.word(change.on())).name())
            .distinct()
            .toList();
    return "%s changes on %s".formatted(changes.size(), ShortList.of(targets, MOST_TARGETS));
  }
}

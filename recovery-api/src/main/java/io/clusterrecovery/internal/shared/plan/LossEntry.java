package io.clusterrecovery.internal.shared.plan;

import io.clusterrecovery.Loss;
import io.clusterrecovery.Plan;
import io.clusterrecovery.internal.json.Json;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** A {@link Loss}, as a plan's notes and its JSON have it. */
public record LossEntry(String kind, Loss.Effect effect, long count, boolean exact, String text) {
  /** The name of the facts that state a loss in words. */
  public static final String FACT = "would be lost";

  public static LossEntry counted(String kind, Loss.Effect effect, long count, boolean exact) {
    return new LossEntry(
        kind,
        effect,
        count,
        exact,
        "%s: %s%s %s".formatted(kind, exact ? "" : "at least ", count, words(effect)));
  }

  public static LossEntry uncounted(String text) {
    return new LossEntry("writes", Loss.Effect.UNKNOWN, 0, false, text);
  }

  public static String words(Loss.Effect effect) {
    return switch (effect) {
      case DISAPPEARS -> "will disappear";
      case REVERTS -> "will get older content";
      case RETURNS -> "will come back";
      case UNKNOWN -> "will be lost";
    };
  }

  public void addTo(Plan.Builder plan) {
    plan.note(PlanNotes.LOSS_ENTRY.of(Json.write(this)));
  }

  /**
   * {@return all losses of a plan} A loss that the plan states only in words is uncounted, as is
   * each one in a plan of an earlier release.
   */
  public static List<LossEntry> in(Plan plan) {
    List<LossEntry> entries =
        PlanNotes.LOSS_ENTRY.in(plan).stream()
            .map(json -> Json.read(json, LossEntry.class))
            .toList();
    Set<String> texts = new LinkedHashSet<>(PlanNotes.LOSS.in(plan));
    if (entries.isEmpty() && PlanNotes.OTHER_VERSION.isIn(plan)) {
      plan.facts().stream()
          .filter(fact -> fact.name().equals(FACT))
          .forEach(fact -> texts.add(fact.value()));
    }
    PlanNotes.NO_LOSS.in(plan).forEach(texts::remove);
    entries.forEach(entry -> texts.remove(entry.text()));
    return Stream.concat(entries.stream(), texts.stream().map(LossEntry::uncounted))
        .distinct()
        .toList();
  }
}

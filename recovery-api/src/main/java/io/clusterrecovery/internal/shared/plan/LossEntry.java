package io.clusterrecovery.internal.shared.plan;

import io.clusterrecovery.Loss;
import io.clusterrecovery.Plan;
import io.clusterrecovery.internal.shared.plan.PlanEntry.GrowingLoss;
import io.clusterrecovery.internal.shared.plan.PlanEntry.NoLoss;
import io.clusterrecovery.internal.shared.plan.PlanEntry.OtherVersion;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** A {@link Loss}, as a plan's entries and its JSON have it. */
public record LossEntry(String kind, Loss.Effect effect, long count, boolean exact, String text)
    implements PlanEntry {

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

  public void addTo(Plan.Builder plan) {
    plan.add(this);
  }

  public static String words(Loss.Effect effect) {
    return switch (effect) {
      case DISAPPEARS -> "will disappear";
      case REVERTS -> "will get older content";
      case RETURNS -> "will come back";
      case UNKNOWN -> "will be lost";
    };
  }

  /**
   * {@return all losses of a plan} A loss that the plan states only in words is uncounted, as is
   * each one in a plan of an earlier release.
   */
  public static List<LossEntry> in(Plan plan) {
    List<LossEntry> entries = plan.all(LossEntry.class);
    Set<String> texts = new LinkedHashSet<>();
    plan.all(GrowingLoss.class).forEach(loss -> texts.add(loss.what()));
    if (entries.isEmpty() && plan.has(OtherVersion.class)) {
      plan.facts().stream()
          .filter(fact -> fact.name().equals(FactNames.LOSS))
          .forEach(fact -> texts.add(fact.value()));
    }
    plan.all(NoLoss.class).forEach(none -> texts.remove(none.words()));
    entries.forEach(entry -> texts.remove(entry.text()));
    return Stream.concat(entries.stream(), texts.stream().map(LossEntry::uncounted))
        .distinct()
        .toList();
  }
}

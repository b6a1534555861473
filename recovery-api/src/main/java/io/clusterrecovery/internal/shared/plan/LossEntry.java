package io.clusterrecovery.internal.shared.plan;

import io.clusterrecovery.Loss;
import io.clusterrecovery.Plan;
import io.clusterrecovery.internal.shared.plan.PlanEntry.GrowingLoss;
import io.clusterrecovery.internal.shared.plan.PlanEntry.NoLoss;
import io.clusterrecovery.internal.shared.plan.PlanEntry.OtherVersion;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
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

  /** {@return the loss that a step has brought about, once it has carried this plan out} */
  public static List<LossEntry> after(Plan plan) {
    return Stream.concat(
            in(plan).stream(), plan.all(PlanEntry.Lost.class).stream().map(PlanEntry.Lost::loss))
        .toList();
  }

  /** {@return a line for after the restore that names these losses, if there are any} */
  public static Optional<String> tellInThePast(List<Loss> losses) {
    return losses.isEmpty()
        ? Optional.empty()
        : Optional.of(
            losses.stream()
                .map(loss -> loss.text().replace(words(loss.effect()), pastWords(loss.effect())))
                .collect(Collectors.joining("; ", "lost: ", "")));
  }

  private static String pastWords(Loss.Effect effect) {
    return switch (effect) {
      case DISAPPEARS -> "disappeared";
      case REVERTS -> "got older content";
      case RETURNS -> "came back";
      case UNKNOWN -> "lost";
    };
  }
}

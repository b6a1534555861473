package io.clusterrecovery.internal.shared.plan;

import io.clusterrecovery.Fact;
import io.clusterrecovery.Plan;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Advised;
import java.util.List;
import java.util.function.Supplier;

/**
 * Marks the planning that follows an acceptance, and gives it the accepted facts. A step may then
 * shorten its wait for a host that the person has seen silent. The mark covers only the calling
 * thread.
 */
public final class Replanning {
  private record Accepted(List<Plan> plans, boolean tentative) {}

  private static final ThreadLocal<Accepted> ACCEPTED =
      ThreadLocal.withInitial(() -> new Accepted(List.of(), false));

  private Replanning() {}

  public static <T> T run(List<Plan> accepted, Supplier<T> planning) {
    return run(new Accepted(accepted, false), planning);
  }

  private static <T> T run(Accepted accepted, Supplier<T> planning) {
    Accepted outer = ACCEPTED.get();
    ACCEPTED.set(accepted);
    try {
      return planning.get();
    } finally {
      ACCEPTED.set(outer);
    }
  }

  /**
   * Plans for an accepted fingerprint. The caller must discard a plan with another one, and never
   * show it.
   */
  public static <T> T runTentatively(Supplier<T> planning) {
    return run(new Accepted(List.of(), true), planning);
  }

  /** {@return whether the plan counts only if its facts turn out to be the accepted ones} */
  public static boolean isTentative() {
    return ACCEPTED.get().tentative();
  }

  /** {@return the facts of the accepted plans; none during a first planning} */
  public static List<Fact> acceptedFacts() {
    return ACCEPTED.get().plans().stream().flatMap(plan -> plan.facts().stream()).toList();
  }

  /** {@return whether the accepted plans have advised this setting} */
  public static boolean wasAdvised(Setting setting) {
    return acceptedEntries(Advised.class).contains(new Advised(setting.name()));
  }

  public static <T extends PlanEntry> List<T> acceptedEntries(Class<T> kind) {
    return Plans.all(ACCEPTED.get().plans(), kind).toList();
  }
}

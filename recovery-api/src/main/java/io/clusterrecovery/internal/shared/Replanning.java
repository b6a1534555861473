package io.clusterrecovery.internal.shared;

import io.clusterrecovery.Fact;
import io.clusterrecovery.Plan;
import java.util.List;
import java.util.function.Supplier;

/**
 * Marks the planning that follows an acceptance, and gives it the accepted facts. A step may then
 * shorten its wait for a host that the person has seen silent. The mark covers only the calling
 * thread.
 */
public final class Replanning {
  private static final ThreadLocal<List<Plan>> ACCEPTED = ThreadLocal.withInitial(List::of);

  private Replanning() {}

  public static <T> T run(List<Plan> accepted, Supplier<T> planning) {
    List<Plan> outer = ACCEPTED.get();
    ACCEPTED.set(accepted);
    try {
      return planning.get();
    } finally {
      ACCEPTED.set(outer);
    }
  }

  /** {@return the facts of the accepted plans; none during a first planning} */
  public static List<Fact> acceptedFacts() {
    return ACCEPTED.get().stream().flatMap(plan -> plan.facts().stream()).toList();
  }

  /** {@return whether the accepted plans have advised this setting} */
  public static boolean wasAdvised(Setting setting) {
    return acceptedNotes(PlanNotes.ADVISED).contains(setting.name());
  }

  public static List<String> acceptedNotes(PlanNotes kind) {
    return ACCEPTED.get().stream().flatMap(plan -> kind.in(plan).stream()).toList();
  }
}

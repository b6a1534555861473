package io.clusterrecovery.internal.shared.plan;

import io.clusterrecovery.Fact;
import io.clusterrecovery.Plan;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/**
 * Ends the acceptance of a plan whose loss grows while the cluster works, although its facts stay
 * the same. The end is a fact, so the fingerprint covers it. It is a whole hour, one to two hours
 * ahead, so that two processes arrive at the same.
 */
public final class Expiry {
  private static final Duration STEP = Duration.ofHours(1);

  private Expiry() {}

  /**
   * {@return the fact for a plan that is made now} That of an accepted plan stays while it holds.
   * Call this on the thread that plans the step.
   */
  public static Fact at(Instant now) {
    Instant latest = now.truncatedTo(ChronoUnit.HOURS).plus(STEP.multipliedBy(2));
    Fact earlier = until(latest.minus(STEP));
    return Replanning.acceptedFacts().contains(earlier) ? earlier : until(latest);
  }

  /** {@return the plans as they were an hour earlier; none unless one of them expires} */
  public static List<Plan> anHourEarlier(List<Plan> plans) {
    if (!applies(plans)) {
      return List.of();
    }
    return plans.stream()
        .map(plan -> Plans.withFacts(plan, plan.facts().stream().map(Expiry::earlier).toList()))
        .toList();
  }

  public static boolean applies(List<Plan> plans) {
    return plans.stream().anyMatch(plan -> !plan.values(FactNames.EXPIRES).isEmpty());
  }

  private static Fact earlier(Fact fact) {
    return fact.name().equals(FactNames.EXPIRES)
        ? until(Instant.parse(fact.value()).minus(STEP))
        : fact;
  }

  private static Fact until(Instant end) {
    return new Fact(FactNames.EXPIRES, end.toString());
  }
}

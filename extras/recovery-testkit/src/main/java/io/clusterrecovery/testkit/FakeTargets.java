package io.clusterrecovery.testkit;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.TargetPool;
import io.clusterrecovery.testkit.internal.fakes.FakeHealth;
import io.clusterrecovery.testkit.internal.fakes.FakeTargetsStep;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * A balancer's targets in memory. One that is added becomes healthy when it is looked at again,
 * unless it was said that it never does. Thread-safe.
 */
public final class FakeTargets implements TargetPool {
  /** The default limit of the wait for healthy targets: 60 seconds. */
  public static final Duration DEFAULT_LIMIT = Duration.ofSeconds(60);

  private final FakeHealth health;
  private Duration limit = DEFAULT_LIMIT;

  private FakeTargets(FakeHealth health) {
    this.health = health;
  }

  /** {@return a balancer with these targets, all healthy} */
  public static FakeTargets of(String... addresses) {
    return new FakeTargets(new FakeHealth(List.of(addresses)));
  }

  /**
   * Says that a target is not healthy, and never becomes so; whether it is there yet or not.
   *
   * @return these targets
   */
  public FakeTargets unhealthy(String address) {
    health.neverHealthy(requireNonNull(address, "address"));
    return this;
  }

  /**
   * Sets how long a step waits until new targets are healthy.
   *
   * @return these targets
   */
  public synchronized FakeTargets limit(Duration time) {
    limit = requireNonNull(time, "time");
    return this;
  }

  /**
   * {@return the addresses that are targets, in order, and whether the balancer calls them healthy}
   */
  public Map<String, Boolean> targets() {
    return health.targets();
  }

  @Override
  public RecoveryStep<Map<String, Boolean>> serving(List<String> targets, List<String> leaving) {
    if (targets.isEmpty()) {
      throw new IllegalArgumentException("no target is named");
    }
    if (targets.stream().anyMatch(leaving::contains)) {
      throw new IllegalArgumentException("both serving and leaving: " + targets + ", " + leaving);
    }
    return new FakeTargetsStep(health, List.copyOf(targets), List.copyOf(leaving), limit());
  }

  private synchronized Duration limit() {
    return limit;
  }

  /** {@return all of them with their health} */
  @Override
  public String toString() {
    return health.toString();
  }
}

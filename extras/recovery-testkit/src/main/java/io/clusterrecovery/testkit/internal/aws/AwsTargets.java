package io.clusterrecovery.testkit.internal.aws;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/** The targets of every target group with their health, keyed by id and port as ELBv2 does. */
public final class AwsTargets {
  /** A registered target; one that drains is gone once its time is up. */
  record Entry(AwsHealth health, String zone, long goneAtNanos) {}

  private final Duration drain;
  private final LongSupplier nanoTime;
  private final Map<String, Duration> delays = new HashMap<>();
  private final Map<String, Map<AwsTarget, Entry>> groups = new LinkedHashMap<>();
  private final Map<AwsTarget, Long> firstCheckAtNanos = new HashMap<>();
  private Duration firstCheckDelay = Duration.ZERO;

  public AwsTargets(Duration drain, LongSupplier nanoTime) {
    this.drain = drain;
    this.nanoTime = nanoTime;
  }

  /** Leaves each target that is registered from now on unchecked for so long. */
  public synchronized void delayFirstChecks(Duration delay) {
    firstCheckDelay = delay;
  }

  public synchronized void register(String group, AwsTarget target, String zone) {
    Map<AwsTarget, Entry> entries = groups.computeIfAbsent(group, g -> new LinkedHashMap<>());
    Entry present = entries.get(target);
    if (present == null || present.health().state() == AwsHealth.State.DRAINING) {
      entries.put(target, new Entry(AwsHealth.REGISTERED, zone, 0));
      firstCheckAtNanos.put(target, nanoTime.getAsLong() + firstCheckDelay.toNanos());
    }
  }

  /** Does nothing, as ELBv2 does, when the group has no such target. */
  synchronized void deregister(String group, AwsTarget target) {
    long gone = nanoTime.getAsLong() + delay(group).toNanos();
    entries(group)
        .computeIfPresent(
            target,
            (t, entry) ->
                entry.health().state() == AwsHealth.State.DRAINING
                    ? entry
                    : new Entry(AwsHealth.DRAINING, entry.zone(), gone));
  }

  synchronized void setDelay(String group, Duration delay) {
    delays.put(group, delay);
  }

  /** A target drains for this whole time, also if it has no connections. */
  synchronized Duration delay(String group) {
    return delays.getOrDefault(group, drain);
  }

  synchronized Map<AwsTarget, Entry> of(String group) {
    forgetDrained();
    return new LinkedHashMap<>(entries(group));
  }

  public synchronized List<AwsTarget> healthy(String group) {
    return of(group).entrySet().stream()
        .filter(target -> target.getValue().health().healthy())
        .map(Map.Entry::getKey)
        .toList();
  }

  /**
   * Every target whose checks have begun; each is checked once, whatever the number of its groups.
   */
  synchronized Set<AwsTarget> checked() {
    forgetDrained();
    Set<AwsTarget> all = new LinkedHashSet<>();
    groups.values().forEach(group -> all.addAll(group.keySet()));
    long now = nanoTime.getAsLong();
    all.removeIf(target -> now - firstCheckAtNanos.getOrDefault(target, now) < 0);
    return all;
  }

  synchronized void update(AwsTarget target, UnaryOperator<AwsHealth> change) {
    for (Map<AwsTarget, Entry> group : groups.values()) {
      group.computeIfPresent(
          target, (t, e) -> new Entry(change.apply(e.health()), e.zone(), e.goneAtNanos()));
    }
  }

  private Map<AwsTarget, Entry> entries(String group) {
    return groups.getOrDefault(group, new LinkedHashMap<>());
  }

  private void forgetDrained() {
    long now = nanoTime.getAsLong();
    for (Map<AwsTarget, Entry> group : groups.values()) {
      group
          .values()
          .removeIf(entry ->
              entry.health().state() == AwsHealth.State.DRAINING && now - entry.goneAtNanos() >= 0);
    }
  }
}

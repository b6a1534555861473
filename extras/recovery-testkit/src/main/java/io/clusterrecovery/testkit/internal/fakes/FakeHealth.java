package io.clusterrecovery.testkit.internal.fakes;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The targets of a balancer in memory, and which of them are healthy. Thread-safe. */
public final class FakeHealth {
  private final Map<String, Boolean> healthy = new TreeMap<>();
  private final Set<String> sick = new HashSet<>();

  public FakeHealth(List<String> targets) {
    targets.forEach(address -> healthy.put(address, true));
  }

  public synchronized void neverHealthy(String address) {
    sick.add(address);
    healthy.computeIfPresent(address, (any, was) -> false);
  }

  public synchronized Map<String, Boolean> targets() {
    return Collections.unmodifiableMap(new TreeMap<>(healthy));
  }

  synchronized void add(String address) {
    healthy.put(address, false);
  }

  synchronized void remove(String address) {
    healthy.remove(address);
  }

  /** A look at which those that were added since the last one are healthy by now. */
  synchronized List<String> unhealthyOf(List<String> addresses) {
    List<String> not =
        addresses.stream().filter(a -> !healthy.getOrDefault(a, false)).sorted().toList();
    not.stream().filter(a -> !sick.contains(a)).forEach(a -> healthy.replace(a, true));
    return not;
  }

  @Override
  public synchronized String toString() {
    return "fake targets, healthy or not: " + healthy;
  }
}

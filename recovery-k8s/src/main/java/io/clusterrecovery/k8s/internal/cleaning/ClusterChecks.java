package io.clusterrecovery.k8s.internal.cleaning;

import io.clusterrecovery.k8s.CheckResult;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Runs checks on a cluster. The time in the settings is by the API server's clock. */
public record ClusterChecks(KubeApi api, CleanSettings settings, List<ClusterCheck<?>> checks) {
  /** All checks, in the order in which things are mended. */
  private static final List<ClusterCheck<?>> CHECKS =
      List.of(
          new BlockingWebhooks(),
          new StaleNodes(),
          new DeadLeaders(),
          new LeaderLocks(),
          new StoreLeases(),
          new ApiEndpoints(),
          new SignerPod(),
          new StoreAlarms(),
          new WatchCaches(),
          new DegradedOperators());

  public ClusterChecks {
    checks = checks.stream().<ClusterCheck<?>>map(ClusterCheck::forOneCleaning).toList();
  }

  /**
   * {@return the checks of these names, or all if there is no name}
   *
   * @throws IllegalArgumentException if a name is of no check
   */
  public static List<ClusterCheck<?>> checks(Set<String> names) {
    Set<String> known = CHECKS.stream().map(ClusterCheck::name).collect(Collectors.toSet());
    if (!known.containsAll(names)) {
      throw new IllegalArgumentException(
          "there is no such check among %s; the checks are %s"
              .formatted(new TreeSet<>(names), new TreeSet<>(known)));
    }
    return CHECKS.stream().filter(c -> names.isEmpty() || names.contains(c.name())).toList();
  }

  public Map<ClusterCheck<?>, Diagnosis> all() {
    Map<ClusterCheck<?>, Diagnosis> seen = new LinkedHashMap<>();
    checks.forEach(check -> seen.put(check, check.look(api, settings)));
    return seen;
  }

  /** {@return that remedy as it is now, if it is still needed} */
  Optional<Remedy> again(ClusterCheck<?> check, Remedy remedy) {
    return check.look(api, settings).remedies().stream()
        .filter(now -> now.change().id().equals(remedy.change().id()))
        .findFirst();
  }

  static List<CheckResult> results(Map<ClusterCheck<?>, Diagnosis> seen) {
    return seen.entrySet().stream()
        .map(e -> new CheckResult(e.getKey().name(), e.getValue().facts(), e.getValue().verdict()))
        .toList();
  }
}

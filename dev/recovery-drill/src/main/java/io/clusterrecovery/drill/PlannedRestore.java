package io.clusterrecovery.drill;

import io.clusterrecovery.Event;
import io.clusterrecovery.EventListener;
import io.clusterrecovery.Fact;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RecoveryPart;
import io.clusterrecovery.Report;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects the plans' statements about the restore, which the drill compares with the result. */
final class PlannedRestore implements EventListener {
  static final String STEP = RecoveryPart.RESTORE.title();

  private final Map<String, Plan> plans = new ConcurrentHashMap<>();

  @Override
  public void on(Event event) {
    if (event instanceof Event.Planned planned) {
      plans.merge(
          planned.step(), planned.plan(), (first, later) -> first.satisfied() ? later : first);
    }
  }

  /** Takes the plans of a run in another process. */
  void addPlansOf(Report report) {
    report
        .steps()
        .forEach(step ->
            Optional.ofNullable(step.plan()).ifPresent(plan -> plans.put(step.name(), plan)));
  }

  /** The configmaps that the plan called lost, in the words of {@link #asPlanned}. */
  Set<String> lostConfigMaps() {
    return facts(STEP)
        .filter(fact -> fact.name().equals("would be lost"))
        .map(Fact::value)
        .filter(value -> value.matches("\\w+ configmaps .*"))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** The same of what was really written, by key. */
  static Set<String> asPlanned(Map<String, String> written) {
    return written.entrySet().stream()
        .map(e -> e.getValue() + " configmaps " + name(e.getKey()))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static String name(String key) {
    return key.replaceFirst("^/[^/]+/configmaps/", "");
  }

  /** Whether the restore that was asked for once more had nothing to do, and said so. */
  static Check restoredOnce(Plan again) {
    boolean told = again.facts().stream().anyMatch(fact -> fact.name().equals("already restored"));
    return new Check(
        "restored-once",
        again.satisfied() && told,
        "planned again: %d changes, %d refusals, %s"
            .formatted(
                again.changes().size(),
                again.refusals().size(),
                told ? "already restored" : "without a word why"));
  }

  private Stream<Fact> facts(String step) {
    Plan plan = plans.get(step);
    return plan == null ? Stream.of() : plan.facts().stream();
  }
}

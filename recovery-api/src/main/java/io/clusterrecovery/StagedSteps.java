package io.clusterrecovery;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Sorts the steps of a recovery by their {@link Stage}s and needs. Does no I/O.
 *
 * @param written the steps, with DNS and load balancer in one step each
 */
record StagedSteps(RecoverySettings<?> recovery, List<Staged> written, CloudSteps cloud) {
  /** A step and its stage. The steps of one stage run in the order in which they were added. */
  record Staged(Stage stage, RunbookStep<?> step) {
    String name() {
      return step.ref().name();
    }
  }

  /** {@return the order that a caller has set, in which each step needs all earlier ones} */
  List<RunbookStep<?>> sortPlain() {
    return sort(written, false).stream().<RunbookStep<?>>map(step -> step.needing(null)).toList();
  }

  List<RunbookStep<?>> sortEarly() {
    return sortSplit(CloudSteps.INTENTS.keySet());
  }

  /** {@return the steps in this order; empty if they have other names, or a need would be unmet} */
  Optional<List<RunbookStep<?>>> sortLike(List<String> names) {
    List<RunbookStep<?>> plain = sortPlain();
    if (names.equals(RunbookStep.names(plain))) {
      return Optional.of(plain);
    }
    List<RunbookStep<?>> steps = new ArrayList<>(sortSplit(names));
    steps.sort(Comparator.comparingInt(step -> names.indexOf(step.ref().name())));
    boolean possible =
        RunbookStep.names(steps).equals(names)
            && steps.stream()
                .allMatch(step -> isReady(step, steps.subList(steps.indexOf(step), steps.size())));
    return possible ? Optional.of(steps) : Optional.empty();
  }

  private List<RunbookStep<?>> sortSplit(Collection<String> wanted) {
    return sort(cloud.split(written, wanted), cloud.canBalancerWait(wanted));
  }

  private List<RunbookStep<?>> sort(List<Staged> steps, boolean lateBalancer) {
    List<RunbookStep<?>> left = new ArrayList<>();
    steps.stream()
        .sorted(Comparator.comparing(Staged::stage))
        .forEachOrdered(one -> left.add(one.step().needing(needsOf(one, steps, lateBalancer))));
    List<RunbookStep<?>> sorted = new ArrayList<>();
    while (!left.isEmpty()) {
      RunbookStep<?> next =
          left.stream()
              .filter(step -> isReady(step, left))
              .findFirst()
              .orElseThrow(() ->
                  new IllegalStateException(
                      "some of these steps need each other: " + RunbookStep.names(left)));
      left.remove(next);
      sorted.add(next);
    }
    return sorted;
  }

  private static boolean isReady(RunbookStep<?> step, List<RunbookStep<?>> left) {
    return RunbookStep.names(left).stream().noneMatch(step::hasNeedOf);
  }

  private Set<String> needsOf(Staged one, List<Staged> steps, boolean lateBalancer) {
    Set<Stage> stages = one.stage().allNeeds(recovery, lateBalancer);
    for (RecoveryPart part : recovery.needsOf(one.name())) {
      Stage needed = Stage.of(part, recovery.order());
      stages.add(needed);
      stages.addAll(needed.allNeeds(recovery, lateBalancer));
    }
    return steps.stream()
        .filter(other ->
            other.stage() == one.stage()
                ? steps.indexOf(other) < steps.indexOf(one)
                : stages.contains(other.stage()))
        .map(Staged::name)
        .collect(Collectors.toSet());
  }
}

package io.clusterrecovery;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The results of earlier steps. Not thread-safe. */
public final class Results {
  private final Map<StepRef<?>, Object> values = new HashMap<>();

  private final List<RunbookPlan.Ahead> plannedBefore;

  Results() {
    this(List.of());
  }

  /** For a step that is planned before the earlier ones have run. */
  Results(List<RunbookPlan.Ahead> plannedBefore) {
    this.plannedBefore = List.copyOf(plannedBefore);
  }

  List<RunbookPlan.Ahead> plannedBefore() {
    return plannedBefore;
  }

  /**
   * {@return the result of that step}
   *
   * @throws IllegalStateException if the step has not run yet
   */
  @SuppressWarnings("unchecked")
  public <R> R get(StepRef<R> step) {
    Object value = values.get(step);
    if (value == null) {
      throw new IllegalStateException("step '" + step.name() + "' has not run yet");
    }
    return (R) value;
  }

  Map<StepRef<?>, Object> all() {
    return values;
  }

  boolean has(StepRef<?> step) {
    return values.containsKey(step);
  }

  void put(StepRef<?> step, Object value) {
    values.put(step, value);
  }

  @Override
  public String toString() {
    return "results of "
        + String.join(", ", values.keySet().stream().map(StepRef::name).sorted().toList());
  }
}

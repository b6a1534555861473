package io.clusterrecovery.etcd.internal.platform;

import io.clusterrecovery.Change;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RunContext;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Changes in their order, with the code that makes them. A plan and its run come from the same
 * value, so they cannot differ.
 */
public record Actions(List<Change> changes, Consumer<RunContext> act) {
  public static final Actions NONE = unplanned(run -> {});

  public static Actions of(Change change, Consumer<RunContext> act) {
    return new Actions(List.of(change), run -> run.change(change, () -> act.accept(run)));
  }

  /**
   * {@return work that a plan does not list, such as a check or the removal of a temporary file}
   */
  public static Actions unplanned(Consumer<RunContext> act) {
    return new Actions(List.of(), act);
  }

  public Actions then(Actions next) {
    return new Actions(
        Stream.concat(changes.stream(), next.changes.stream()).toList(), act.andThen(next.act));
  }

  public Actions onlyIf(boolean needed) {
    return needed ? this : NONE;
  }

  /** Adds the changes to a plan, and returns the code that makes them. */
  public Consumer<RunContext> addTo(Plan.Builder plan) {
    changes.forEach(plan::change);
    return act;
  }
}

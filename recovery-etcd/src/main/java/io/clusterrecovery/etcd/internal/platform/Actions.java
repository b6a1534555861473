package io.clusterrecovery.etcd.internal.platform;

import io.clusterrecovery.Change;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.internal.shared.plan.Permissions;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Changes in their order, with the code that makes them. A plan and its run come from the same
 * value, so they cannot differ.
 */
public final class Actions {

  public static final Actions NONE = unplanned(run -> {});

  private final List<Change> changes;

  /** Also takes a check for the first change. */
  private final BiConsumer<RunContext, Runnable> act;

  public Actions(List<Change> changes, Consumer<RunContext> act) {
    this(
        changes,
        (run, check) -> {
          check.run();
          act.accept(run);
        });
  }

  private Actions(List<Change> changes, BiConsumer<RunContext, Runnable> act) {
    this.changes = changes;
    this.act = act;
  }

  /** {@return a change that root commands on its host make, from the step's own threads} */
  public static Actions of(Change change, Consumer<RunContext> act) {
    return new Actions(
        List.of(change),
        (run, check) -> {
          Permissions.of(run).provenByCommands(change);
          run.change(
              change,
              () -> {
                try {
                  check.run();
                } catch (RecoveryException e) {
                  run.markUndone(change);
                  throw e;
                }
                act.accept(run);
              });
        });
  }

  /**
   * {@return work that a plan does not list, such as a check or the removal of a temporary file}
   */
  public static Actions unplanned(Consumer<RunContext> act) {
    return new Actions(List.of(), act);
  }

  public List<Change> changes() {
    return changes;
  }

  public Consumer<RunContext> act() {
    return run -> act.accept(run, Actions::checkNothing);
  }

  public Actions then(Actions next) {
    return new Actions(
        Stream.concat(changes.stream(), next.changes.stream()).toList(),
        (run, check) -> {
          act.accept(run, changes.isEmpty() ? Actions::checkNothing : check);
          next.act.accept(run, changes.isEmpty() ? check : Actions::checkNothing);
        });
  }

  /**
   * {@return these actions with a check inside the first change, after its question and its journal
   * entry}
   */
  public Actions checkedBy(Consumer<RunContext> check) {
    return changes.isEmpty()
        ? this
        : new Actions(
            changes,
            (run, outer) ->
                act.accept(
                    run,
                    () -> {
                      outer.run();
                      check.accept(run);
                    }));
  }

  /** {@return these actions, which make the run's due check themselves, by {@link #checkedBy}} */
  public Actions withOwnCheck() {
    return new Actions(
        changes, (run, check) -> Permissions.of(run).withOwnCheck(() -> act.accept(run, check)));
  }

  public Actions onlyIf(boolean needed) {
    return needed ? this : NONE;
  }

  /** Adds the changes to a plan, and returns the code that makes them. */
  public Consumer<RunContext> addTo(Plan.Builder plan) {
    changes.forEach(plan::change);
    return act();
  }

  private static void checkNothing() {}
}

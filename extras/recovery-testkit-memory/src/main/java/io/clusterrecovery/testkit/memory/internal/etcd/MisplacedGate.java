package io.clusterrecovery.testkit.memory.internal.etcd;

import io.clusterrecovery.Change;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.RestoreMethod.Gate;
import io.clusterrecovery.etcd.RestoreMethod.OldCluster;
import io.clusterrecovery.etcd.RestoreMethod.Restoration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A restore whose gate comes before the upload, or not at all. The histories must find that fault.
 *
 * @param first happens before the restore's first change
 */
record MisplacedGate(Restoration restore, Consumer<RunContext> first) implements Restoration {
  /** {@return the restore as it is shipped, unless the world lacks a rule of the gate} */
  static Restoration prepare(ModelWorld world, Gate gate, Function<Gate, Restoration> prepare) {
    if (!world.lacks(Rule.GATE) && !world.lacks(Rule.FRESH_PROOF)) {
      return prepare.apply(gate);
    }
    Restoration restore = prepare.apply(new Open(gate.changes(), gate.oldCluster()));
    return new MisplacedGate(
        restore, world.lacks(Rule.GATE) || restore.inPlace() ? run -> {} : gate::pass);
  }

  @Override
  public boolean inPlace() {
    return restore.inPlace();
  }

  @Override
  public boolean serving() {
    return restore.serving();
  }

  @Override
  public boolean raisesRevisions() {
    return restore.raisesRevisions();
  }

  @Override
  public Optional<String> whyOldMembersMayServe() {
    return restore.whyOldMembersMayServe();
  }

  @Override
  public Optional<String> restoredDirectory() {
    return restore.restoredDirectory();
  }

  @Override
  public void carryOut(RunContext run) {
    first.accept(run);
    restore.carryOut(run);
  }

  private record Open(List<Change> changes, Optional<OldCluster> oldCluster) implements Gate {
    @Override
    public void pass(RunContext run) {}
  }
}

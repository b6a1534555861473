package io.clusterrecovery.etcd.internal.platform;

import io.clusterrecovery.Change;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.RestoreMethod.Gate;

/**
 * The order of a restore. Lost members can return at any time. So the gate comes directly before
 * the first destructive change, compares the stopped survivor's data with the plan, and looks once
 * more directly before the start.
 *
 * @param stage prepares the new data, and leaves etcd and its data alone
 * @param stop stops etcd, and keeps it from starting
 * @param replace puts the new data in the place of the old, or saves the old
 * @param start starts etcd; safe to repeat
 */
public record RestoreSequence(Actions stage, Actions stop, Actions replace, Actions start) {
  /**
   * {@return the actions that are left}
   *
   * @param inPlace whether an earlier attempt of the run has replaced the data. The gate would then
   *     find the restored cluster's quorum
   */
  public Actions remaining(Gate gate, boolean inPlace) {
    Actions proof = new Actions(gate.changes(), run -> gate.pass(run, stop.changes()));
    return stage
        .then(proof)
        .then(stop)
        .then(replace.checkedBy(gate::passBeforeSwap))
        .onlyIf(!inPlace)
        .then(start.checkedBy(gate::passBeforeStart))
        .withOwnCheck();
  }

  /** {@return a change of a restore} Journals of earlier releases hold these ids. */
  public static Change change(RemoteHost host, String id, String what, String from, String to) {
    return Change.of("restore/" + id + "@" + host.name(), what, host.name(), from, to);
  }
}

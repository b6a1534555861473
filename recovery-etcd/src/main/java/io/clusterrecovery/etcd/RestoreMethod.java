package io.clusterrecovery.etcd;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunId;
import io.clusterrecovery.etcd.internal.history.RestoreRecord;
import io.clusterrecovery.etcd.internal.host.EtcdProcesses;
import io.clusterrecovery.etcd.internal.host.PresenceDecision;
import io.clusterrecovery.etcd.internal.platform.RefusedRestoration;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.host.RunFolder;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Restores etcd on a host in the way that fits how etcd runs there: {@link SystemdEtcd}, {@link
 * KubeadmStaticPods}, {@link OpenShift4Scripts}, {@link OpenShift41Scripts}, or your own
 * implementation.
 */
public interface RestoreMethod {

  /**
   * Checks the host, and adds facts, changes and refusals to the plan. Changes nothing.
   *
   * @return carries out the changes that were added to the plan
   */
  Restoration prepare(Order order, RunContext run, Plan.Builder plan);

  /**
   * Checks the host, and adds to the plan how its etcd becomes a cluster of one member that keeps
   * its own data. Changes nothing. The default implementation refuses.
   *
   * @return carries out the changes that were added to the plan
   */
  default Restoration prepareOwnData(OwnDataOrder order, RunContext run, Plan.Builder plan) {
    plan.refuse(
        Code.ETCD_CONFIG_UNSUPPORTED,
        "%s can restore only from a snapshot.".formatted(this),
        "Give a snapshot with %s.".formatted(Setting.SNAPSHOT));
    return new RefusedRestoration();
  }

  /**
   * {@return whether {@link #prepareOwnData} can restore} Plans then recommend the survivor's own
   * data where it is newer than the snapshot.
   */
  default boolean restoresOwnData() {
    return false;
  }

  /**
   * {@return whether {@link #prepare} checks that the API server will have the snapshot's
   * encryption keys} By default it does not, and the restore looks for the keys by the API server's
   * flag {@code --encryption-provider-config}.
   */
  default boolean checksEncryptionKeys() {
    return false;
  }

  /**
   * {@return whether Cluster API can own such masters; false by default} If so, a recovery looks
   * for its traces on the survivor.
   */
  default boolean allowsClusterApi() {
    return false;
  }

  /**
   * {@return how long a restore of little data usually takes, for the plan; 30 seconds by default}
   */
  default Duration usualTime() {
    return Duration.ofSeconds(30);
  }

  /**
   * Prepares the restart of all programs that cache etcd's data. They are restarted after the
   * restored etcd was verified.
   *
   * @param revisionsRaised whether {@link Restoration#raisesRevisions}
   * @return carries out the changes that were added to the plan
   */
  Consumer<RunContext> prepareRestart(
      RemoteHost host, boolean revisionsRaised, RunContext run, Plan.Builder plan);

  /**
   * Prepares a restart as {@link #prepareRestart(RemoteHost, boolean, RunContext, Plan.Builder)}
   * does. If controllers wait, it leaves them out. The default implementation does not know of
   * that.
   *
   * @return carries out the changes that were added to the plan
   */
  default Consumer<RunContext> prepareRestart(Restart order, RunContext run, Plan.Builder plan) {
    return prepareRestart(order.host(), order.revisionsRaised(), run, plan);
  }

  /**
   * {@return whether controllers can wait after a restore} The SDK stops controller managers and
   * the scheduler itself. This method promises that a restart does not start them.
   */
  default boolean holdsControllers() {
    return false;
  }

  /**
   * Tells whether another member runs on its host. Changes nothing. A restore counts a {@link
   * EtcdPresence.State#STOPPED stopped} member as lost, so give that answer only with proof: etcd
   * may run under any name, in another program or in a container, and may be restarting at this
   * moment.
   *
   * <p>The default implementation looks for a process that has the log of this member open. If
   * there is none, nothing listens on the member's ports, and systemd is not starting any service,
   * the member is stopped. Override this method if another program than systemd can start the
   * member, such as a kubelet.
   *
   * @param host the member's host, which answers
   * @param member the member, as the cluster lists it
   * @return whether the member runs there
   */
  default EtcdPresence presence(RemoteHost host, EtcdMember member) {
    EtcdProcesses processes = EtcdProcesses.at(host, dataDirectory(host));
    return new PresenceDecision(member, processes).presenceUnderAnyService();
  }

  /**
   * Checks another member's host, and adds to the plan how etcd and the programs that use it are
   * stopped there and kept from starting, also after a reboot. Changes nothing. Adds nothing if
   * they are stopped in that way already.
   *
   * <p>The restore refuses if a member is not {@linkplain #presence proven stopped} and this method
   * adds nothing. After the fence, the restore checks the member again.
   *
   * @param other the host of another member, which answers
   * @return carries out the changes that were added; safe to repeat. The default implementation
   *     stops nothing
   */
  default Consumer<RunContext> prepareFence(RemoteHost other, RunContext run, Plan.Builder plan) {
    return nothing -> {};
  }

  /**
   * Returns etcd's data directory on a host. Changes nothing. The restore reads the cluster's
   * identity and its members from the survivor's data, and uses the directory on other hosts to
   * recognize the member's etcd.
   *
   * @param host the surviving host, or another member's
   * @return the directory that contains {@code member}; empty by default, which means unknown
   */
  default Optional<String> dataDirectory(RemoteHost host) {
    return Optional.empty();
  }

  /**
   * Checks what a restore has moved on the survivor, and adds to the plan how data, manifests and
   * units are put back. Changes nothing.
   *
   * @param host the survivor
   * @param undone the run of that restore
   * @return carries out the changes that were added to the plan; the default implementation refuses
   */
  default Undo prepareUndo(RemoteHost host, RunId undone, RunContext run, Plan.Builder plan) {
    plan.refuse(
        Code.ETCD_CONFIG_UNSUPPORTED,
        "%s cannot undo a restore on %s.".formatted(this, labelOf(host)),
        "Put the old data back by hand. It is in " + RunFolder.of(undone) + ".");
    return new Undo(Undo.Stage.NOT_MOVED, nothing -> {});
  }

  /**
   * Checks what {@link #prepareFence} has stopped on a host, and adds to the plan how it may start
   * again, and is started if it ran before. Changes nothing.
   *
   * @return carries out the changes that were added; by default none
   */
  default Consumer<RunContext> prepareUnfence(RemoteHost other, RunContext run, Plan.Builder plan) {
    return nothing -> {};
  }

  /**
   * Undoes a restore.
   *
   * @param stage how far the restore has come
   * @param act carries out the changes that were added to the plan; safe to repeat
   */
  record Undo(Stage stage, Consumer<RunContext> act) {

    /** The progress of a restore. */
    public enum Stage {
      /** The old data is in place. */
      NOT_MOVED,
      /** The old data was moved aside, and the data directory is empty. */
      MOVED_ASIDE,
      /** The restored data is in place. */
      RESTORED
    }
  }

  /** A restore that was prepared. */
  interface Restoration {

    /**
     * {@return whether an earlier attempt of the same run has already put the restored data in
     * place} The restore then does not refuse because etcd has quorum: that is the restored
     * cluster.
     */
    boolean inPlace();

    /**
     * {@return whether etcd was ready when the host was checked} If it was, its endpoint must
     * answer. An etcd that is still starting, as it does without quorum, need not answer.
     */
    boolean serving();

    /**
     * Carries out the changes that were added to the plan. Passes {@link Order#gate()} right before
     * the first destructive change, skips changes that an interrupted attempt of the same run has
     * made, and returns when it has told etcd to start. The caller verifies etcd afterwards.
     */
    void carryOut(RunContext run);

    /**
     * Starts etcd as it runs from day to day, if {@link #carryOut} has started it in another way.
     * Called after the restored etcd was verified, and before anything else uses it.
     *
     * @return whether etcd was started again; the caller then verifies it once more
     */
    default boolean settle(RunContext run) {
      return false;
    }

    /**
     * Stops etcd, and keeps it from starting until the run is resumed or rolled back. Called if the
     * verification finds other data than the restored.
     *
     * @return whether this method has done so; by default, etcd keeps running
     */
    default boolean fence(RunContext run) {
      return false;
    }

    /**
     * {@return whether the restored etcd's revisions are higher than all revisions seen before} If
     * they are not, watchers may have seen newer ones and must be restarted.
     */
    default boolean raisesRevisions() {
      return false;
    }

    /**
     * {@return whether own data keeps every write in the survivor's log} By default it does not:
     * etcd's own ways stop at the stored commit index, which can lie before acknowledged writes.
     */
    default boolean appliesWholeLog() {
      return false;
    }

    /**
     * {@return why old members that return may serve beside the restored one, as a clause for the
     * plan's warning} It is empty if the restored cluster has the old one's id, and knows its
     * members as removed: etcd then stops each of them that calls.
     */
    default Optional<String> whyOldMembersMayServe() {
      return Optional.of("this way of restoring does not keep the cluster's id");
    }

    /**
     * {@return the directory on the survivor that has the restored {@code member}; empty by
     * default} The restore verifies that the running etcd has the cluster id of this data.
     */
    default Optional<String> restoredDirectory() {
      return Optional.empty();
    }

    /**
     * {@return the newest lines that the restored etcd has logged since its start and that contain
     * one of these phrases, a few dozen at most; by default none}
     */
    default List<String> logged(List<String> phrases) {
      return List.of();
    }

    /**
     * {@return the state of the data on the host, as a sentence for the message of a failure}
     * Checks the host again for each call.
     */
    default String state() {
      return "";
    }
  }

  /**
   * The order to restore a snapshot.
   *
   * @param host the surviving host
   * @param snapshot the inspected snapshot
   * @param memberName the name of the only member of the restored cluster
   * @param peerUrl its peer URL
   * @param token the restored cluster's token, fresh for each run
   * @param revisionBump the number to add to the snapshot's revision, if the restore tool can do
   *     that
   * @param gate the gate to pass before the first destructive change
   */
  record Order(
      RemoteHost host,
      Snapshot snapshot,
      String memberName,
      URI peerUrl,
      String token,
      long revisionBump,
      Gate gate) {}

  /**
   * A cluster that a restore replaces. A method that gives the restored cluster this id, with these
   * members as removed, keeps them from serving again.
   *
   * @param id the cluster's id, in hexadecimal
   * @param memberIds the ids of all members that it is known to have had, the survivor's included
   */
  record OldCluster(String id, List<String> memberIds) {
    /** Copies the list. */
    public OldCluster {
      memberIds = List.copyOf(memberIds);
    }
  }

  /**
   * The order to make the survivor a cluster of one member that keeps its own data.
   *
   * @param host the surviving host
   * @param etcd the endpoint of the survivor's etcd
   * @param memberName the name of the only member of the new cluster
   * @param peerUrl its peer URL
   * @param learners whether the cluster has learners
   * @param gate the gate to pass before the first destructive change
   */
  record OwnDataOrder(
      RemoteHost host,
      EtcdCluster etcd,
      String memberName,
      URI peerUrl,
      boolean learners,
      Gate gate) {}

  /**
   * The order to restart what caches etcd's data.
   *
   * @param host the surviving host
   * @param revisionsRaised whether {@link Restoration#raisesRevisions}
   * @param controllersWait whether controller managers and the scheduler are left stopped
   */
  record Restart(RemoteHost host, boolean revisionsRaised, boolean controllersWait) {}

  /** The last check before the first destructive change of a restore. */
  interface Gate {

    /**
     * {@return the changes on other hosts that {@link #pass} makes} A method adds them to its plan,
     * at the place where it calls {@link #pass}.
     */
    List<Change> changes();

    /**
     * {@return the cluster that a restored snapshot replaces} It is empty unless that cluster's
     * members may return, and the snapshot is proven to be of it.
     */
    default Optional<OldCluster> oldCluster() {
      return Optional.empty();
    }

    /** {@return a revision above all that clients of the old cluster may have seen} */
    default long raisedRevision() {
      return RestoreRecord.BUMP;
    }

    /**
     * Looks at all members, and throws unless quorum is lost. Then fences the other hosts, asks the
     * survivor again, and throws if it has a leader. Do all slow work before this call, and stop
     * etcd directly after it.
     */
    void pass(RunContext run);

    /**
     * Passes the gate as {@link #pass(RunContext)} does. A run that asks before each change asks
     * first, so that nobody's answer lies between the proof and the stop.
     *
     * @param stop the changes that follow, up to the one that stops etcd
     */
    default void pass(RunContext run, List<Change> stop) {
      run.confirm(changes());
      run.confirm(stop);
      pass(run);
    }

    /**
     * Throws if the survivor has taken writes since the plan, and the restore would lose them. Call
     * this when etcd has stopped, before its data is moved.
     */
    default void passBeforeSwap(RunContext run) {}

    /**
     * Looks at the other members once more, and throws if one runs again. Call this directly before
     * etcd starts on the restored data, in each attempt. Until then, the run makes this check
     * before each change that follows the stop.
     */
    default void passBeforeStart(RunContext run) {}
  }
}

/**
 * A restore, from the first look to the last proof, and its rollback. {@link
 * io.clusterrecovery.etcd.QuorumRestorer} begins here. The classes, in the order in which they
 * work:
 *
 * <ol>
 *   <li>{@link RestoreSettings} holds what the caller said.
 *   <li>{@link RestoreKind} is how a restore differs from the usual one.
 *   <li>{@link ControllerHoldPolicy} says whether controllers wait after the restore.
 *   <li>{@link RestorePlanner} looks at snapshot, members and host, and finds a restore that is
 *       done.
 *   <li>{@link RestoreObservation} is what it has seen, and {@link RestoreDraft} the plan so far.
 *   <li>{@link RestorePlanWriter} writes the rest of the plan from these.
 *   <li>{@link SurvivorInventory} gives one inventory of the survivor to the whole preparation.
 *   <li>{@link OtherRestores} stops a run if another one has acted since its preparation.
 *   <li>{@link RestoreMode} has the differences between snapshot, own data and rewind.
 *   <li>{@link RestoreSource} is where the restored content comes from.
 *   <li>{@link MemberAliases} finds members without a name by their addresses.
 *   <li>{@link MemberData} tells damaged data from sound data, on each host.
 *   <li>{@link MemberFacts} spares the check of an accepted plan the wait for silent members.
 *   <li>{@link EarlierRestore} recognizes a restore that is done already.
 *   <li>{@link EndedRestore} waits for one that this run has made, and lets it not be repeated.
 *   <li>{@link RestoreHistories} refuses to fence a host that has the data of another cluster.
 *   <li>{@link RestoreCheckpoint} is what a resumed run has to know of its first part.
 *   <li>{@link OldDataWatch} notes how far the old data has come, so that a late resume asks again.
 *   <li>{@link GivenMaster} is another master, as the caller has named it.
 *   <li>{@link RestorePlaces} lists each address at which another member may run.
 *   <li>{@link RestoreProof} asks them at the gate, before the start, and on a finished restore.
 *   <li>{@link PlannedGate} is a gate as the plan sees it.
 *   <li>{@link RewindGate} stops a living cluster, and then passes the ordinary gate.
 *   <li>{@link RestoreGate} proves that quorum is lost, directly before etcd is stopped.
 *   <li>{@link GateRules} are its decisions, and that of the plan.
 *   <li>{@link MemberFence} keeps another member from running beside the restored cluster.
 *   <li>{@link SurvivorFence} does the same on the survivor, where etcd must stop early.
 *   <li>{@link DatabaseCopyRestoration} restores a copy of the survivor's database.
 *   <li>{@link LeftOutWrites} counts what such a copy lacks.
 *   <li>{@link OldClusterRules} finds the cluster whose members the restored one keeps out.
 *   <li>{@link ApiHosts} checks and restarts the hosts of the API servers.
 *   <li>{@link RestoreRevisions} collects the revisions on record, and warns if they may go back.
 *   <li>{@link RevisionBump} decides by how much revisions are raised.
 *   <li>{@link RestoreRefusals} collects what speaks against the restore.
 *   <li>{@link RestoreRules} decides whether snapshot, names and members belong together.
 *   <li>{@link ServingCheck} decides whether the restored etcd will serve.
 *   <li>{@link UnfinishedRestore} tells of an earlier restore that stopped half way.
 *   <li>{@link RestoreTime} says how long the restore takes.
 *   <li>{@link SurvivorComparison} asks the survivor what it says of the snapshot.
 *   <li>{@link RewindSnapshot} is the way back from a rewind.
 *   <li>{@link RewindFit} compares the snapshot with a living cluster instead.
 *   <li>{@link SnapshotFit} decides whether the snapshot is of this cluster, and new enough.
 *   <li>{@link RestoreLoss} tells what the snapshot does not hold.
 *   <li>{@link OwnDataAge} decides whether the survivor's own data is newer.
 *   <li>{@link OwnDataTrial} finds out whether that data could be restored instead.
 *   <li>{@link LossSummary} puts the most telling of it first.
 *   <li>{@link LossList} names all of it.
 *   <li>{@link LossLine} adds the loss on the other members.
 *   <li>{@link EncryptionFit} decides whether the API server can read what the snapshot holds.
 *   <li>{@link HostEncryptionObserver} finds the configuration of encryption on the host.
 *   <li>{@link HostEncryption} is what was found.
 *   <li>{@link SafetySnapshots} are taken before the restore and after it.
 *   <li>{@link RestoreExecution} carries the plan out, by the platform's own way.
 *   <li>{@link ExtractAdvice} tells how to get the lost objects back.
 *   <li>{@link RestoreMarker} marks on the host that a restore has begun.
 *   <li>{@link RestoreProgress} tells a diagnosis how far that restore has come.
 *   <li>{@link RestoreVerification} reads the restored cluster back.
 *   <li>{@link VerifiedEtcd} is that cluster once it reads and writes.
 *   <li>{@link OldMembers} finds members of the old cluster that still try to join.
 *   <li>{@link OldMemberWatch} stops the restore for them, before any API server starts.
 *   <li>{@link RunningOldMembers} words the refusals for old members that run.
 *   <li>{@link SupersededPlaces} keeps the list of places for later runs.
 *   <li>{@link GrowthProof} asks those before the restored cluster grows.
 *   <li>{@link ReturnWatch} lets the run ask the places until its end.
 *   <li>{@link JournalSeries} keeps a value that changes between attempts.
 *   <li>{@link RestoreRollback} puts the old data back.
 *   <li>{@link RollbackProof} asks the places for it.
 *   <li>{@link FenceUndo} starts what the run has stopped.
 *   <li>{@link RollbackRules} decides whether somebody would lose by that.
 *   <li>{@link OutageForecast} asks the planner what it would refuse in an outage, apart from the
 *       gate.
 * </ol>
 */
@NullMarked
package io.clusterrecovery.etcd.internal.restore;

import org.jspecify.annotations.NullMarked;

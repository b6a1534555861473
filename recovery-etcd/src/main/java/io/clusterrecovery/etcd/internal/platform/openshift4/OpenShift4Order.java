package io.clusterrecovery.etcd.internal.platform.openshift4;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.RestoreMethod.Gate;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.internal.host.HostFacts;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The source and the host of a restore.
 *
 * @param host the surviving host
 * @param memberName the only member of the restored cluster
 * @param peerUrl its peer URL
 * @param gate what to pass before the first destructive change
 * @param source what is restored
 * @param backup the caller's backup; empty where the survivor's own data is restored
 * @param limit how long each script may take
 */
record OpenShift4Order(
    RemoteHost host,
    String memberName,
    URI peerUrl,
    Gate gate,
    OpenShift4Source source,
    Optional<Backup> backup,
    Duration limit) {

  /**
   * The amount by which a script raises revisions without a file that tells of the cluster's raft
   * index.
   */
  private static final long RAISE_WITHOUT_INDEX = 1_000_000_000;

  /**
   * A backup by {@code cluster-backup.sh}.
   *
   * @param snapshot its snapshot
   * @param files the other file
   * @param unseen how far revisions may be ahead of the snapshot's, by all that was seen
   * @param apiServer the folder of the API server's revision in the backup, if the SDK has to start
   *     that revision
   */
  record Backup(Snapshot snapshot, Path files, long unseen, Optional<String> apiServer) {}

  /** {@return how large the backup is, or will be} */
  long size(HostFacts disk) {
    return backup.map(each -> each.snapshot().size()).orElse(disk.usedBytes());
  }

  /**
   * Whether no watcher has seen a higher revision. Up to 4.17, revisions are raised by a fixed
   * number, where {@link BumpSwitch} finds that possible. The pod of {@code cluster-restore.sh}
   * adds 1.2 times the raft index that etcd's operator has written down, from 4.18 on; that of
   * {@code quorum-restore.sh} adds a fifth of it.
   */
  boolean raisesRevisions(OpenShift4Facts facts) {
    boolean byIndex = facts.release().filter(OpenShift4Release::hasQuorumRestore).isPresent();
    boolean raises = byIndex || BumpSwitch.works(host, facts);
    long index = byIndex ? facts.raftIndex().orElse(-1) : -1;
    long raise = index < 0 ? RAISE_WITHOUT_INDEX : index + index / 5;
    return raises && backup.map(each -> raise > each.unseen()).orElse(true);
  }
}

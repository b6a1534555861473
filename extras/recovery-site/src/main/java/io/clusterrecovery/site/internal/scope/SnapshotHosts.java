package io.clusterrecovery.site.internal.scope;

import io.clusterrecovery.Code;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.etcd.ClusterIdentity;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.Snapshot;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The members of a command's snapshot, at whose hosts the cluster may live on. A large file takes
 * long to read, so a {@link MasterSearch} asks for them only if it needs them.
 */
record SnapshotHosts(Optional<Path> file) {

  /**
   * The facts that tell the snapshot's cluster from others.
   *
   * @param uid that of {@code kube-system}
   */
  record Content(List<EtcdMember> members, Optional<String> uid) {
    static final Content NONE = new Content(List.of(), Optional.empty());
  }

  boolean isGiven() {
    return file.isPresent();
  }

  Content read() {
    return file.map(SnapshotHosts::inspect).orElse(Content.NONE);
  }

  /** The plan or the diagnosis refuses a file that cannot be used, and says why. */
  private static Content inspect(Path file) {
    try {
      Snapshot snapshot = Snapshot.inspectWithoutAge(file);
      snapshot.release();
      return new Content(
          snapshot.members(),
          snapshot.contents().kubernetes().identity().map(ClusterIdentity::uid));
    } catch (RefusedException e) {
      if (e.code() == Code.INTERRUPTED) {
        throw e;
      }
      return Content.NONE;
    }
  }
}

package io.clusterrecovery.etcd.internal.memberdata;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.internal.host.DataFiles;
import io.clusterrecovery.etcd.internal.setup.EtcdInstance;
import io.clusterrecovery.etcd.internal.storage.WalRequests;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Compares the data of a stopped member with a snapshot. The database alone is not enough: etcd
 * acknowledges a write when it is in the log, and commits the database up to 100 ms later ({@code
 * defaultBatchInterval}, server/storage/backend/backend.go).
 */
public final class LaterWrites {

  private LaterWrites() {}

  /**
   * {@return what the host has beyond the snapshot, or why that is unknown; empty if it has no
   * more} The text follows the member's name.
   *
   * @param revision the snapshot's revision
   * @param index the snapshot's raft index
   */
  public static Optional<String> on(
      RemoteHost host, RestoreMethod method, long revision, long index) {
    try {
      String directory =
          method
              .dataDirectory(host)
              .orElseThrow(() -> new IOException("the data directory is unknown"));
      DataFiles files =
          DataFiles.on(host, directory, EtcdInstance.logDirectoryOrUsual(host, directory));
      if (!files.hasDatabase() && files.log().isEmpty()) {
        return Optional.empty();
      }
      if (files.log().isEmpty()) {
        throw new IOException(directory + " has no log");
      }
      return judge(
          revision,
          HostDatabase.read(host, directory).revision(),
          LogCopy.read(
              host, files.log().get(), log -> WalRequests.after(index, ByteBuffer.wrap(log))));
    } catch (IOException | RecoveryException e) {
      return Optional.of("could not be checked (%s)".formatted(FailureText.of(e)));
    }
  }

  /** The end of a lease raises the revision by one at most. It is no loss: the lease ends again. */
  static Optional<String> judge(long saved, long revision, WalRequests logged) {
    if (revision > saved + logged.endedLeases()) {
      return Optional.of("had reached revision " + revision);
    }
    return logged.writes() > 0 ? Optional.of("had later writes in its log") : Optional.empty();
  }
}

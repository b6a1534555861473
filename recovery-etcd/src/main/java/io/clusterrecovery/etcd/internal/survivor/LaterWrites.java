package io.clusterrecovery.etcd.internal.survivor;

import static io.clusterrecovery.internal.shared.HostCommands.runScript;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.internal.host.HostAnswers;
import io.clusterrecovery.etcd.internal.storage.WalRequests;
import io.clusterrecovery.internal.shared.HostScripts;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Compares the data of a stopped member with a snapshot. The database alone is not enough: etcd
 * acknowledges a write when it is in the log, and commits the database up to 100 ms later ({@code
 * defaultBatchInterval}, server/storage/backend/backend.go).
 */
public final class LaterWrites {
  private static final String FILES = HostScripts.load(LaterWrites.class, "data-files.sh");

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
      HostAnswers files =
          new HostAnswers(runScript(host, "listing etcd's data", FILES, directory).out());
      if (files.text("database").isEmpty() && files.text("log").isEmpty()) {
        return Optional.empty();
      }
      if (files.text("log").isEmpty()) {
        throw new IOException(directory + " has no log");
      }
      return judge(
          revision,
          HostDatabase.read(host, directory).revision(),
          LogCopy.read(
              host, files.text("log"), log -> WalRequests.after(index, ByteBuffer.wrap(log))));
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

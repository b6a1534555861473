package io.clusterrecovery.etcd.internal.memberdata;

import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;

import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Secret;
import io.clusterrecovery.etcd.internal.host.DataFiles;
import io.clusterrecovery.etcd.internal.storage.LogPosition;
import io.clusterrecovery.etcd.internal.storage.WalBacklog;
import io.clusterrecovery.etcd.internal.storage.WalEnd;
import io.clusterrecovery.etcd.internal.storage.WalWriter;
import io.clusterrecovery.internal.shared.host.HostScripts;
import java.io.IOException;
import java.util.Base64;
import java.util.Optional;

/** The newest file of the write-ahead log on a host. Each question fetches it. */
public record HostLog(RemoteHost host, String path) {
  private static final String WRITE = HostScripts.load(HostLog.class, "write-log.sh");

  /**
   * {@return the log of the data in a directory}
   *
   * @throws IOException if there is none
   */
  public static HostLog of(RemoteHost host, String directory) throws IOException {
    return new HostLog(
        host,
        DataFiles.on(host, directory, directory + DataFiles.USUAL_LOG)
            .log()
            .orElseThrow(() -> new IOException(directory + " has no log")));
  }

  /** {@return the last entry of the log in a data directory; empty if that cannot be read} */
  public static Optional<LogPosition> findLast(RemoteHost host, String directory) {
    try {
      return Optional.of(of(host, directory).end().last());
    } catch (IOException | RecoveryException e) {
      return Optional.empty();
    }
  }

  /** {@return its writes after a raft index; empty if it cannot be read} */
  public static Optional<WalBacklog> findBacklog(RemoteHost host, String directory, long applied) {
    try {
      return Optional.of(
          LogCopy.read(
              host, of(host, directory).path, content -> WalBacklog.after(applied, content)));
    } catch (IOException | RecoveryException e) {
      return Optional.empty();
    }
  }

  public WalEnd end() throws IOException {
    return LogCopy.read(host, path, content -> WalEnd.of(path, content));
  }

  /** {@return the content of a log that a restore tool has just written, which is short} */
  public byte[] readNew() throws IOException {
    return new RemoteBlocks(host, path).first();
  }

  /** {@return the same file in a copy of the data directory} */
  public HostLog in(String directory) {
    return new HostLog(
        host, directory + DataFiles.USUAL_LOG + path.substring(path.lastIndexOf('/')));
  }

  /** Changes the file, which must be of a copy that no etcd has open. */
  public void write(WalWriter.Patch patch) {
    runChecked(
        host,
        "writing to the copy of etcd's log",
        HostScripts.sh(WRITE, path, Integer.toString(patch.offset()))
            .asRoot()
            .stdin(Secret.of(Base64.getEncoder().encodeToString(patch.bytes()))));
  }
}

package io.clusterrecovery.etcd.internal.memberdata;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.host.DataFiles;
import io.clusterrecovery.etcd.internal.setup.EtcdInstance;
import io.clusterrecovery.etcd.internal.storage.WalBacklog;
import io.clusterrecovery.etcd.internal.storage.WalCheck;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.OptionalLong;

/**
 * Whether a member's database alone has every write that the member has stored as committed. Only
 * then does a copy of it restore as much as the member's own data. etcd acknowledges a write when
 * it is in the log, and saves the database up to 100 ms later, so a crash can leave it behind.
 *
 * @param why the reason why the database does not have all, or may not, as a clause
 */
public record DatabaseLag(Kind kind, String why) {
  private static final DatabaseLag NONE = new DatabaseLag(Kind.NONE, "");

  /** What is known. */
  public enum Kind {
    NONE,
    /** The member has more than its database, and its own data would keep that. */
    BEHIND,
    /** The log is damaged, so no later look will tell. */
    DAMAGED,
    /** The log could not be read. */
    UNKNOWN
  }

  /** {@return whether the promise to keep every write can no longer be kept} */
  public boolean breaksPromise() {
    return kind == Kind.BEHIND || kind == Kind.DAMAGED;
  }

  public boolean isNone() {
    return kind == Kind.NONE;
  }

  /**
   * {@return what {@link #prove} will find, unless the member gets quorum meanwhile} Spares the
   * copy of the log if it can.
   *
   * @param applied the raft index in the database's file
   * @param committed the member's commit index, if its etcd or its log has told that
   */
  public static DatabaseLag foresee(
      RemoteHost host, String directory, long applied, OptionalLong committed) {
    try {
      if (EtcdInstance.hasV2Store(host, directory)) {
        return new DatabaseLag(Kind.BEHIND, "the keys of etcd's v2 API are not in the database");
      }
    } catch (RecoveryException e) {
      return new DatabaseLag(Kind.UNKNOWN, FailureText.of(e));
    }
    return committed.isPresent() && committed.getAsLong() <= applied
        ? NONE
        : prove(host, directory, applied);
  }

  /** {@return what the log says} That is a proof only if the member is stopped. */
  public static DatabaseLag prove(RemoteHost host, String directory, long applied) {
    try {
      String log =
          DataFiles.on(host, directory, EtcdInstance.logDirectoryOrUsual(host, directory))
              .log()
              .orElseThrow(() -> new IOException(directory + " has no log"));
      return LogCopy.read(host, log, content -> judge(applied, content));
    } catch (IOException | RecoveryException e) {
      return new DatabaseLag(Kind.UNKNOWN, "etcd's log could not be read: " + FailureText.of(e));
    }
  }

  static DatabaseLag judge(long applied, byte[] log) {
    if (WalCheck.of(log).damage().isPresent()) {
      return new DatabaseLag(Kind.DAMAGED, "etcd's log is damaged");
    }
    return WalBacklog.countWrites(applied, ByteBuffer.wrap(log)) == 0
        ? NONE
        : new DatabaseLag(Kind.BEHIND, "etcd's log has committed writes that the database lacks");
  }
}

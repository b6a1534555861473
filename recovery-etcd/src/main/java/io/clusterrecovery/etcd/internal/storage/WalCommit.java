package io.clusterrecovery.etcd.internal.storage;

import java.nio.ByteBuffer;

/** The commit index that a member last wrote to its log. */
public final class WalCommit {
  private static final int COMMIT = 3;

  private WalCommit() {}

  /**
   * {@return the commit index that a file of etcd's write-ahead log tells last, or 0} Each file
   * begins with the one of before. What comes after a record that is not whole was never
   * acknowledged.
   */
  public static long of(ByteBuffer file) {
    return WalRecords.fold(
        file, WalRecords.STATE, 0L, (most, state) -> Math.max(most, commit(state)));
  }

  private static long commit(ProtobufFields state) {
    long commit = 0;
    while (state.next()) {
      if (state.isNumber(COMMIT)) {
        commit = state.number();
      }
    }
    return commit;
  }
}

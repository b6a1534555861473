package io.clusterrecovery.etcd.internal.storage;

import java.nio.ByteBuffer;

/**
 * The requests in etcd's write-ahead log that can raise the revision. Entries beyond the logged
 * commit index count too: a new commit index alone is not synced ({@code MustSync} in etcd's raft).
 *
 * @param writes puts, deletions and transactions
 * @param endedLeases revocations, which etcd also makes by itself when a lease expires
 */
public record WalRequests(long writes, long endedLeases) {
  // Fields of raftpb.Entry. The type is 0 unless the entry changes members.
  private static final int TYPE = 1;
  private static final int INDEX = 3;
  private static final int DATA = 4;

  // Fields of InternalRaftRequest (etcd, api/etcdserverpb/raft_internal.proto).
  private static final int PUT = 4;
  private static final int DELETE_RANGE = 5;
  private static final int TXN = 6;
  private static final int LEASE_REVOKE = 9;

  /** Counts those after a raft index in one file. A torn last record was never acknowledged. */
  public static WalRequests after(long index, ByteBuffer file) {
    return WalRecords.fold(
        file,
        WalRecords.ENTRY,
        new WalRequests(0, 0),
        (found, entry) -> found.withEntry(entry, index));
  }

  private WalRequests withEntry(ProtobufFields entry, long after) {
    while (entry.next()) {
      if ((entry.isNumber(TYPE) && entry.number() != 0)
          || (entry.isNumber(INDEX) && entry.number() <= after)) {
        return this;
      }
      if (entry.isBytes(DATA)) {
        return withRequest(entry.message());
      }
    }
    return this;
  }

  /** A request of the v2 store, as a member makes it at its start, has its method in field 2. */
  private WalRequests withRequest(ProtobufFields request) {
    while (request.next() && !request.isBytes(2)) {
      if (request.isBytes(PUT) || request.isBytes(DELETE_RANGE) || request.isBytes(TXN)) {
        return new WalRequests(writes + 1, endedLeases);
      }
      if (request.isBytes(LEASE_REVOKE)) {
        return new WalRequests(writes, endedLeases + 1);
      }
    }
    return this;
  }
}

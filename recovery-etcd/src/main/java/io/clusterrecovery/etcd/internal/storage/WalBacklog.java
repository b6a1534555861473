package io.clusterrecovery.etcd.internal.storage;

import java.nio.ByteBuffer;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * The writes in etcd's write-ahead log that a database has yet to apply, committed or not.
 *
 * <p>A database's index can lag although it has every write: etcd saves that index only with the
 * next change of the database ({@code backend.run} in server/storage/backend/backend.go), and some
 * entries change nothing, such as the first one of a new leader.
 *
 * @param writes the requests that write; a transaction counts even if its comparison fails
 * @param whole whether the file has all entries after the database's index, undamaged
 */
public record WalBacklog(long writes, boolean whole) {
  // Fields of raftpb.Entry. The type is 0 unless the entry changes members.
  private static final int TYPE = 1;
  private static final int INDEX = 3;
  private static final int DATA = 4;

  /**
   * The fields of InternalRaftRequest (etcd, api/etcdserverpb/raft_internal.proto) that store
   * nothing of a client: range, compaction, alarm, header, and the cluster's version and a member's
   * attributes. Any other request counts as a write, also one that a later etcd adds.
   */
  private static final Set<Integer> NO_WRITE = Set.of(3, 7, 10, 100, 1300, 1301);

  private static final int REQUEST_ID = 1;

  /** {@return what the newest file has after the raft index of a database} */
  public static WalBacklog after(long applied, byte[] log) {
    ByteBuffer file = ByteBuffer.wrap(log);
    NavigableMap<Long, Boolean> entries =
        WalRecords.<NavigableMap<Long, Boolean>>fold(
            file, WalRecords.ENTRY, new TreeMap<>(), (all, entry) -> add(entry, applied, all));
    long last = Math.max(WalCommit.of(file), entries.isEmpty() ? applied : entries.lastKey());
    return new WalBacklog(
        entries.values().stream().filter(write -> write).count(),
        entries.size() >= last - applied && WalCheck.of(log).damage().isEmpty());
  }

  /** An entry replaces those from its index on ({@code ReadAll}, server/storage/wal/wal.go). */
  private static NavigableMap<Long, Boolean> add(
      ProtobufFields entry, long applied, NavigableMap<Long, Boolean> writes) {
    boolean changesMembers = false;
    boolean write = false;
    long index = 0;
    while (entry.next()) {
      if (entry.isNumber(TYPE)) {
        changesMembers = entry.number() != 0;
      } else if (entry.isNumber(INDEX)) {
        index = entry.number();
      } else if (entry.isBytes(DATA) && index > applied && !changesMembers) {
        write = mayWrite(entry.message());
      }
    }
    writes.tailMap(index, true).clear();
    if (index > applied) {
      writes.put(index, write);
    }
    return writes;
  }

  private static boolean mayWrite(ProtobufFields request) {
    while (request.next()) {
      if (!request.isNumber(REQUEST_ID) && NO_WRITE.stream().noneMatch(request::isBytes)) {
        return true;
      }
    }
    return false;
  }
}

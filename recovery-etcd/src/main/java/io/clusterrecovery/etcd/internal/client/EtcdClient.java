package io.clusterrecovery.etcd.internal.client;

import io.clusterrecovery.etcd.EtcdMember;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * One endpoint of etcd, asked with a limit on every call. Failures are {@link EtcdCallException}s,
 * which say nothing about the step: the operations translate them.
 */
public interface EtcdClient extends AutoCloseable {

  URI endpoint();

  /**
   * {@return the same connection, on which a call may take at least so long} Close only one of the
   * two.
   */
  default EtcdClient withLimit(Duration least) {
    return this;
  }

  /** This member's own status; answered without quorum. */
  EndpointStatus status();

  /** The members as this endpoint knows them; answered without quorum. */
  List<EtcdMember> members();

  /** A read that only succeeds with quorum. */
  void linearizableRead();

  /** Writes, reads and deletes a key of our own, which only succeeds with quorum. */
  void writeTest(String key);

  /**
   * Begins a snapshot of this member's own data, with a checksum at its end; given without quorum.
   *
   * @param stalled after how long without a byte it is given up
   */
  SentSnapshot snapshot(Duration stalled);

  /** The keys that were written or deleted after that revision; answered with quorum only. */
  Set<String> writtenSince(long revision);

  /** The number of keys at that revision; answered with quorum only. */
  long keysAt(long revision);

  /** The alarms that are raised, each with its member's id; answered with quorum only. */
  List<String> alarms();

  /** Disarms the alarm NOSPACE of all members for which it is active; with quorum only. */
  void disarmNoSpace();

  /**
   * Drops the history before a revision, and waits until this member has removed it from its
   * database, also if another member was asked first; with quorum only.
   */
  void compact(long revision);

  /** Rewrites this member's database without its free pages. The member serves nobody meanwhile. */
  void defragment();

  /** The keys that begin so, with the revision at which each was written last; with quorum only. */
  Map<String, Long> keysBelow(String prefix);

  /**
   * This member's keys that begin so, with the revision that created each; answered without quorum.
   */
  Map<String, Long> ownKeysBelow(String prefix);

  /** Visits this member's keys that begin so, page by page; answered without quorum. */
  void forEachBelow(String prefix, BiConsumer<String, byte[]> visitor);

  /** The value of a key as this member has it; answered without quorum. */
  Optional<byte[]> value(String key);

  /**
   * The first of this member's keys that ends so; answered without quorum. Reads all keys up to
   * that one.
   */
  Optional<String> findKey(String suffix);

  /**
   * The hash of this member's keys up to a revision. Two hashes can be compared only if they begin
   * at the same compacted revision.
   */
  KeyHash hash(long revision);

  /** Disarms all alarms of one member; with quorum only. */
  void disarm(String memberId);

  /** Deletes the key if it was written last at that revision; whether it was. */
  boolean deleteUnchanged(String key, long revision);

  /** Adds a member and gives its id; etcd before 3.4 has no learners and adds a voter always. */
  String add(URI peerUrl, EtcdMember.Role role, URI... furtherUrls);

  /** Gives a member other peer URLs; with quorum only. */
  void update(String memberId, List<URI> peerUrls);

  /** Makes a learner a voter. */
  void promote(String memberId);

  /** Removes a member. */
  void remove(String memberId);

  @Override
  void close();

  /**
   * A snapshot that is being sent, and its length with the checksum. The caller closes the stream.
   */
  record SentSnapshot(InputStream content, long length) {}

  /** The hash of the keys since the last compaction. */
  record KeyHash(long compacted, int hash) {}

  /**
   * An endpoint's own status.
   *
   * @param leader the leader's id, or "0" if it knows none
   * @param databaseBytes how large its database is
   */
  record EndpointStatus(
      String clusterId,
      String memberId,
      String leader,
      long raftIndex,
      long revision,
      String version,
      EtcdMember.Role role,
      long databaseBytes) {
    public boolean seesLeader() {
      return !leader.equals("0");
    }
  }
}

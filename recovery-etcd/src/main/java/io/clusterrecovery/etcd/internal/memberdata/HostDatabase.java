package io.clusterrecovery.etcd.internal.memberdata;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.ClusterIdentity;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.host.DataFiles;
import io.clusterrecovery.etcd.internal.serving.ServingState;
import io.clusterrecovery.etcd.internal.snapshot.KubernetesTally;
import io.clusterrecovery.etcd.internal.snapshot.LastRevision;
import io.clusterrecovery.etcd.internal.snapshot.RecentChanges;
import io.clusterrecovery.etcd.internal.snapshot.WrittenKeys;
import io.clusterrecovery.etcd.internal.storage.BoltBucket;
import io.clusterrecovery.etcd.internal.storage.BoltFile;
import io.clusterrecovery.etcd.internal.storage.BoltFormatException;
import io.clusterrecovery.etcd.internal.storage.BoltPages;
import io.clusterrecovery.etcd.internal.storage.BoltSource;
import io.clusterrecovery.etcd.internal.storage.SmallBucket;
import io.clusterrecovery.etcd.internal.voters.StoredMembers;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The state of a host's own etcd database, read from {@code member/snap/db} page by page: as much
 * as tells which cluster it is of, who its members are, and how far it has come. What was only in
 * etcd's log is not in it yet.
 *
 * @param stored the members, and who of them votes
 * @param identity which Kubernetes cluster it is of, unless that cannot be read
 * @param newest the newest time that its newest revisions hold, if any can be read
 * @param revision its newest revision
 * @param consistentIndex the raft index up to which it was applied
 * @param size its length in bytes
 * @param allocated the bytes of its pages, which a running etcd reports as its size
 * @param serving what an etcd takes over from it
 */
public record HostDatabase(
    StoredMembers stored,
    Optional<ClusterIdentity> identity,
    Optional<Instant> newest,
    long revision,
    long consistentIndex,
    long size,
    long allocated,
    ServingState serving) {

  private static final int ATTEMPTS = 4;

  /** Where etcd writes all the time, more attempts would only take longer. */
  private static final int ATTEMPTS_AT_MUCH = 2;

  public static String path(String dataDirectory) {
    return dataDirectory + "/member/snap/db";
  }

  /** {@return the members with the votes that they have} */
  public List<EtcdMember> members() {
    return stored.members();
  }

  /** {@return the members without former ones, as far as the data tells them apart} */
  public List<EtcdMember> current() {
    return members().stream()
        .filter(m -> stored.membership().map(now -> now.ids().contains(m.id())).orElse(true))
        .toList();
  }

  /**
   * Reads it, four times at most: etcd that is being started writes to it for a moment. Where it
   * does not tell who votes, the host's log is looked at as well.
   *
   * @throws IOException if there is none, or it cannot be read, is damaged, or is written to again
   *     and again
   */
  public static HostDatabase read(RemoteHost host, String dataDirectory) throws IOException {
    return SteadyRead.repeated(
        ATTEMPTS,
        () -> {
          HostDatabase data = withVoters(host, dataDirectory);
          return data.with(PublishedMembers.named(host, dataDirectory, data.stored()));
        });
  }

  /** Likewise reads a database at any place, without a look at a log. */
  public static HostDatabase readFile(RemoteHost host, String path) throws IOException {
    return SteadyRead.repeated(ATTEMPTS, () -> readOnce(host, path));
  }

  /**
   * {@return the wanted keys in the database that were written after a revision, a hundred at most}
   * What etcd was told in the last tenth of a second may be missing.
   *
   * @throws IOException if it cannot be read, or is damaged
   */
  public static Set<String> writtenSince(
      RemoteHost host, String dataDirectory, long revision, Predicate<String> wanted)
      throws IOException {
    RemotePages pages = new RemotePages(host, path(dataDirectory));
    try {
      BoltFile file = BoltFile.open(pages, pages.size());
      WrittenKeys written = new WrittenKeys(revision, wanted);
      bucket("key", BoltBucket.all(file, new BoltPages(file))).walk(new BoltPages(file), written);
      return written.keys();
    } catch (BoltFormatException e) {
      throw new IOException(FailureText.of(e), e);
    }
  }

  /**
   * {@return the newest revision of a database that no etcd has open}
   *
   * @throws IOException if it cannot be read, or is damaged
   */
  public static long revisionOfStopped(RemoteHost host, String dataDirectory) throws IOException {
    return SteadyRead.repeated(
        ATTEMPTS, () -> lastRevision(new RemotePages(host, path(dataDirectory))));
  }

  private static long lastRevision(BoltSource source) throws IOException {
    try {
      BoltFile file = BoltFile.open(source, source.size());
      LastRevision last = new LastRevision(new KubernetesTally());
      bucket("key", BoltBucket.all(file, new BoltPages(file))).walkLast(new BoltPages(file), last);
      return last.revision();
    } catch (BoltFormatException e) {
      throw new IOException(FailureText.of(e), e);
    }
  }

  /** {@return whether a read has failed because the database is damaged or absent} */
  public static boolean isLost(RemoteHost host, String dataDirectory, IOException failure) {
    return SteadyRead.provesDamage(failure)
        || !DataFiles.on(host, dataDirectory, dataDirectory + DataFiles.USUAL_LOG).hasDatabase();
  }

  /**
   * {@return what the database has since a revision} It reads the end of the tree alone.
   *
   * @throws IOException as {@link #read}
   */
  public static RecentChanges changesSince(RemoteHost host, String dataDirectory, long revision)
      throws IOException {
    return SteadyRead.repeated(
        ATTEMPTS_AT_MUCH,
        () -> {
          RemotePages pages = new RemotePages(host, path(dataDirectory));
          return SteadyRead.once(pages.blocks(), () -> changesSince(pages, revision));
        });
  }

  /**
   * Reads every page of every bucket, as bbolt does when etcd starts.
   *
   * @throws IOException as {@link #read}
   */
  static void checkPages(RemoteHost host, String dataDirectory) throws IOException {
    SteadyRead.repeated(
        ATTEMPTS,
        () -> {
          RemotePages source = new RemotePages(host, path(dataDirectory));
          return SteadyRead.once(source.blocks(), () -> walkPages(source));
        });
  }

  private static BoltFile walkPages(BoltSource source) throws IOException {
    BoltFile file = BoltFile.open(source, source.size());
    BoltPages pages = new BoltPages(file);
    for (BoltBucket bucket : BoltBucket.all(file, pages)) {
      bucket.walk(pages, (page, keyAt, keySize, valueSize) -> {});
    }
    return file;
  }

  private static RecentChanges changesSince(BoltSource source, long revision) throws IOException {
    BoltFile file = BoltFile.open(source, source.size());
    List<BoltBucket> buckets = BoltBucket.all(file, new BoltPages(file));
    SmallBucket meta = small("meta", buckets, file);
    long compacted =
        Math.max(meta.number("scheduledCompactRev"), meta.number("finishedCompactRev"));
    RecentChanges changes = new RecentChanges(revision, compacted);
    bucket("key", buckets).walk(new BoltPages(file), changes);
    return changes;
  }

  private static HostDatabase withVoters(RemoteHost host, String dataDirectory) throws IOException {
    HostDatabase data = readOnce(host, path(dataDirectory));
    return data.stored().membership().isPresent()
        ? data
        : data.with(new RemoteWal(host, dataDirectory).voters(data.stored(), data.consistentIndex));
  }

  private static HostDatabase readOnce(RemoteHost host, String path) throws IOException {
    RemotePages pages = new RemotePages(host, path);
    return SteadyRead.once(
        pages.blocks(), () -> read(pages, () -> NamespaceSearch.identity(host, path)));
  }

  /** The same data, with members of which more is known. */
  HostDatabase with(StoredMembers told) {
    return new HostDatabase(
        told, identity, newest, revision, consistentIndex, size, allocated, serving);
  }

  /**
   * Reads it from any source; one of the meta pages may be damaged, as after a power failure.
   *
   * @param search finds the cluster where neither its oldest nor its newest revisions tell
   */
  private static HostDatabase read(BoltSource source, Supplier<Optional<ClusterIdentity>> search)
      throws IOException {
    long size = source.size();
    BoltFile file = BoltFile.open(source, size);
    List<BoltBucket> buckets = BoltBucket.all(file, new BoltPages(file));
    KubernetesTally kubernetes = new KubernetesTally();
    LastRevision last = new LastRevision(kubernetes);
    bucket("key", buckets).walkLast(new BoltPages(file), last);
    SmallBucket meta = small("meta", buckets, file);
    bucket("key", buckets).walk(new BoltPages(file), kubernetes.untilIdentified());
    return new HostDatabase(
        StoredMembers.of(buckets, file),
        kubernetes.identity().or(search),
        kubernetes.newest(),
        last.revision(),
        meta.number("consistent_index"),
        size,
        file.meta().pages() * file.meta().pageSize(),
        ServingState.of(buckets, file));
  }

  private static SmallBucket small(String name, List<BoltBucket> buckets, BoltFile file)
      throws IOException {
    bucket(name, buckets);
    return SmallBucket.in(name, buckets, file);
  }

  private static BoltBucket bucket(String name, List<BoltBucket> buckets) {
    return BoltBucket.named(name, buckets)
        .orElseThrow(
            () -> BoltFormatException.corrupt("the database has no bucket '" + name + "'"));
  }
}

package io.clusterrecovery.etcd.internal.sources;

import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.internal.history.MemberHistory;
import io.clusterrecovery.etcd.internal.memberdata.DataCheck;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Data from which a cluster can be restored, and the one ranking of such data.
 *
 * @param name the member that has it; empty for a file
 * @param index the raft index up to which it restores; 0 if unknown
 * @param revision the newest revision in its database
 */
public record DataSource(Kind kind, String name, long index, long revision) {

  /** Among sources that restore the same, the earlier kind is the better. */
  public enum Kind {
    /** A sound database with its log. */
    OWN_DATA,
    SNAPSHOT,
    /** A readable database whose log is of no use. It has no checksum. */
    DATABASE_COPY,
    /** It needs a key that may not be at hand. */
    BACKUP
  }

  public static DataSource of(Snapshot snapshot) {
    return new DataSource(
        Kind.SNAPSHOT, "", snapshot.contents().consistentIndex(), snapshot.contents().revision());
  }

  /** {@return the source in a host's files; empty if the database cannot be read} */
  public static Optional<DataSource> of(String name, DataCheck check) {
    return check
        .database()
        .map(
            database ->
                check.data() == MemberHealth.Data.SOUND
                    ? new DataSource(Kind.OWN_DATA, name, check.index(), database.revision())
                    : new DataSource(
                        Kind.DATABASE_COPY, name, database.consistentIndex(), database.revision()));
  }

  /**
   * {@return whether it has never had a write} Its restore would put an empty cluster in the place
   * of the real one, so it is no source.
   */
  public boolean isBlank() {
    return !MemberHistory.isWritten(revision);
  }

  /** {@return sources of one history, the one that restores most first} Blank data is left out. */
  public static List<DataSource> rank(List<DataSource> sources) {
    return sources.stream()
        .filter(source -> !source.isBlank())
        .sorted(
            Comparator.<DataSource>comparingLong(source -> -source.reach(sources))
                .thenComparing(DataSource::kind)
                .thenComparingLong(source -> -source.index())
                .thenComparingLong(source -> -source.revision())
                .thenComparing(DataSource::name))
        .toList();
  }

  /** {@return whether a restore of the other source loses writes that this one has} */
  public boolean isAheadOf(DataSource other) {
    return revision > other.reach(List.of(this));
  }

  /**
   * {@return the revision that this source is known to restore} A database can lag behind its log,
   * and etcd applies the log up to the commit index. So own data restores all that another source
   * has at that index or a lower one.
   */
  long reach(List<DataSource> others) {
    return others.stream()
        .filter(other -> kind == Kind.OWN_DATA && other.index() > 0 && other.index() <= index)
        .mapToLong(DataSource::revision)
        .reduce(revision, Math::max);
  }
}

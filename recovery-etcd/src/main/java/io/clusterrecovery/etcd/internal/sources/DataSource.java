package io.clusterrecovery.etcd.internal.sources;

import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.internal.history.MemberHistory;
import io.clusterrecovery.etcd.internal.memberdata.DataCheck;
import io.clusterrecovery.etcd.internal.storage.LogPosition;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Data from which a cluster can be restored, and the one ranking of such data.
 *
 * @param name the member that has it; empty for a file
 * @param index the raft index up to which it is known to be committed; 0 if unknown
 * @param revision the newest revision in its database
 * @param last the end of its log, if that was read; only members of one list can be compared by it
 */
public record DataSource(
    Kind kind, String name, long index, long revision, Optional<LogPosition> last) {
  /** A source whose log was not read. */
  public DataSource(Kind kind, String name, long index, long revision) {
    this(kind, name, index, revision, Optional.empty());
  }

  /** {@return this source with the end of its log, if it is own data and its name has one} */
  public DataSource with(Map<String, LogPosition> logs) {
    return new DataSource(
        kind,
        name,
        index,
        revision,
        Optional.ofNullable(logs.get(name)).filter(any -> kind == Kind.OWN_DATA));
  }

  private static final LogPosition UNREAD = new LogPosition(0, 0);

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
        .map(database ->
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
                .thenComparing(source -> source.last().orElse(UNREAD), Comparator.reverseOrder())
                .thenComparingLong(source -> -source.index())
                .thenComparingLong(source -> -source.revision())
                .thenComparing(DataSource::name))
        .toList();
  }

  /** {@return whether a restore of the other source loses writes that this one has} */
  public boolean isAheadOf(DataSource other) {
    return (last.isPresent() && other.last.isPresent())
        ? last.get().isAfter(other.last.get())
        : revision > other.reach(List.of(this));
  }

  /** {@return the revision that this source is known to restore} */
  long reach(List<DataSource> others) {
    return others.stream()
        .filter(this::hasLogWith)
        .mapToLong(DataSource::revision)
        .reduce(revision, Math::max);
  }

  /**
   * A database can lag behind its log. So own data restores all that another source has with an
   * earlier log, or at its commit index or a lower one. An entry raises the revision by one at
   * most: a source beyond that has a short log because it was restored since.
   */
  private boolean hasLogWith(DataSource other) {
    if (last.isPresent() && other.last.isPresent()) {
      return !other.last.get().isAfter(last.get());
    }
    return kind == Kind.OWN_DATA
        && other.index > 0
        && other.index <= index
        && other.revision <= revision + index;
  }
}

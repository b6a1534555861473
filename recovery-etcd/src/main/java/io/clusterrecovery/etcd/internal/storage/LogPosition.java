package io.clusterrecovery.etcd.internal.storage;

/**
 * The last entry of a raft log. Of two logs of one cluster, the later one has all that the other
 * has of what was committed ({@code isUpToDate} in log.go of etcd's raft).
 */
public record LogPosition(long term, long index) implements Comparable<LogPosition> {
  @Override
  public int compareTo(LogPosition other) {
    return term != other.term ? Long.compare(term, other.term) : Long.compare(index, other.index);
  }

  public boolean isAfter(LogPosition other) {
    return compareTo(other) > 0;
  }
}

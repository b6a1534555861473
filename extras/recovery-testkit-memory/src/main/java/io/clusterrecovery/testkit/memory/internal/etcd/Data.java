package io.clusterrecovery.testkit.memory.internal.etcd;

import java.util.Optional;

/**
 * The content of a data directory of etcd.
 *
 * <p>An entry of the log is on a majority of the voters or nowhere, so a log is told by its end.
 *
 * @param cluster the cluster's id
 * @param life tells a cluster from one that was made of its data, which may have the same id
 * @param member the id of the member whose data it is
 * @param term the term of the last entry
 * @param index the index of the last entry
 * @param agreed what the log leads to
 * @param lag how far database and commit index are, if a crash has left them behind the log
 */
record Data(
    String cluster,
    int life,
    String member,
    long term,
    long index,
    Agreed agreed,
    Optional<Lag> lag) {

  /**
   * etcd stores its commit index only with the next entry, and its database up to 100 ms late.
   *
   * @param commit the stored commit index
   * @param applied the index of the database
   */
  record Lag(long commit, long applied, Agreed database) {}

  Data(String cluster, int life, String member, long term, long index, Agreed agreed) {
    this(cluster, life, member, term, index, agreed, Optional.empty());
  }

  /** {@return commit index and database, as the disk has them} */
  Lag stored() {
    return lag.orElse(new Lag(index, index, agreed));
  }

  /** The same log, with another commit index and database. */
  Data with(Lag behind) {
    return new Data(cluster, life, member, term, index, agreed, Optional.of(behind));
  }

  /** Whether this log is as far as that one, as a voter judges it. */
  boolean reaches(Data other) {
    return term > other.term || (term == other.term && index >= other.index);
  }

  Data append(long inTerm, Agreed next) {
    return new Data(cluster, life, member, inTerm, index + 1, next);
  }

  /** The same log at another member. */
  Data of(String otherMember) {
    return new Data(cluster, life, otherMember, term, index, agreed);
  }
}

package io.clusterrecovery.etcd.internal.voters;

import io.clusterrecovery.etcd.EtcdMember;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the voters in a database, alone or with the newest raft snapshot: pure functions.
 *
 * <p>No single place always tells. The members that a database names are all who vote, and maybe
 * former ones, which the restore of etcd 3.4 and older leaves there. Its stored membership is older
 * than the cluster after a restore, until a member is added, promoted or removed: {@code etcdutl
 * snapshot restore} of etcd 3.5 and 3.6 writes the members anew, but not that.
 */
public final class VoterRules {
  private VoterRules() {}

  /**
   * The voters by the database alone.
   *
   * @param stored the membership in its bucket {@code meta}
   * @param named the members that it names
   */
  static Optional<ConfState> byDatabase(Optional<ConfState> stored, List<EtcdMember> named) {
    if (stored.isEmpty()) {
      return Optional.empty();
    }
    Set<String> ids = stored.get().ids();
    if (ids.equals(ids(named))) {
      return Optional.of(withVotersOf(stored.get(), named));
    }
    boolean fromBeforeARestore = !ids(named).containsAll(ids);
    return fromBeforeARestore ? Optional.of(asNamed(named)) : Optional.empty();
  }

  /**
   * The voters by the raft snapshot, where the database does not tell.
   *
   * @param snapshot the newest raft snapshot; empty if there was none yet, and so no restore either
   * @return empty if only the log since that snapshot can tell
   */
  public static Optional<ConfState> byRaftSnapshot(
      Optional<ConfState> stored, List<EtcdMember> named, Optional<ConfState> snapshot) {
    if (snapshot.isEmpty()) {
      return Optional.of(stored.orElseGet(() -> asNamed(named)));
    }
    Set<String> ids = snapshot.get().ids();
    if (ids.equals(ids(named))) {
      return Optional.of(withVotersOf(snapshot.get(), named));
    }
    return stored.filter(s -> s.ids().equals(ids));
  }

  /**
   * A member that voted once is never a learner again. etcd 3.5.1 to 3.5.19 does not store that a
   * learner was promoted; a membership from before a restore does not know it either.
   */
  private static ConfState withVotersOf(ConfState membership, List<EtcdMember> named) {
    Set<String> voters = new HashSet<>(membership.voters());
    voters.addAll(asNamed(named).voters());
    Set<String> learners = new HashSet<>(membership.learners());
    learners.removeAll(voters);
    return new ConfState(voters, learners);
  }

  private static ConfState asNamed(List<EtcdMember> named) {
    return new ConfState(
        ids(named.stream().filter(EtcdMember::votes).toList()),
        ids(named.stream().filter(m -> !m.votes()).toList()));
  }

  private static Set<String> ids(List<EtcdMember> members) {
    return members.stream().map(EtcdMember::id).collect(Collectors.toSet());
  }
}

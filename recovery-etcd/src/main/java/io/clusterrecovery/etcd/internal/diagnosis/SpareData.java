package io.clusterrecovery.etcd.internal.diagnosis;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.ClusterIdentity;
import io.clusterrecovery.etcd.internal.memberdata.HostDatabase;
import io.clusterrecovery.etcd.internal.ranking.Finding;
import io.clusterrecovery.etcd.internal.ranking.Rank;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A database that lies beside etcd's own, as a repair by hand leaves it. Nothing proves that etcd
 * last ran with it, so only a person makes it the source of a restore.
 *
 * @param folder the one that etcd calls {@code member}
 * @param identity the UID of {@code kube-system}
 */
record SpareData(String host, String folder, long revision, Optional<String> identity) {
  /** {@return the data; empty if its database cannot be read} */
  static Optional<SpareData> read(String name, RemoteHost host, String folder) {
    try {
      HostDatabase read = HostDatabase.readFile(host, folder + "/snap/db");
      return Optional.of(
          new SpareData(name, folder, read.revision(), read.identity().map(ClusterIdentity::uid)));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  String evidence() {
    return "%s has data of etcd, up to revision %s.".formatted(folder, revision);
  }

  /** {@return the advice, if such data of this cluster is ahead of all that a restore could use} */
  static Optional<Finding> findBest(ClusterObservation seen, MemberRoster roster) {
    Optional<String> wanted =
        seen.snapshot()
            .flatMap(ClusterObservation::identity)
            .or(() -> roster.reference().flatMap(MemberObservation::identity));
    long known =
        Stream.concat(
                Stream.of(
                    1L,
                    seen.backup().revision(),
                    seen.snapshot().map(file -> file.contents().revision()).orElse(0L)),
                roster.those(roster::hasOwnData).stream().map(MemberObservation::revision))
            .reduce(0L, Math::max);
    return seen.spare().stream()
        .filter(data -> data.revision > known && (wanted.isEmpty() || wanted.equals(data.identity)))
        .max(Comparator.comparingLong(SpareData::revision))
        .map(data ->
            Advices.of(
                Advice.Action.CURE,
                "On %s, %s is ahead of all other data, with revision %s. Unless it was given up on purpose, copy its file snap/db to this machine, and diagnose with that copy as the snapshot. A restore without it loses its last writes."
                    .formatted(data.host, data.folder, data.revision),
                List.of(data.host),
                Advice.Need.CHOICE))
        .map(advice -> Finding.of(Rank.QUESTION, List.of(), List.of(advice)));
  }
}

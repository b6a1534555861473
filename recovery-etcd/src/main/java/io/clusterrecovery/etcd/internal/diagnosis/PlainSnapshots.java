package io.clusterrecovery.etcd.internal.diagnosis;

import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.Situation;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.ranking.Findings;
import io.clusterrecovery.etcd.internal.ranking.Prescription;
import io.clusterrecovery.etcd.internal.ranking.Ranking;
import io.clusterrecovery.etcd.internal.status.ProcessState;
import java.util.List;
import java.util.Optional;

/** The words of a diagnosis on a snapshot that its rules do not restore: pure functions. */
record PlainSnapshots(ClusterObservation seen) {
  /** {@return the note on the given snapshot, unless an advice restores it} */
  Optional<String> describe(Findings found, PlatformLimits platform) {
    boolean advised =
        new Ranking(found)
            .ways().stream()
                .map(Prescription::advice)
                .anyMatch(one ->
                    one.action() == Advice.Action.RESTORE_SNAPSHOT
                        && one.needs() != Advice.Need.SNAPSHOT);
    return advised
        ? Optional.empty()
        : seen.snapshot()
            .map(file ->
                "The snapshot has the revision %s, and lists %s.%s"
                    .formatted(
                        file.contents().revision(),
                        MemberName.labels(file.members()),
                        compare(file, found.situation() == Situation.HEALTHY, platform)));
  }

  private String compare(Snapshot file, boolean healthy, PlatformLimits platform) {
    Optional<String> own =
        MemberRoster.of(seen.members()).reference().flatMap(MemberObservation::identity);
    Optional<String> saved = ClusterObservation.identity(file);
    if (own.isEmpty() || saved.isEmpty()) {
      return "";
    }
    if (own.equals(saved)) {
      return " It is of this cluster."
          + (healthy && platform.rewinds() ? " 'recover rewind' goes back to it." : "");
    }
    return " It is of another cluster than the data on these hosts."
        + (healthy
            ? " If you have made this cluster only for that snapshot, see docs/new-address.md."
            : "");
  }

  /** {@return the restore on a reinstalled kubeadm master, if no host has etcd set up} */
  Optional<Advice> findRestoreOnReinstalled() {
    MemberRoster roster = MemberRoster.of(seen.members());
    List<String> empty =
        MemberRoster.names(
            roster.those(look ->
                look.host() == MemberHealth.Host.ANSWERS
                    && look.process() == ProcessState.NOT_INSTALLED));
    List<String> silent =
        MemberRoster.names(roster.those(look -> look.host() == MemberHealth.Host.SILENT));
    if (empty.isEmpty()
        || empty.size() + silent.size() < roster.looks().size()
        || (seen.snapshot().isEmpty() && seen.backup().exists())) {
      return Optional.empty();
    }
    List<String> former =
        seen.snapshot().stream()
            .flatMap(file -> file.members().stream())
            .map(MemberName::given)
            .filter(name -> roster.looks().stream().noneMatch(look -> look.member().equals(name)))
            .toList();
    Advice restore =
        new Advice(
            Advice.Action.RESTORE_SNAPSHOT,
            "Make sure that no old master runs. Put your copy of an old master's /etc/kubernetes/pki on %s, and restore %s snapshot there; it has the manifests. This loses all changes after the snapshot. Without such a copy, make a new cluster there with kubeadm, and diagnose again."
                .formatted(empty.get(0), seen.snapshot().isPresent() ? "the" : "a"),
            empty.subList(0, 1),
            silent,
            empty,
            former,
            List.of(),
            seen.snapshot().isPresent() ? Advice.Need.WORD_THAT_OFF : Advice.Need.SNAPSHOT);
    return Optional.of(seen.backup().warnIn(restore));
  }
}

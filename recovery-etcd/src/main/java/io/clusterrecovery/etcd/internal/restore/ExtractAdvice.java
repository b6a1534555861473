package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.etcd.SafetySnapshot;
import io.clusterrecovery.internal.shared.plan.PlanEntry;
import io.clusterrecovery.internal.shared.text.Quoting;
import io.clusterrecovery.internal.shared.text.Wrapped;
import java.util.List;
import java.util.Optional;

/** The sentences that point to {@code recover extract}: pure functions. */
final class ExtractAdvice {

  /** A note on the loss, so that the short plan shows it and the fingerprint does not cover it. */
  static final List<PlanEntry> INSTEAD_OF_REWIND =
      RestoreLoss.remark(
          "less with 'recover extract', which gets single objects back from the snapshot without a rewind");

  private ExtractAdvice() {}

  /**
   * {@return the command for the lost objects} There is none if the survivor had nothing newer than
   * the restored snapshot.
   */
  static Optional<String> afterRestore(
      SafetySnapshot before, SafetySnapshot after, long snapshotRevision) {
    if (before.file().isEmpty() || before.revision() <= snapshotRevision) {
      return Optional.empty();
    }
    String saved = before.file().get().toAbsolutePath().toString();
    String restored =
        after.file().map(file -> file.toAbsolutePath().toString()).orElse("RESTORED-SNAPSHOT");
    String command =
        "recover extract %s --since %s -o lost.yaml"
            .formatted(Quoting.ifNeeded(saved), Quoting.ifNeeded(restored));
    return Optional.of(
        "Before the controllers start, you can bring back the lost objects and the Nodes of newer workers, and keep CronJobs from running twice. Newer pods stop in any case. Begin in a second terminal"
            + Wrapped.COMMAND
            + command
            + (saved.endsWith(".age") ? " --age-key KEY-FILE" : ""));
  }
}

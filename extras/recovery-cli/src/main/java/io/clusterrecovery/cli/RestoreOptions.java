package io.clusterrecovery.cli;

import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of a restore that a rewind has too. */
final class RestoreOptions {
  @Option(
      names = "--survivor",
      paramLabel = "MASTER",
      description = "The master to restore on, if several are left.")
  @Nullable String survivor;

  @Mixin KeepOption keep = new KeepOption();

  @Mixin BackupOptions backup = new BackupOptions();

  @Option(
      names = "--former",
      split = RemedyArguments.COMMA,
      splitSynopsisLabel = ",",
      paramLabel = "MEMBER",
      description =
          "A member that is no master of the site, such as one that only the snapshot lists, by name or id. You vouch that it is off.")
  List<String> former = List.of();

  @Option(
      names = "--accept-snapshot-age",
      paramLabel = "TIME",
      description = "Accept an older snapshot, such as 72h. The default is 24h.")
  @Nullable Duration snapshotAge;

  @Option(
      names = "--accept-snapshot-without-checksum",
      description = "Accept a snapshot in which damage cannot be seen.")
  boolean withoutChecksum;

  @Option(
      names = "--accept-member-list-of-snapshot",
      description = "Do not look for members that joined after the snapshot.")
  boolean membersOfSnapshot;

  @Option(
      names = "--last-known-resource-version",
      paramLabel = "NUMBER",
      description = "The highest resource version that you know of this cluster.")
  @Nullable Long lastKnownVersion;

  @Option(
      names = "--disarm-no-space-alarm",
      description = "Disarm etcd's alarm NOSPACE after the restore.")
  boolean disarm;

  @Option(
      names = "--without-safety-snapshots",
      description = "Keep no snapshots of the time before and after the restore.")
  boolean withoutSafety;

  @Option(
      names = "--name-loss",
      description = "List what the restore loses, however long that takes to read.")
  boolean namingLoss;

  @Option(
      names = "--hold-controllers",
      description =
          "Keep the controllers waiting after the restore, also without a terminal or a hazard. The run stops with exit status 6, and 'recover resume RUN --release-controllers' goes on.")
  boolean hold;

  /** Set by {@code recover resume --release-controllers}. */
  boolean release;

  void apply(QuorumRestorerBuilder restorer) {
    when(namingLoss, restorer::namingLoss);
    when(hold, restorer::holdControllers);
    when(release, restorer::acceptRisksOfOlderState);
    Optional.ofNullable(lastKnownVersion).ifPresent(restorer::lastKnownResourceVersion);
    Optional.ofNullable(snapshotAge).ifPresent(restorer::acceptSnapshotAge);
    when(withoutChecksum, restorer::acceptSnapshotWithoutChecksum);
    when(membersOfSnapshot, restorer::acceptMemberListOfSnapshot);
    when(disarm, restorer::disarmNoSpaceAlarm);
    when(withoutSafety, restorer::withoutSafetySnapshots);
  }

  static void when(boolean wanted, Runnable setter) {
    if (wanted) {
      setter.run();
    }
  }
}

package io.clusterrecovery.site.internal.check;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.site.ClusterHost;
import io.clusterrecovery.site.RecoveryReadiness.Answer;
import io.clusterrecovery.site.RecoveryReadiness.Disaster;
import io.clusterrecovery.site.SiteSection;
import io.clusterrecovery.site.internal.cluster.Cluster;
import io.clusterrecovery.site.internal.scope.NewestBackup;
import io.clusterrecovery.site.internal.shared.BackupFinder;
import io.clusterrecovery.site.internal.sitefile.SiteDocument;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Adds to a check whether the newest backup is good, and outlives the masters.
 *
 * @param key decrypts the site's backups
 * @param given a plain snapshot that a survivor gets instead
 */
public record BackupForecast(
    Cluster cluster,
    Optional<Path> key,
    Optional<Path> given,
    Duration maxAge,
    CheckFindings findings) {
  /** A follower saves a point each minute, also if nothing changes. */
  private static final Duration FOLLOWER_SILENCE = Duration.ofMinutes(5);

  /** The source of a survivor's restore, and the time of its state; as far as they are known. */
  public record Source(Optional<Path> snapshot, Optional<Instant> time) {
    static final Source NONE = new Source(Optional.empty(), Optional.empty());
  }

  public Source check(RunContext run) {
    Optional<BackupFinder> finder = BackupFinder.findInstalled();
    if (finder.isEmpty() && cluster.settings().section("backup").keys().contains("store")) {
      throw Refusals.refused(
          Code.TOOL_MISSING,
          "The site has backups, and this program cannot read them.",
          "Add the module recovery-backup to its dependencies.");
    }
    if (finder.filter(one -> one.restoresOnEmptyHosts(cluster.description())).isEmpty()) {
      findings.add(
          Answer.NO_REMEDY,
          new Refusal(
              Code.PLATFORM_UNSUPPORTED,
              "The SDK cannot restore this cluster on empty hosts.",
              "Keep an image of a master's disk."),
          all(Disaster.ALL_LOST));
    }
    Disaster[] byStore =
        given.isPresent()
            ? new Disaster[] {Disaster.ALL_LOST}
            : new Disaster[] {Disaster.ALL_LOST, Disaster.QUORUM_LOST_BACKUP};
    Source stored =
        findings.attempt(all(byStore), () -> checkStore(finder, run, byStore)).orElse(Source.NONE);
    return given
        .map(file ->
            findings
                .attempt(all(Disaster.QUORUM_LOST_BACKUP), () -> inspect(file, run))
                .orElse(Source.NONE))
        .orElse(stored);
  }

  private Source inspect(Path file, RunContext run) {
    Snapshot snapshot = Snapshot.inspect(file);
    run.atEnd(snapshot::release);
    refusePlace(
        file.toString(),
        new HostedOnMasters(cluster).findHolder(file),
        Disaster.QUORUM_LOST_BACKUP);
    tellUnserved("recover rehearse");
    return new Source(Optional.of(file), snapshot.contents().kubernetes().newest());
  }

  private Source checkStore(Optional<BackupFinder> finder, RunContext run, Disaster... disasters) {
    Optional<BackupFinder.Found> newest = finder.flatMap(one -> one.newest(cluster.description()));
    if (newest.isEmpty()) {
      tellNoStore(all(disasters));
      return Source.NONE;
    }
    Optional<BackupFinder.Found> foreign =
        finder.flatMap(one -> one.newestIfForeign(cluster.description()));
    if (NewestBackup.isSame(newest.get(), foreign)) {
      findings.refuse(
          new Refusal(
              Code.BACKUP_MISSING,
              newest.get().words(),
              "Take a backup of this cluster with 'recover backup take'."),
          all(disasters));
      return Source.NONE;
    }
    foreign.map(BackupFinder.Found::words).ifPresent(findings::warn);
    newest
        .filter(found ->
            found.followed() && found.time().plus(FOLLOWER_SILENCE).isBefore(run.clock().now()))
        .ifPresent(found ->
            findings.warn(
                "No change was saved after %s. See whether 'recover backup follow' still runs, and read its output."
                    .formatted(found.time())));
    checkPlace(disasters);
    Plan.Builder empty = Plan.of("restore on empty hosts", newest.get().name());
    Optional<Optional<Path>> verified =
        findings.attempt(
            all(disasters),
            () ->
                finder.orElseThrow().verifyNewest(cluster.description(), key, maxAge, run, empty));
    findings.ask(all(Disaster.ALL_LOST), empty.build()::refusals);
    empty
        .build()
        .warnings()
        .forEach(gap ->
            findings.add(
                Answer.NOT_PROVEN,
                new Refusal(
                    Code.BACKUP_UNFIT, gap, "Make sure that you have that outside the masters."),
                all(Disaster.ALL_LOST)));
    verified.ifPresent(snapshot ->
        snapshot.ifPresentOrElse(
            any -> tellUnserved("recover backup verify"),
            () ->
                findings.add(
                    Answer.NOT_PROVEN,
                    new Refusal(
                        Code.BACKUP_KEY_WRONG,
                        "That the backup can be decrypted, and fits the masters.",
                        "Give its key with %s.".formatted(Setting.AGE_KEY)),
                    all(disasters))));
    return new Source(verified.flatMap(snapshot -> snapshot), newest.map(BackupFinder.Found::time));
  }

  private void tellNoStore(Set<Scenario> scenarios) {
    boolean discovered = cluster.connections().isDiscovered();
    String next =
        (discovered
                ? "Check a site file with a section 'backup'"
                : "Add a section 'backup', and run 'recover backup take'")
            + (given.isPresent()
                ? "."
                : ", or give a snapshot with %s.".formatted(Setting.SNAPSHOT));
    findings.add(
        discovered ? Answer.NOT_PROVEN : Answer.NOT_READY,
        new Refusal(
            Code.BACKUP_MISSING,
            discovered
                ? "Backups, DNS and load balancer: a host does not name them."
                : "The site has no store of backups.",
            next),
        scenarios);
  }

  private void tellUnserved(String command) {
    findings.add(
        Answer.NOT_PROVEN,
        new Refusal(
            Code.COMMAND_FAILED,
            "That the restore tool works, and etcd serves its result.",
            "Only '%s' tries that; the check does not know its result.".formatted(command)),
        Set.of());
  }

  private void checkPlace(Disaster... disasters) {
    SiteSection section = cluster.settings().section("backup");
    HostedOnMasters places = new HostedOnMasters(cluster);
    section
        .optional("store")
        .ifPresent(store ->
            refusePlace(
                store,
                SiteDocument.isUrl(section, "store")
                    ? section.url("endpoint").map(MasterIdentity::hostOf).flatMap(places::findNamed)
                    : section.path("store").flatMap(places::findHolder),
                disasters));
  }

  private void refusePlace(String place, Optional<ClusterHost> holder, Disaster... disasters) {
    holder.ifPresent(master -> {
      Set<Scenario> without = new HashSet<>(all(disasters));
      without.remove(new Scenario(Disaster.QUORUM_LOST_BACKUP, master.name()));
      if (!without.isEmpty()) {
        findings.refuse(
            new Refusal(
                Code.BACKUP_MISSING,
                "%s lies on %s, and is lost with that master.".formatted(place, master.name()),
                "Keep the backups on another machine, or in S3."),
            without);
      }
    });
  }

  private Set<Scenario> all(Disaster... disasters) {
    return Scenario.of(cluster.etcdHosts(), disasters);
  }
}

package io.clusterrecovery.backup;

import io.clusterrecovery.Code;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.backup.internal.archive.SignatureFile;
import io.clusterrecovery.backup.internal.archive.SigningKey;
import io.clusterrecovery.backup.internal.setup.FirstMasters;
import io.clusterrecovery.site.BackupFinder;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.SiteSection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Names the newest signed backup in a diagnosis, and takes one after a recovery. Found through
 * {@code META-INF/services}; not for callers.
 */
public final class SiteBackupFinder implements BackupFinder {
  /** For the service loader. */
  public SiteBackupFinder() {}

  @Override
  public Optional<Found> newest(ClusterDescription cluster) {
    ClusterBackups backups = ClusterBackups.of(cluster);
    if (!backups.hasStore()) {
      return Optional.empty();
    }
    Catalog catalog = backups.catalog(Instant.now());
    Backup newest =
        catalog
            .newestSigned()
            .or(() -> catalog.misdated().stream().findFirst())
            .orElseThrow(
                () ->
                    catalog
                        .own()
                        .findFirst()
                        .flatMap(stored -> stored.backup().problem())
                        .map(why -> new RefusedException(why, null))
                        .orElseGet(catalog::empty));
    return Optional.of(
        new Found(
            newest.name(),
            newest.time(),
            newest.revision(),
            describe(newest, catalog),
            FirstMasters.supports(cluster)));
  }

  @Override
  public Map<String, String> members(ClusterDescription cluster, Found backup) {
    return ClusterBackups.of(cluster)
        .catalog(Instant.now())
        .named(backup.name())
        .flatMap(StoredBackup::signed)
        .map(SignatureFile::signedMembers)
        .orElse(Map.of());
  }

  private static String describe(Backup newest, Catalog catalog) {
    Duration age = Duration.between(newest.time(), catalog.now());
    List<String> sentences = new ArrayList<>();
    sentences.add(
        "The newest backup in %s is %s, %s%s."
            .formatted(
                catalog.store(),
                newest.name(),
                age.toMinutes() < 0 ? "dated in the future" : Sizes.words(age) + " old",
                newest.stale()
                    ? ", and possibly stale"
                    : newest.gaps() > 0 ? ", and has gaps" : ""));
    catalog.doubtsOfNewer().stream().limit(1).forEach(sentences::add);
    catalog.passedOver(newest).stream().limit(1).forEach(sentences::add);
    return String.join(" ", sentences);
  }

  @Override
  public Optional<Refusal> loss(ClusterDescription cluster, Found newest) {
    Trust trust = ClusterBackups.of(cluster).settings().trust();
    Senders senders = Senders.ask(cluster, trust, host -> {});
    SenderRules rules = senders.rules();
    return rules.refusals().stream()
        .filter(
            why ->
                why.code() == Code.ETCD_DATA_LOST || why.code() == Code.SNAPSHOT_OF_OTHER_CLUSTER)
        .findFirst()
        .or(
            () ->
                rules
                    .lossSince(newest.name(), newest.revision())
                    .flatMap(loss -> unlessAbandoned(loss, newest, cluster, senders)));
  }

  /** {@return the same loss, or that since an older backup if the newest one was abandoned} */
  private static Optional<Refusal> unlessAbandoned(
      Refusal loss, Found newest, ClusterDescription cluster, Senders senders) {
    Catalog catalog = ClusterBackups.of(cluster).catalog(Instant.now());
    AbandonedBackups abandoned = new AbandonedBackups(cluster, senders);
    return catalog.named(newest.name()).filter(abandoned).isEmpty()
        ? Optional.of(loss)
        : catalog
            .newestSignedExcept(abandoned)
            .flatMap(older -> senders.rules().lossSince(older.name(), older.revision()));
  }

  @Override
  public List<Runnable> checksOf(SiteSection backup) {
    return BackupSettings.checksOf(backup);
  }

  @Override
  public boolean canTake(ClusterDescription cluster) {
    return SigningKey.isAtHandFor(cluster.settings().section("backup"));
  }

  @Override
  public Optional<RecoveryStep<?>> taker(ClusterDescription cluster, boolean restored) {
    BackupTaker taker = ClusterBackups.of(cluster).taker();
    return Optional.of(restored ? taker.acceptLowerRevision() : taker);
  }

  @Override
  public String toString() {
    return "finder of a site's newest backup";
  }
}

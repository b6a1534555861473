package io.clusterrecovery.backup;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.backup.internal.setup.FirstMasters;
import io.clusterrecovery.site.BackupFinder;
import io.clusterrecovery.site.ClusterDescription;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Names the newest signed backup in a diagnosis. Found through {@code META-INF/services}; not for
 * callers.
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
    Catalog catalog = backups.catalog();
    Backup newest =
        catalog
            .newestSigned()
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
            "The newest backup in %s is %s, %s old%s."
                .formatted(
                    catalog.store(),
                    newest.name(),
                    Sizes.words(Duration.between(newest.time(), Instant.now())),
                    newest.stale()
                        ? ", and possibly stale"
                        : newest.gaps() > 0 ? ", and has gaps" : ""),
            FirstMasters.supports(cluster)));
  }

  @Override
  public Optional<Refusal> loss(ClusterDescription cluster, Found newest) {
    Trust trust = ClusterBackups.of(cluster).settings().trust();
    SenderRules rules = Senders.ask(cluster, trust, host -> {}).rules();
    return rules.refusals().stream()
        .filter(
            why ->
                why.code() == Code.ETCD_DATA_LOST || why.code() == Code.SNAPSHOT_OF_OTHER_CLUSTER)
        .findFirst()
        .or(() -> rules.lossSince(newest.name(), newest.revision()));
  }

  @Override
  public String toString() {
    return "finder of a site's newest backup";
  }
}

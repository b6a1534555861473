package io.clusterrecovery.backup;

import java.util.List;
import java.util.Map;

/**
 * What a store has, by its names and signature files. No backup and no segment was read.
 *
 * @param backups the newest first
 * @param foreign where each backup of another history was taken, by its name. Such a backup has
 *     this cluster's UID and signer, as that of a copy has, and shares no member with the site.
 * @param newestPoints the end of each backup's saved changes, by its name, if it has any. Each
 *     moment from the backup's time up to that point can be restored.
 */
public record BackupListing(
    List<Backup> backups, Map<String, String> foreign, Map<String, RestorePoint> newestPoints) {
  /** Copies the collections. */
  public BackupListing {
    backups = List.copyOf(backups);
    foreign = Map.copyOf(foreign);
    newestPoints = Map.copyOf(newestPoints);
  }
}

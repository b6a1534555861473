package io.clusterrecovery.backup;

import io.clusterrecovery.Printable;
import io.clusterrecovery.Refusal;
import java.time.Instant;
import java.util.Optional;

/**
 * A moment to which a backup and its saved changes lead.
 *
 * @param backup the name of the backup
 * @param time the point has what etcd had then; that of the backup, if it needs no changes
 * @param revision etcd's revision then; at least this one, if it is the backup itself
 * @param gap why later changes in the store cannot be used, and what that costs
 */
public record RestorePoint(String backup, Instant time, long revision, Optional<Refusal> gap) {
  @Override
  public String toString() {
    return Printable.line(
        "%s at %s, revision %s%s"
            .formatted(backup, time, revision, gap.isPresent() ? ", before a gap" : ""));
  }
}

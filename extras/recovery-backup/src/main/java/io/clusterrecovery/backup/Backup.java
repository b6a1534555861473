package io.clusterrecovery.backup;

import io.clusterrecovery.Printable;
import io.clusterrecovery.Refusal;
import java.time.Instant;
import java.util.Optional;

/**
 * A backup in a store, as its name and its signature file describe it. Its content was not read.
 *
 * @param time when it was taken
 * @param revision its snapshot has at least this revision
 * @param length its bytes in the store
 * @param stale whether it comes from a member that could not prove that its data was current
 * @param gaps how many things a recovery needs that it does not hold
 * @param problem why it does not count as a backup of this cluster; empty if a pinned signer has
 *     signed it, it has the signed length, and its date is not in the future
 */
public record Backup(
    String name,
    Instant time,
    long revision,
    long length,
    boolean stale,
    int gaps,
    Optional<Refusal> problem) {
  /** {@return its state in a word or two, such as "signed" or "other cluster"} */
  public String state() {
    return problem
        .map(why ->
            switch (why.code()) {
              case BACKUP_UNSIGNED -> "unsigned";
              case BACKUP_SIGNATURE_REJECTED -> "bad signature";
              case SNAPSHOT_OF_OTHER_CLUSTER -> "other cluster";
              case BACKUP_DAMAGED -> "damaged";
              case CLOCK_SKEW -> "dated in the future";
              default -> "unreadable";
            })
        .orElse(stale ? "possibly stale" : gaps > 0 ? "signed, gaps" : "signed");
  }

  /** {@return its length in words, such as "120 MiB"} */
  public String size() {
    return Sizes.words(length);
  }

  @Override
  public String toString() {
    return Printable.line("%s (%s, %s)".formatted(name, size(), state()));
  }
}

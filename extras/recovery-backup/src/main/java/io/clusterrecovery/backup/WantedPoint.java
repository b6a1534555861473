package io.clusterrecovery.backup;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.internal.shared.files.PrivateFolder;
import io.clusterrecovery.internal.shared.text.Ages;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The point of a backup that a caller has asked for.
 *
 * @param at empty for the newest one
 */
record WantedPoint(StoredBackup stored, Catalog catalog, Chains chains, Optional<Instant> at) {
  /** An idle follower writes a point each minute. */
  private static final Duration USUAL_DISTANCE = Duration.ofSeconds(90);

  /**
   * {@return the wish}
   *
   * @throws RefusedException if the time is before the backup
   */
  static WantedPoint of(
      StoredBackup stored, OriginProofRules trust, Optional<Instant> at, Instant now) {
    Catalog catalog = Catalog.of(stored.store(), trust, now);
    WantedPoint wanted = new WantedPoint(stored, catalog, new Chains(catalog), at);
    if (wanted.limit().isBefore(wanted.taken())) {
      throw refused(
          Code.BACKUP_MISSING,
          "The backup %s was taken at %s, so it does not reach back to %s."
              .formatted(stored.backup().name(), wanted.taken(), wanted.limit()),
          wanted
              .findOther()
              .map(other ->
                  "The last backup before that time is %s. Give that one.".formatted(other.name()))
              .orElse(
                  "Give a later time. 'recover backup list' shows the periods that can be restored."));
    }
    return wanted;
  }

  Instant limit() {
    return at.orElse(Instant.MAX);
  }

  private Instant taken() {
    return stored.backup().time();
  }

  /**
   * {@return the backup's chain; empty if it needs none, or if nothing could prove its segments}
   */
  Optional<Chain> findChain() {
    return stored.signed().isEmpty() || limit().equals(taken())
        ? Optional.empty()
        : Optional.of(chains.on(stored)).filter(chain -> !chain.isEmpty());
  }

  /** {@return the backup itself as a point} */
  RestorePoint base() {
    return new RestorePoint(
        stored.backup().name(), taken(), stored.backup().revision(), Optional.empty());
  }

  /** {@return the point by the names of the segments} */
  RestorePoint claimed() {
    return findChain().map(chain -> chain.pointAt(limit())).orElseGet(this::base);
  }

  /** Replaces the backup's decrypted snapshot, a file of that folder, by the point's. */
  RestorePoint write(PrivateFolder folder, Path snapshot, AgeKey key, RunContext run) {
    return findChain()
        .map(chain ->
            new PointSnapshot(chains.store(), key, run).write(chain, limit(), folder, snapshot))
        .orElseGet(this::base);
  }

  /** {@return the point, by the signatures and digests of its segments} Decrypts nothing. */
  RestorePoint prove(RunContext run) {
    return findChain()
        .map(chain -> new ChainReader(chains.store(), chain, run).prove(limit()).pointAt(limit()))
        .orElseGet(this::base);
  }

  /** {@return what a person must know who gets that point for this wish} */
  List<String> warnings(RestorePoint got) {
    List<String> warnings = new ArrayList<>();
    got.gap().map(Refusal::found).ifPresent(warnings::add);
    if (stored.signed().isEmpty()
        && limit().isAfter(taken())
        && chains.hasAnyOn(stored.backup().name())) {
      warnings.add(
          "The backup's saved changes are left out, because only its signature file leads to them.");
    }
    if (at.isEmpty() || limit().equals(got.time())) {
      return warnings;
    }
    Optional<Backup> nearer = findOther().filter(other -> other.time().isAfter(got.time()));
    if (nearer.isPresent()
        || (got.gap().isEmpty() && got.time().plus(USUAL_DISTANCE).isBefore(limit()))) {
      warnings.add(
          "The last point of this backup before %s is %s earlier.%s"
              .formatted(
                  limit(),
                  Ages.finely(Duration.between(got.time(), limit())),
                  nearer
                      .map(other -> " The backup %s is nearer.".formatted(other.name()))
                      .orElse("")));
    }
    if (got.time().equals(taken()) && limit().isBefore(taken().plus(Chains.TAKING))) {
      warnings.add(
          "The backup's snapshot was taken some seconds after %s, so it may have changes from after %s."
              .formatted(taken(), limit()));
    }
    return warnings;
  }

  private Optional<Backup> findOther() {
    return catalog
        .own()
        .filter(other -> other.signed().isPresent() && other.backup().problem().isEmpty())
        .map(StoredBackup::backup)
        .filter(other -> !other.time().isAfter(limit()))
        .findFirst();
  }
}

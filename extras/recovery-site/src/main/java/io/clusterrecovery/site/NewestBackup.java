package io.clusterrecovery.site;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.EtcdDiagnosis;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.internal.shared.Concurrently;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** Adds the site's newest backup to a diagnosis. The store is asked while the hosts are. */
final class NewestBackup {
  private static final Duration LIMIT = Duration.ofSeconds(15);

  private final CompletableFuture<Optional<BackupFinder.Found>> asked;

  NewestBackup(ClusterDescription cluster) {
    this.asked =
        Concurrently.start(
                () ->
                    ServiceLoader.load(BackupFinder.class)
                        .findFirst()
                        .flatMap(finder -> finder.newest(cluster)))
            .orTimeout(LIMIT.toSeconds(), TimeUnit.SECONDS);
  }

  /** {@return the backup} A note names it, or says why there is none. */
  Optional<BackupFinder.Found> await(Set<String> notes) {
    try {
      Optional<BackupFinder.Found> found = asked.join();
      found.ifPresent(backup -> notes.add(backup.words()));
      return found;
    } catch (CompletionException e) {
      Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
      notes.add(
          "No backup was found. "
              + (cause instanceof RecoveryException known
                  ? known.found()
                  : cause instanceof TimeoutException
                      ? "The store has not answered within %s seconds.".formatted(LIMIT.toSeconds())
                      : FailureText.of(cause)));
      return Optional.empty();
    }
  }

  /**
   * {@return a warning if the members serve less than the backup has} An emptied etcd is healthy by
   * all other signs.
   */
  static Optional<String> wentBack(EtcdDiagnosis found, BackupFinder.Found backup) {
    return found.members().stream()
        .filter(member -> member.etcd() == MemberHealth.Etcd.SERVING)
        .flatMap(member -> member.revision().stream().boxed())
        .max(Long::compare)
        .filter(revision -> revision < backup.revision())
        .map(
            revision ->
                "etcd serves revision %s, but the newest backup has %s. So etcd has lost data since, or was restored from older data."
                    .formatted(revision, backup.revision()));
  }

  /**
   * {@return the diagnosis with the advice to recover on empty hosts, if no host has a member left}
   */
  static EtcdDiagnosis advised(EtcdDiagnosis found, Optional<BackupFinder.Found> backup) {
    boolean noneLeft =
        found.members().stream()
            .allMatch(
                member ->
                    member.host() != MemberHealth.Host.ANSWERS
                        || member.etcd() == MemberHealth.Etcd.NOT_INSTALLED);
    if (!noneLeft || backup.filter(BackupFinder.Found::onEmptyHosts).isEmpty()) {
      return found;
    }
    Advice onEmptyHosts =
        new Advice(
            Advice.Action.RESTORE_SNAPSHOT,
            "If all masters are gone for good, make sure that they stay off. Then restore the backup on empty hosts. This loses all changes after the backup.",
            List.of(),
            found.members().stream().map(MemberHealth::name).toList(),
            List.of(),
            List.of(),
            List.of(),
            Advice.Need.HOST);
    return new EtcdDiagnosis(
        found.situation(),
        found.summary(),
        found.members(),
        found.causes(),
        Stream.concat(found.advice().stream(), Stream.of(onEmptyHosts)).toList(),
        found.snapshot());
  }
}

package io.clusterrecovery.site.internal.scope;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.Situation;
import io.clusterrecovery.etcd.internal.ranking.Finding;
import io.clusterrecovery.etcd.internal.ranking.ForeignBackup;
import io.clusterrecovery.etcd.internal.ranking.Rank;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.site.internal.cluster.Cluster;
import io.clusterrecovery.site.internal.shared.BackupFinder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The site's newest backup, and the findings that it gives a diagnosis. The store is asked while
 * the hosts are.
 */
public final class NewestBackup {
  private static final Duration LIMIT = Duration.ofSeconds(15);

  private final Cluster cluster;
  private final CompletableFuture<Optional<Newest>> asked;

  private record Newest(
      BackupFinder.Found found,
      Map<String, String> members,
      Optional<BackupFinder.Found> foreign) {}

  public NewestBackup(Cluster cluster) {
    this.cluster = cluster;
    this.asked =
        ask(finder ->
            finder
                .newest(cluster.description())
                .map(found ->
                    new Newest(
                        found,
                        finder.members(cluster.description(), found),
                        finder.newestIfForeign(cluster.description()))));
  }

  /**
   * The members of the newest backups.
   *
   * @param own of the cluster's own history
   * @param other of a newer backup of another history
   * @param read whether the store has answered
   */
  record Members(List<EtcdMember> own, List<EtcdMember> other, boolean read) {
    static final Members NONE = new Members(List.of(), List.of(), true);

    List<EtcdMember> all() {
      return Stream.concat(own.stream(), other.stream()).toList();
    }
  }

  /**
   * Begins to ask for those members. There are none after a failure, which {@link #await} tells.
   */
  static CompletableFuture<Members> locateMembers(Cluster cluster) {
    return ask(
            finder -> {
              Optional<BackupFinder.Found> other = finder.newestIfForeign(cluster.description());
              Function<BackupFinder.Found, List<EtcdMember>> members =
                  found -> finder.locateMembers(cluster.description(), found);
              return finder
                  .newest(cluster.description())
                  .map(found ->
                      new Members(
                          isSame(found, other) ? List.of() : members.apply(found),
                          other.map(members).orElse(List.of()),
                          true));
            })
        .thenApply(members -> members.orElse(Members.NONE))
        .exceptionally(failure -> new Members(List.of(), List.of(), isMissing(failure)));
  }

  private static boolean isMissing(Throwable failure) {
    return failure.getCause() instanceof RecoveryException known
        && known.code() == Code.BACKUP_MISSING;
  }

  public static boolean isSame(BackupFinder.Found one, Optional<BackupFinder.Found> other) {
    return other.map(BackupFinder.Found::name).equals(Optional.of(one.name()));
  }

  /** {@return whether the backup is of another history, because the store has no own one} */
  public boolean isForeign() {
    return asked
        .exceptionally(told -> Optional.empty())
        .join()
        .filter(one -> isSame(one.found(), one.foreign()))
        .isPresent();
  }

  /** {@return the backup, if it is {@linkplain #isForeign foreign}} */
  public Optional<ForeignBackup> awaitForeign() {
    return isForeign() ? Optional.of(new ForeignBackup(awaitUndescribed())) : Optional.empty();
  }

  private static <T> CompletableFuture<Optional<T>> ask(
      Function<BackupFinder, Optional<T>> question) {
    return Concurrently.start(() -> BackupFinder.findInstalled().flatMap(question))
        .orTimeout(LIMIT.toSeconds(), TimeUnit.SECONDS);
  }

  /** {@return the backup} A note names it, or says why there is none. */
  public Optional<BackupFinder.Found> await(Set<String> notes) {
    try {
      Optional<BackupFinder.Found> found = asked.join().map(Newest::found);
      found.ifPresent(backup -> notes.add(backup.words()));
      asked.join().flatMap(Newest::foreign).ifPresent(backup -> notes.add(backup.words()));
      return found;
    } catch (CompletionException e) {
      notes.add(
          (isMissing(e) ? "No backup was found. " : "The SDK cannot name the newest backup. ")
              + words(e, "The store has not answered"));
      return Optional.empty();
    }
  }

  /** {@return the names of its members by their ids} {@link #await} tells a failure. */
  public Map<String, String> awaitMembers() {
    return asked
        .exceptionally(told -> Optional.empty())
        .join()
        .map(Newest::members)
        .orElse(Map.of());
  }

  /** {@return its members with their URLs} Asks the store once more. */
  public List<EtcdMember> findPlaces() {
    return Concurrently.join(locateMembers(cluster)).own();
  }

  private static String words(CompletionException failure, String late) {
    Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
    return cause instanceof RecoveryException known
        ? known.found()
        : cause instanceof TimeoutException
            ? "%s within %s seconds.".formatted(late, LIMIT.toSeconds())
            : FailureText.of(cause);
  }

  /**
   * {@return the doubt about a healthy etcd, if its backups show a loss} An emptied etcd is healthy
   * by all other signs.
   */
  public List<Finding> findLoss(BackupFinder.Found backup, Set<String> notes) {
    if (isForeign()) {
      return List.of();
    }
    try {
      return ask(finder -> finder.loss(cluster.description(), backup))
          .join()
          .map(NewestBackup::doubt)
          .stream()
          .toList();
    } catch (CompletionException e) {
      notes.add(
          "etcd was not compared with its backups. " + words(e, "The comparison has not ended"));
      return List.of();
    }
  }

  private static Finding doubt(Refusal loss) {
    Advice next =
        new Advice(
            Advice.Action.CURE,
            loss.next(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            Advice.Need.CHOICE);
    return Finding.of(Rank.QUESTION, List.of(), List.of(next))
        .concluding(Situation.UNKNOWN, "etcd serves, but may have lost its data. " + loss.found());
  }

  /** {@return the names of its members that the description lacks} */
  public List<String> awaitUndescribed() {
    List<String> described = cluster.etcdHosts().stream().map(cluster::memberOf).toList();
    return awaitMembers().values().stream()
        .filter(name -> !name.isEmpty() && !described.contains(name))
        .sorted()
        .toList();
  }
}

package io.clusterrecovery.backup;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;

import io.clusterrecovery.Clock;
import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.backup.internal.archive.BackupName;
import io.clusterrecovery.backup.internal.archive.Segment;
import io.clusterrecovery.backup.internal.archive.SegmentHeader;
import io.clusterrecovery.backup.internal.archive.SignatureFile;
import io.clusterrecovery.backup.internal.archive.SigningKey;
import io.clusterrecovery.backup.internal.collect.BackupPlatform;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.shared.ChangeFeed;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.site.ClusterDescription;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * One run of a {@link BackupFollower}. One thread cuts and saves. Whatever can be slow runs beside
 * it: the look at the masters and the store, and a full backup for a chain that is only too long.
 */
final class Following implements SegmentCutter.Sink {
  /**
   * So often there is a point without a change, and a look at the store for a newer backup or a
   * gap.
   */
  private static final Duration ROUTINE = Duration.ofMinutes(1);

  /** So often all of the masters' files are read again. */
  private static final Duration THOROUGH = Duration.ofMinutes(10);

  private static final Duration CONNECT_LIMIT = Duration.ofSeconds(15);
  private static final Duration FIRST_RETRY = Duration.ofMillis(250);
  private static final Duration LAST_RETRY = Duration.ofSeconds(30);

  private final ClusterBackups backups;
  private final SigningKey key;
  private final Duration period;
  private final Consumer<BackupFollower.Status> listener;
  private final RunContext run;
  private final Clock clock;

  /** Why no changes can be saved on a backup any more, by its name. */
  private final Map<BackupName, String> ended = new HashMap<>();

  /** Where a backup's keys cannot be read, it has those that were in use before it. */
  private final Set<String> keysInUse = new HashSet<>();

  private Optional<MasterSurvey> survey = Optional.empty();
  private Optional<ChainEnd> end = Optional.empty();
  private Optional<RestorePoint> saved = Optional.empty();
  private Optional<Refusal> problem = Optional.empty();
  private Optional<CompletableFuture<Chore>> chore = Optional.empty();
  private String said = "";

  /** If the new backup does not fit that survey, the survey may be the outdated one. */
  private boolean surveyedBeforeBackup;

  private int turn;
  private int failures;
  private Duration lastRoutine;
  private Duration lastThorough;
  private Duration lastBackup;
  private Duration backupPause = Duration.ZERO;

  /**
   * What a look beside the saving has found.
   *
   * @param movesOn whether the follower has to find its place in the store again
   */
  private record Chore(Optional<MasterSurvey> survey, boolean movesOn) {}

  Following(
      ClusterBackups backups,
      SigningKey key,
      Duration period,
      Consumer<BackupFollower.Status> listener,
      RunContext run) {
    this.backups = backups;
    this.key = key;
    this.period = period;
    this.listener = listener;
    this.run = run;
    this.clock = run.clock();
    this.lastRoutine = clock.elapsed();
    this.lastThorough = lastRoutine;
    this.lastBackup = lastRoutine;
  }

  /** Follows until the thread is interrupted. */
  void follow() {
    try {
      while (!Thread.currentThread().isInterrupted()) {
        try {
          followOneMember();
        } catch (RecoveryException e) {
          if (!Thread.currentThread().isInterrupted()) {
            fail(new Refusal(e.code(), e.found(), e.next()));
          }
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      Concurrently.interruptStarted();
    }
  }

  /** The next member is tried at once. Only after all have failed do the pauses grow. */
  private void fail(Refusal why) throws InterruptedException {
    problem = Optional.of(why);
    say("Changes are not saved. %s: %s Next: %s".formatted(why.code(), why.found(), why.next()));
    tell();
    turn++;
    failures++;
    if (failures >= survey.map(masters -> masters.senders().size()).orElse(0)) {
      survey = Optional.empty();
      clock.pause(
          Collections.min(
              List.of(FIRST_RETRY.multipliedBy(1L << Math.min(failures, 10)), LAST_RETRY)));
    }
  }

  private void followOneMember() throws InterruptedException {
    MasterSurvey masters = survey.orElseGet(() -> MasterSurvey.of(backups, key));
    survey = Optional.of(masters);
    String host = masters.senders().get(Math.floorMod(turn, masters.senders().size()));
    try (ChangeFeed feed = connect(masters.cluster(), host)) {
      List<EtcdMember> members = feed.position().members();
      if (end.filter(own -> findUnfit(own.backup(), masters, members).isEmpty()).isEmpty()) {
        end = Optional.empty();
        end = findEnd(masters, members);
      }
      if (end.isPresent()) {
        save(feed, end.get(), host);
      }
    } catch (ChainEnd.ReachedException e) {
      end.ifPresent(own -> ended.put(own.backup().name(), FailureText.of(e)));
      end = Optional.empty();
      survey = Optional.empty();
    } catch (IOException e) {
      throw refused(
          Code.FILE_UNWRITABLE,
          "A segment was not written: %s.".formatted(FailureText.of(e)),
          "Check the store and its free space.",
          e);
    }
  }

  /** A host whose connection was lost is tried for minutes, and another one may work. */
  private static ChangeFeed connect(ClusterDescription cluster, String host) {
    CompletableFuture<ChangeFeed> opening =
        Concurrently.start(() -> ChangeFeed.of(cluster.etcd(host)));
    Optional<ChangeFeed> feed = Optional.empty();
    try {
      feed =
          Concurrently.join(
              opening
                  .thenApply(Optional::of)
                  .completeOnTimeout(feed, CONNECT_LIMIT.toSeconds(), TimeUnit.SECONDS));
      return feed.orElseThrow(() ->
          refused(
              Code.HOST_UNREACHABLE,
              "%s has not answered within %s seconds.".formatted(host, CONNECT_LIMIT.toSeconds()),
              "Check that host, and the network."));
    } finally {
      if (feed.isEmpty()) {
        var _ = opening.thenAccept(ChangeFeed::close);
      }
    }
  }

  private Optional<String> findUnfit(
      SignatureFile backup, MasterSurvey masters, List<EtcdMember> members) {
    return Optional.ofNullable(ended.get(backup.name()))
        .or(() -> FollowRules.findUnfit(backup, key.signer(), masters.fingerprints(), members));
  }

  /** {@return the end of the newest backup's chain; empty after a new backup, or a wait for one} */
  private Optional<ChainEnd> findEnd(MasterSurvey masters, List<EtcdMember> members)
      throws InterruptedException {
    Optional<Catalog> catalog = findCatalog();
    Optional<StoredBackup> newest = catalog.flatMap(files -> findNewest(files, masters));
    if (newest.isEmpty()) {
      return takeBackup("the store has none of this cluster");
    }
    SignatureFile backup = newest.get().signed().orElseThrow();
    Optional<String> unfit = findUnfit(backup, masters, members);
    if (unfit.isPresent()) {
      return takeBackup(
          "the changes cannot go on from %s: %s".formatted(backup.name(), unfit.get()));
    }
    Chains chains = new Chains(catalog.get());
    Chain chain = chains.on(newest.get());
    saved = Optional.of(chain.pointAt(Instant.MAX));
    try {
      ChainEnd found =
          ChainEnd.find(
              chain, chains.store(), collectsKeys() ? masters.encryptionKeys() : keysInUse, run);
      keysInUse.addAll(found.encryptionKeys());
      surveyedBeforeBackup = false;
      tell();
      return Optional.of(found);
    } catch (ChainEnd.ReachedException e) {
      ended.put(backup.name(), FailureText.of(e));
      return Optional.empty();
    }
  }

  private boolean collectsKeys() {
    return BackupPlatform.of(backups.cluster()).collectsFiles();
  }

  /** The first backup makes a store's folder. */
  private Optional<Catalog> findCatalog() {
    try {
      return Optional.of(backups.catalog(clock.now()));
    } catch (RefusedException e) {
      if (saved.isEmpty() && backups.store() instanceof FolderStore folder && !folder.exists()) {
        return Optional.empty();
      }
      throw e;
    }
  }

  private static Optional<StoredBackup> findNewest(Catalog catalog, MasterSurvey masters) {
    BackupOrigins origins = new BackupOrigins(masters.cluster(), catalog);
    return catalog.signed().filter(stored -> !origins.isForeign(stored)).findFirst();
  }

  private Optional<ChainEnd> takeBackup(String why) throws InterruptedException {
    if (surveyedBeforeBackup) {
      surveyedBeforeBackup = false;
      survey = Optional.empty();
      return Optional.empty();
    }
    String needed = "A full backup is needed, because %s.".formatted(why);
    say(needed);
    problem = Optional.of(new Refusal(Code.BACKUP_UNFIT, needed, "Wait: the follower takes it."));
    tell();
    Duration early = lastBackup.plus(backupPause).minus(clock.elapsed());
    if (early.isPositive()) {
      survey = Optional.empty();
      clock.pause(early);
      return Optional.empty();
    }
    Duration since = clock.elapsed().minus(lastBackup);
    try {
      take();
      surveyedBeforeBackup = true;
    } finally {
      backupPause = FollowRules.pauseAfterBackup(backupPause, since);
      lastBackup = clock.elapsed();
    }
    return Optional.empty();
  }

  private void take() {
    run.line("Taken: " + run.carryOut(backups.taker()).backup());
  }

  /** Returns when the follower has to find its place again. */
  private void save(ChangeFeed feed, ChainEnd from, String host) throws IOException {
    // What an earlier look has found may be outdated by now.
    chore = Optional.empty();
    List<EtcdMember> members = from.backup().locatedMembers();
    try (SegmentCutter cutter =
        new SegmentCutter(feed, from, backups.settings().recipients(), key, clock, this)) {
      cutter.join();
      Duration lastPoint = clock.elapsed().minus(ROUTINE);
      while (true) {
        Duration began = clock.elapsed();
        ChangeFeed.Position position = feed.position();
        Instant asked = clock.now();
        if (!FollowRules.areSame(members, position.members())) {
          throw new ChainEnd.ReachedException("etcd has other members now");
        }
        if (cutter.reach(position) || began.minus(lastPoint).compareTo(ROUTINE) >= 0) {
          cutter.savePoint(position, asked);
          lastPoint = began;
        }
        say("Following %s from %s.".formatted(from.backup().name(), host));
        if (!doChores(members)) {
          return;
        }
        cutter.collect(began.plus(period).minus(clock.elapsed()));
      }
    }
  }

  /** A key can change under its old name, and no value shows that. */
  @Override
  public void save(Segment segment, boolean hasEncrypted) throws IOException {
    if (hasEncrypted) {
      requireSameKeys();
    }
    try (BackupStore.Draft draft = backups.store().changes().create(segment.name().toString())) {
      segment.writeTo(draft.stream());
      draft.publish();
    }
    end = end.map(own -> own.after(segment));
    SegmentHeader header = segment.header();
    if (header.whole()) {
      saved =
          Optional.of(
              new RestorePoint(
                  header.backup().toString(), header.time(), header.revision(), Optional.empty()));
      problem = Optional.empty();
      failures = 0;
      tell();
    }
  }

  private void requireSameKeys() {
    if (survey.orElseThrow().haveKeysChanged()) {
      survey = Optional.empty();
      throw refused(
          Code.BACKUP_UNFIT,
          "A key on the masters has changed, or a setting that names one.",
          "Wait: the follower reads them again. If this repeats, check that sha256sum works there as root.");
    }
  }

  @Override
  public void meet(String encryptionKey) {
    keysInUse.add(encryptionKey);
  }

  /** {@return whether the chain goes on} */
  private boolean doChores(List<EtcdMember> members) {
    ChainEnd own = end.orElseThrow();
    MasterSurvey masters = survey.orElseThrow();
    if (chore.isPresent()) {
      if (!chore.get().isDone()) {
        return true;
      }
      Chore found = Concurrently.join(chore.get());
      chore = Optional.empty();
      lastRoutine = clock.elapsed();
      survey = found.survey().or(() -> survey);
      if (found.movesOn()) {
        end = Optional.empty();
      }
      return !found.movesOn() && findUnfit(own.backup(), survey.orElseThrow(), members).isEmpty();
    }
    if (clock.elapsed().minus(lastRoutine).compareTo(ROUTINE) >= 0) {
      boolean thorough = clock.elapsed().minus(lastThorough).compareTo(THOROUGH) >= 0;
      lastThorough = thorough ? clock.elapsed() : lastThorough;
      requireSameKeys();
      Set<BackupName> passed = Set.copyOf(ended.keySet());
      chore = Optional.of(Concurrently.start(() -> look(own, masters, members, passed, thorough)));
    }
    return true;
  }

  /** Runs beside the saving, which goes on if this fails. */
  private Chore look(
      ChainEnd own,
      MasterSurvey known,
      List<EtcdMember> members,
      Set<BackupName> passed,
      boolean thorough) {
    try {
      Catalog catalog = backups.catalog(clock.now());
      Optional<StoredBackup> base = catalog.named(own.backup().name().toString());
      boolean newer =
          findNewest(catalog, known)
              .flatMap(StoredBackup::signed)
              .filter(other ->
                  !other.name().equals(own.backup().name()) && !passed.contains(other.name()))
              .filter(other ->
                  FollowRules.findUnfit(other, key.signer(), known.fingerprints(), members)
                      .isEmpty())
              .isPresent();
      if (newer
          || base.filter(stored -> stored.backup().problem().isEmpty())
              .filter(stored -> new Chains(catalog).on(stored).pointAt(Instant.MAX).gap().isEmpty())
              .isEmpty()) {
        return new Chore(Optional.empty(), true);
      }
      if (!thorough) {
        return new Chore(Optional.empty(), false);
      }
      if (FollowRules.isTooLong(own.backup(), own.segments(), own.bytes(), clock.now())) {
        run.line(
            "A full backup is needed, because the changes on %s have grown long."
                .formatted(own.backup().name()));
        take();
        return new Chore(Optional.empty(), true);
      }
      return new Chore(Optional.of(MasterSurvey.of(backups, key)), false);
    } catch (RecoveryException e) {
      run.line(
          "The saving goes on, but this has failed beside it. %s: %s"
              .formatted(e.code(), e.found()));
      return new Chore(Optional.empty(), false);
    }
  }

  private void tell() {
    listener.accept(
        new BackupFollower.Status(
            backups.settings().trust().clusterUid().orElse(""), saved, problem));
  }

  /** A state that lasts gets one line. */
  private void say(String sentence) {
    if (!sentence.equals(said)) {
      run.line(sentence);
      said = sentence;
    }
  }
}

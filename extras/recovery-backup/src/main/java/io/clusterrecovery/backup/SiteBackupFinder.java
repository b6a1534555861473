package io.clusterrecovery.backup;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.backup.internal.archive.Contents;
import io.clusterrecovery.backup.internal.archive.ScratchFile;
import io.clusterrecovery.backup.internal.archive.SignatureFile;
import io.clusterrecovery.backup.internal.archive.SigningKey;
import io.clusterrecovery.backup.internal.collect.BackupPlatform;
import io.clusterrecovery.backup.internal.setup.EmptyHosts;
import io.clusterrecovery.backup.internal.setup.FirstMasters;
import io.clusterrecovery.backup.internal.setup.SnapshotSetUp;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.internal.shared.text.Ages;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterHost;
import io.clusterrecovery.site.FirstMaster;
import io.clusterrecovery.site.InvalidSiteException;
import io.clusterrecovery.site.SiteSection;
import io.clusterrecovery.site.internal.shared.BackupFinder;
import io.clusterrecovery.ssh.internal.Warnings;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/**
 * Names the newest signed backup in a diagnosis, and takes one after a recovery. Found through
 * {@code META-INF/services}; not for callers.
 */
class SiteBackupFinder implements BackupFinder {
  private static final Duration CHANGES_LIMIT = Duration.ofSeconds(10);

  /** Java loads only a public class as a service. Within this hidden one, users do not see it. */
  public static final class Provider extends SiteBackupFinder {}

  @Override
  public Optional<Found> newest(ClusterDescription cluster) {
    ClusterBackups backups = ClusterBackups.of(cluster);
    if (!backups.hasStore()) {
      return Optional.empty();
    }
    Catalog catalog = backups.catalog(Instant.now());
    Optional<Backup> own =
        catalog.newestSignedExcept(new BackupOrigins(cluster, catalog)::isForeign);
    if (own.isEmpty() && catalog.newestSigned().isPresent()) {
      return newestIfForeign(cluster);
    }
    Backup newest =
        own.or(() -> catalog.misdated().stream().findFirst())
            .orElseThrow(() ->
                catalog
                    .own()
                    .findFirst()
                    .flatMap(stored -> stored.backup().problem())
                    .map(why -> new RefusedException(why, null))
                    .orElseGet(catalog::empty));
    Found alone = found(newest, describe(newest, catalog), cluster);
    return Optional.of(own.isEmpty() ? alone : withChanges(alone, catalog, cluster));
  }

  /** Segments that are slow to list must not hide the backup from a diagnosis. */
  private static Found withChanges(Found backup, Catalog catalog, ClusterDescription cluster) {
    return Concurrently.join(
        Concurrently.start(() ->
                findPoint(backup.name(), catalog, cluster)
                    .map(point ->
                        new Found(
                            point.backup(),
                            point.time(),
                            point.revision(),
                            backup.words() + " " + describe(point, backup.name(), catalog.now()),
                            backup.onEmptyHosts(),
                            true))
                    .orElse(backup))
            .orTimeout(CHANGES_LIMIT.toSeconds(), TimeUnit.SECONDS)
            .exceptionally(failure ->
                new Found(
                    backup.name(),
                    backup.time(),
                    backup.revision(),
                    backup.words()
                        + " Later changes may be saved: the store has not listed them%s."
                            .formatted(
                                failure.getCause() instanceof RecoveryException e
                                    ? " (" + e.code() + ")"
                                    : " in time"),
                    backup.onEmptyHosts())));
  }

  /** {@return the newest point, if there are saved changes} Proves only the last segment. */
  private static Optional<RestorePoint> findPoint(
      String newest, Catalog catalog, ClusterDescription cluster) {
    Chains chains = new Chains(catalog);
    BackupOrigins origins = new BackupOrigins(cluster, catalog);
    Chain chain =
        chains.on(
            chains.choose(
                catalog.named(newest).orElseThrow(),
                older -> !origins.isForeign(older),
                Instant.MAX));
    return chain.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new ChainReader(chains.store(), chain, RunContext.standalone())
                .proveEnd()
                .pointAt(Instant.MAX));
  }

  private static String describe(RestorePoint point, String newest, Instant now) {
    String of =
        point.backup().equals(newest)
            ? "Its saved changes"
            : "The saved changes of " + point.backup();
    return point
        .gap()
        .map(why -> why.found() + " " + why.next())
        .orElse(
            "%s reach to %s, %s ago."
                .formatted(of, point.time(), Ages.finely(Duration.between(point.time(), now))));
  }

  @Override
  public Optional<Found> newestIfForeign(ClusterDescription cluster) {
    ClusterBackups backups = ClusterBackups.of(cluster);
    if (!backups.hasStore()) {
      return Optional.empty();
    }
    Catalog catalog = backups.catalog(Instant.now());
    return catalog
        .own()
        .filter(stored -> stored.backup().problem().isEmpty())
        .findFirst()
        .filter(new BackupOrigins(cluster, catalog)::isForeign)
        .map(stored -> found(stored.backup(), BackupOrigins.describe(stored), cluster));
  }

  private static Found found(Backup backup, String words, ClusterDescription cluster) {
    return new Found(
        backup.name(), backup.time(), backup.revision(), words, FirstMasters.supports(cluster));
  }

  @Override
  public Map<String, String> members(ClusterDescription cluster, Found backup) {
    return signatureOf(cluster, backup).map(SignatureFile::signedMembers).orElse(Map.of());
  }

  @Override
  public List<EtcdMember> locateMembers(ClusterDescription cluster, Found backup) {
    return signatureOf(cluster, backup).map(SignatureFile::locatedMembers).orElse(List.of());
  }

  private static Optional<SignatureFile> signatureOf(ClusterDescription cluster, Found backup) {
    return ClusterBackups.of(cluster)
        .catalog(Instant.now())
        .named(backup.name())
        .flatMap(StoredBackup::signed);
  }

  private static String describe(Backup newest, Catalog catalog) {
    Duration age = Duration.between(newest.time(), catalog.now());
    List<String> sentences = new ArrayList<>();
    sentences.add(
        "%s newest backup in %s is %s, %s%s."
            .formatted(
                catalog.newestSigned().stream().allMatch(newest::equals) ? "The" : "This cluster's",
                catalog.store(),
                newest.name(),
                age.toMinutes() < 0 ? "dated in the future" : Ages.words(age) + " old",
                newest.stale()
                    ? ", and possibly stale"
                    : newest.gaps() > 0 ? ", and has gaps" : ""));
    catalog.doubtsOfNewer().stream().limit(1).forEach(sentences::add);
    catalog.passedOver(newest).stream().limit(1).forEach(sentences::add);
    return String.join(" ", sentences);
  }

  @Override
  public Optional<Refusal> loss(ClusterDescription cluster, Found newest) {
    OriginProofRules trust = ClusterBackups.of(cluster).settings().trust();
    Senders senders = Senders.ask(cluster, trust, host -> {});
    SenderRules rules = senders.rules();
    return rules.refusals().stream()
        .filter(why ->
            why.code() == Code.ETCD_DATA_LOST || why.code() == Code.SNAPSHOT_OF_OTHER_CLUSTER)
        .findFirst()
        .or(() ->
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
            .newestSignedExcept(abandoned.or(new BackupOrigins(cluster, catalog)::isForeign))
            .flatMap(older -> senders.rules().lossSince(older.name(), older.revision()));
  }

  /** kubeadm's first master needs all four manifests of one old master. */
  @Override
  public boolean restoresOnEmptyHosts(ClusterDescription cluster) {
    return FirstMasters.supports(cluster)
        && (!cluster.platform().hasKubeadmCertificates()
            || cluster.hosts().stream()
                .anyMatch(
                    host -> host.runs(ClusterHost.Role.ETCD) && host.runs(ClusterHost.Role.API)));
  }

  @Override
  public Optional<Path> verifyNewest(
      ClusterDescription cluster,
      Optional<Path> key,
      Duration maxAge,
      RunContext run,
      Plan.Builder onEmptyHosts) {
    BackupVerifier.Builder verifier =
        ClusterBackups.of(cluster).verifier().maxAge(maxAge).withoutScratchEtcd();
    key.map(AgeKey::read).ifPresent(verifier::key);
    List<FetchedBackup.Unpacked> whole = new ArrayList<>();
    verifier
        .build()
        .verify(run, folder -> run.atEnd(() -> ScratchFile.remove(folder)), whole::add)
        .orThrow()
        .gaps()
        .forEach(onEmptyHosts::warn);
    if (restoresOnEmptyHosts(cluster)) {
      whole.forEach(backup -> tryFirstMaster(cluster, backup.contents(), onEmptyHosts));
    }
    return whole.stream().findFirst().map(FetchedBackup.Unpacked::snapshot);
  }

  /** Today's masters stand in for the empty hosts. Nothing is set up. */
  private static void tryFirstMaster(
      ClusterDescription cluster, Contents contents, Plan.Builder plan) {
    List<Master> masters =
        cluster.hosts().stream()
            .filter(host -> host.runs(ClusterHost.Role.ETCD))
            .map(ClusterHost::master)
            .toList();
    try {
      FirstMasters.of(
          new EmptyHosts(cluster, contents, "", masters, master -> cluster.connect(master.name())));
    } catch (RefusedException e) {
      e.refusals()
          .forEach(why ->
              plan.refuse(
                  why.code(),
                  why.found(),
                  why.code() == Code.BACKUP_UNFIT
                      ? "Take a new backup while all masters work."
                      : why.next()));
    }
  }

  @Override
  public List<Runnable> checksOf(SiteSection backup) {
    return BackupSettings.checksOf(backup);
  }

  /** A mistyped recipient must not stop a restore. Its task then names the plain files. */
  @Override
  public Optional<UnaryOperator<Path>> findProtection(SiteSection backup) {
    try {
      return Optional.of(BackupSettings.recipientsIn(backup))
          .filter(recipients -> !recipients.isEmpty())
          .map(recipients -> plain -> EncryptedSnapshot.seal(plain, recipients));
    } catch (InvalidSiteException e) {
      Warnings.logOnce("Safety snapshots are not encrypted. " + FailureText.of(e));
      return Optional.empty();
    }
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
  public Optional<FirstMaster.Factory> firstMasterFrom(ClusterDescription cluster, Path snapshot) {
    return BackupPlatform.of(cluster).needsClusterConfiguration()
        ? Optional.of((masters, hosts) ->
            FirstMasters.of(SnapshotSetUp.read(cluster, snapshot, masters, hosts)))
        : Optional.empty();
  }

  @Override
  public String toString() {
    return "finder of a site's newest backup";
  }
}

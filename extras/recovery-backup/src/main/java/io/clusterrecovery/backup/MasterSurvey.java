package io.clusterrecovery.backup;

import io.clusterrecovery.Command;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.backup.internal.archive.MasterFile;
import io.clusterrecovery.backup.internal.archive.SigningKey;
import io.clusterrecovery.backup.internal.collect.ControlPlaneKeys;
import io.clusterrecovery.etcd.internal.shared.SnapshotSender;
import io.clusterrecovery.internal.shared.files.Sha256;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.internal.shared.threads.UnreadNotes;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterHost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The masters as a follower has last seen them: who can send changes, and which keys they have. */
final class MasterSurvey {
  /** A master that does not answer must not hold the changes of the others up. */
  private static final Duration CHECK_LIMIT = Duration.ofSeconds(3);

  private final ClusterDescription cluster;
  private final List<String> senders;
  private final Map<String, String> fingerprints;
  private final Set<String> encryptionKeys;

  /** The SHA-256 of each watched file, by master and path. */
  private final Map<String, Map<String, String>> digests = new HashMap<>();

  private final Map<String, CompletableFuture<Boolean>> checks = new HashMap<>();

  private MasterSurvey(BackupObservation look, BackupSettings settings, SigningKey key) {
    List<MasterFile> files = look.masters().stream().flatMap(one -> one.files().stream()).toList();
    SnapshotSender chosen = look.senders().chosen();
    this.cluster = look.cluster();
    this.senders =
        cluster.hosts().stream()
            .map(ClusterHost::name)
            .filter(host ->
                Optional.ofNullable(look.senders().byHost().get(host))
                    .filter(chosen::sharesClusterWith)
                    .isPresent())
            .toList();
    this.fingerprints = ControlPlaneKeys.fingerprints(files, settings.recipients(), key);
    this.encryptionKeys = ControlPlaneKeys.encryptionKeys(files);
    for (MasterFile file : ControlPlaneKeys.watched(files)) {
      digests
          .computeIfAbsent(file.host(), _ -> new TreeMap<>())
          .put(file.path(), Sha256.hex(file.content().reveal()));
    }
  }

  /**
   * {@return the masters now} Changes nothing.
   *
   * @throws RefusedException if no backup could be taken of them
   */
  static MasterSurvey of(ClusterBackups backups, SigningKey key) {
    BackupObservation look =
        UnreadNotes.collect(
            _ -> {},
            () -> BackupObservation.at(backups.cluster().withPresentMasters(), backups.settings()));
    List<Refusal> refusals = look.senders().rules().refusals();
    if (!refusals.isEmpty()) {
      throw new RefusedException(refusals);
    }
    return new MasterSurvey(look, backups.settings(), key);
  }

  ClusterDescription cluster() {
    return cluster;
  }

  /** {@return the hosts whose members are of the etcd that a backup would take} */
  List<String> senders() {
    return senders;
  }

  Map<String, String> fingerprints() {
    return fingerprints;
  }

  Set<String> encryptionKeys() {
    return encryptionKeys;
  }

  /**
   * {@return whether a master says that one of its keys has changed since} That takes one command
   * on each. An answer that comes late counts for the next call. For one thread.
   */
  boolean haveKeysChanged() {
    boolean late = checks.values().stream().anyMatch(check -> check.getNow(false));
    checks.values().removeIf(CompletableFuture::isDone);
    List<CompletableFuture<Boolean>> asked = new ArrayList<>();
    digests.forEach((host, files) -> {
      if (!checks.containsKey(host)) {
        CompletableFuture<Boolean> check = Concurrently.start(() -> differ(host, files));
        checks.put(host, check);
        asked.add(
            check.copy().completeOnTimeout(false, CHECK_LIMIT.toMillis(), TimeUnit.MILLISECONDS));
      }
    });
    return late || asked.stream().anyMatch(Concurrently::join);
  }

  private boolean differ(String host, Map<String, String> files) {
    Command sums = Command.of("sha256sum", files.keySet().toArray(String[]::new)).asRoot();
    try {
      String printed = HostCommands.ask(cluster.connect(host), "comparing the keys", sums).out();
      return !files.values().stream().allMatch(printed::contains);
    } catch (RecoveryException silent) {
      return false;
    }
  }
}

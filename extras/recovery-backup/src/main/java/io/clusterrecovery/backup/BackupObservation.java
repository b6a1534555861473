package io.clusterrecovery.backup;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.backup.internal.archive.Contents;
import io.clusterrecovery.backup.internal.archive.Manifest;
import io.clusterrecovery.backup.internal.archive.MasterFile;
import io.clusterrecovery.backup.internal.archive.Places;
import io.clusterrecovery.backup.internal.collect.BackupPlatform;
import io.clusterrecovery.backup.internal.collect.Gaps;
import io.clusterrecovery.backup.internal.collect.KubeadmConfiguration;
import io.clusterrecovery.backup.internal.collect.MasterFiles;
import io.clusterrecovery.backup.internal.collect.YamlText;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.internal.shared.SnapshotSender;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterHost;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/** The masters' state before a backup. Changes nothing. */
record BackupObservation(
    ClusterDescription cluster, Senders senders, List<MasterFiles> masters, List<String> silent) {

  /**
   * Asks all members, and reads the files of all masters, at the same time. A silent host is waited
   * for once.
   */
  static BackupObservation at(ClusterDescription cluster, BackupSettings settings) {
    List<String> silent = new CopyOnWriteArrayList<>();
    Map<String, CompletableFuture<CommandResult>> logins =
        cluster.hosts().stream()
            .collect(
                Collectors.toMap(
                    ClusterHost::name,
                    host ->
                        Concurrently.start(() ->
                            HostCommands.ask(
                                cluster.connect(host.name()), "the login", Command.of("true")))));
    CompletableFuture<List<Optional<MasterFiles>>> files =
        Concurrently.start(() ->
            Concurrently.map(
                BackupPlatform.of(cluster).collectsFiles()
                    ? cluster.hosts()
                    : List.<ClusterHost>of(),
                host -> read(cluster, host, logins, settings.places(), silent)));
    Senders senders =
        Senders.ask(
            cluster, settings.trust(), host -> Concurrently.join(requireNonNull(logins.get(host))));
    List<MasterFiles> masters =
        Concurrently.join(files).stream()
            .flatMap(Optional::stream)
            .filter(one -> !senders.rules().isForeign(one.host().name()))
            .toList();
    return new BackupObservation(cluster, senders, masters, silent.stream().sorted().toList());
  }

  private static Optional<MasterFiles> read(
      ClusterDescription cluster,
      ClusterHost host,
      Map<String, CompletableFuture<CommandResult>> logins,
      Places places,
      List<String> silent) {
    try {
      Concurrently.join(requireNonNull(logins.get(host.name())));
      RestoreMethod method =
          cluster.platform().method(cluster.settings().section(cluster.platform().name()));
      return Optional.of(
          MasterFiles.read(
              host, cluster.connect(host.name()), method, places, cluster.hosts().size()));
    } catch (RecoveryException e) {
      silent.add("The backup lacks the files of %s. %s".formatted(host.name(), e.found()));
      return Optional.empty();
    }
  }

  /**
   * {@return all of the backup but its large files} Call this only if the rules do not refuse.
   *
   * @param previous the cluster's newest signed backup
   */
  Contents contents(Instant now, Optional<Backup> previous) {
    SenderRules rules = senders.rules();
    SenderRules.Answer chosen = rules.chosen().orElseThrow();
    SnapshotSender sender = senders.chosen();
    BackupPlatform platform = BackupPlatform.of(cluster);
    List<MasterFile> files = masters.stream().flatMap(one -> one.files().stream()).toList();
    List<String> gaps = new ArrayList<>(silent);
    if (platform.collectsFiles()) {
      sender.members().stream()
          .filter(member -> member.started() && member.votes() && !isDescribed(member))
          .forEach(member ->
              gaps.add(
                  "The backup lacks the files of %s. etcd lists that member, and the SDK has not found its host."
                      .formatted(member.name())));
    }
    gaps.addAll(rules.gaps(previous));
    masters.forEach(one -> gaps.addAll(one.gaps()));
    gaps.addAll(Gaps.of(files));
    Optional<String> kubeadm = Optional.empty();
    if (platform.needsClusterConfiguration()) {
      kubeadm = KubeadmConfiguration.read(sender, cluster.connect(chosen.host()));
      gaps.addAll(Gaps.ofKubeadm(files, kubeadm));
    }
    gaps.addAll(platform.gaps());
    Map<String, String> versions = new TreeMap<>(Map.of("etcd", sender.version()));
    kubeadm
        .flatMap(YamlText::parse)
        .ifPresent(tree -> versions.put("kubernetes", tree.path("kubernetesVersion").asText()));
    return new Contents(
        new Manifest(
            Manifest.FORMAT,
            rules.trust().clusterUid().orElseThrow(),
            now.truncatedTo(ChronoUnit.SECONDS).toString(),
            chosen.revision(),
            !chosen.current(),
            cluster.platform().name(),
            chosen.host(),
            versions,
            gaps.stream().distinct().toList(),
            masters.stream().map(MasterFiles::host).toList(),
            List.of()),
        files,
        kubeadm);
  }

  private boolean isDescribed(EtcdMember member) {
    return cluster.hosts().stream()
        .map(host ->
            new MasterIdentity(
                List.of(host.member(), cluster.platform().memberName(host.name())),
                host.peerUrl().stream().toList(),
                host.master().addresses()))
        .anyMatch(identity ->
            identity.hostsMember(member.name(), member.peerUrls())
                || identity.isAt(member.clientUrls()));
  }
}

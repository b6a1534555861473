package io.clusterrecovery.etcd.internal.platform.staticpod;

import static io.clusterrecovery.internal.shared.HostCommands.runChecked;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.Change;
import io.clusterrecovery.Command;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.MemberStarter.JoiningMember;
import io.clusterrecovery.etcd.MemberStarter.Stage;
import io.clusterrecovery.etcd.MemberStarter.Start;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.hold.ApiServerStop;
import io.clusterrecovery.etcd.internal.host.EtcdProcesses;
import io.clusterrecovery.etcd.internal.host.HostData;
import io.clusterrecovery.etcd.internal.host.HostFacts;
import io.clusterrecovery.etcd.internal.host.PeerNameRules;
import io.clusterrecovery.etcd.internal.host.RestorePaths;
import io.clusterrecovery.etcd.internal.host.RunFolder;
import io.clusterrecovery.etcd.internal.host.StaticPodFiles;
import io.clusterrecovery.etcd.internal.host.SystemdUnit;
import io.clusterrecovery.etcd.internal.mounts.DataFate;
import io.clusterrecovery.etcd.internal.mounts.DataMounts;
import io.clusterrecovery.etcd.internal.platform.DataDirectoryScripts;
import io.clusterrecovery.etcd.internal.platform.HostDataRules;
import io.clusterrecovery.etcd.internal.serving.DatabaseQuota;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A new member on a host that kubeadm has made a master before. Only etcd joins again: the node,
 * the certificates and the other manifests stay.
 *
 * <p>The host stays fenced, except for etcd, until the member votes. etcd's manifest keeps the
 * flags for the join, as one from {@code kubeadm join} does; so it never founds a cluster again.
 */
public final class StaticPodJoin implements Start {
  private final RemoteHost host;
  private final StaticPodFiles files;
  private final StaticPodHost pods;
  private final RestorePaths paths;
  private final RunContext run;
  private final Optional<String> oldData;

  private StaticPodJoin(
      RemoteHost host,
      StaticPodFiles files,
      RestorePaths paths,
      RunContext run,
      Optional<String> oldData) {
    this.host = host;
    this.files = files;
    this.pods = new StaticPodHost(host, files);
    this.paths = paths;
    this.run = run;
    this.oldData = oldData;
  }

  public static Start prepare(JoiningMember member, RunContext run, Plan.Builder plan) {
    RemoteHost host = member.host();
    String runFolder = RunFolder.of(run.runId());
    Optional<StaticPodFiles> fenced =
        StaticPodFence.fenced(host).filter(files -> files.isAnyAside(host));
    StaticPodFiles files = fenced.orElseGet(() -> StaticPodFiles.of(host, runFolder));
    StaticPodRules.refusals(
            host.name(), files, SystemdUnit.of(host, "kubelet").exists(), member.name())
        .forEach(plan::refuse);
    ManifestCopies.refusals(host, files.folder()).forEach(plan::refuse);
    String dataDir = files.etcd().flatMap(StaticPodRules::dataDir).orElse("/nonexistent");
    HostFacts facts = HostFacts.of(host, dataDir, Urls.host(member.peerUrl()), runFolder);
    PeerNameRules.refusals(host.name(), facts, member.peerUrl()).forEach(plan::refuse);
    Optional<String> oldData = Optional.empty();
    if (member.stage() == Stage.NEW || member.stage() == Stage.UNSTARTED) {
      DataMounts.judge(host, dataDir, DataFate.MOVED, plan);
      boolean running =
          member.stage() == Stage.NEW
              && EtcdProcesses.at(host, Optional.of(dataDir)).mayUse(member.peerUrl());
      oldData =
          new HostDataRules(member, HostData.on(host, dataDir), running)
              .oldData(fenced.isPresent(), plan);
    }
    return new StaticPodJoin(
        host,
        files,
        RestorePaths.of(dataDir, runFolder, facts.runFolderOnSameDevice()),
        run,
        oldData);
  }

  @Override
  public Optional<String> version() {
    return files.etcd().flatMap(etcd -> StaticPodVersion.of(host, etcd)).map(Object::toString);
  }

  @Override
  public OptionalLong quota() {
    return files
        .etcd()
        .flatMap(
            etcd ->
                DatabaseQuota.ofFlag(StaticPodRules.settings(etcd).value("quota-backend-bytes")))
        .stream()
        .mapToLong(DatabaseQuota::bytes)
        .findFirst();
  }

  @Override
  public Optional<Change> clearing() {
    return oldData.map(
        whose ->
            Change.of(
                "grow/old-data/" + host.name(),
                "move old etcd data aside",
                host.name(),
                whose,
                "none"));
  }

  @Override
  public void clear() {
    new StaticPodFence(host, files).fence(run);
    runChecked(
        host, "moving the learner's data aside", DataDirectoryScripts.moveLearnerAside(paths));
  }

  @Override
  public void start(List<String> initialCluster) {
    new StaticPodFence(host, files).fence(run);
    String original = new String(host.read(aside()).orElseThrow(), UTF_8);
    pods.place(StaticPodFiles.ETCD, JoinManifest.of(original, String.join(",", initialCluster)));
    pods.startKubelet();
  }

  @Override
  public OptionalLong received() {
    return HostData.received(host, paths.dataDir());
  }

  /** The manifest of before the join stays in the folder of the run that moved it. */
  @Override
  public void settled() {
    if (host.read(aside()).isPresent()) {
      runChecked(
          host,
          "keeping etcd's old manifest",
          Command.of("mv", "-T", "--", aside(), files.aside() + "-etcd-before-join.yaml").asRoot());
    }
    new StaticPodFence(host, StaticPodFence.fenced(host).orElse(files)).lift();
    ApiServerStop.start(host);
  }

  @Override
  public void undo() {
    clear();
  }

  private String aside() {
    return files.aside() + "/" + StaticPodFiles.ETCD;
  }
}

package io.clusterrecovery.etcd.internal.platform.staticpod;

import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.Command;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.MemberStarter.JoiningMember;
import io.clusterrecovery.etcd.internal.components.ComponentWatch;
import io.clusterrecovery.etcd.internal.hold.ApiServerStop;
import io.clusterrecovery.etcd.internal.host.StaticPodFiles;
import io.clusterrecovery.etcd.internal.platform.EtcdRuntime.Join;
import io.clusterrecovery.etcd.internal.platform.FenceRecord;
import io.clusterrecovery.internal.shared.host.Labeled;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A new member on a host that kubeadm has made a master before. Only etcd joins again: the node,
 * the certificates and the other manifests stay.
 *
 * <p>The host stays fenced, except for etcd, until the member votes. etcd's manifest keeps the
 * flags for the join, as one from {@code kubeadm join} does; so it never founds a cluster again.
 */
final class StaticPodJoin implements Join {
  /** etcd can fail a start or two while the other members learn of it. */
  private static final int FAILED_STARTS = 3;

  private final RemoteHost host;
  private final StaticPodFiles files;
  private final StaticPodHost pods;

  /** The kubelet's counts of restarts during this join. The first may be that of the old pod. */
  private final Set<Integer> restartCounts = ConcurrentHashMap.newKeySet();

  StaticPodJoin(RemoteHost host, StaticPodFiles files) {
    this.host = host;
    this.files = files;
    this.pods = new StaticPodHost(host, files);
  }

  @Override
  public String subject(JoiningMember member) {
    return host.name();
  }

  @Override
  public List<Refusal> refusals() {
    return StaticPodRules.joinRefusals(Labeled.labelOf(host), files);
  }

  @Override
  public boolean isFenced() {
    return files.isAnyAside(host)
        && (host.read(pods.group().record()).isPresent()
            || host.read(files.folder() + "/" + StaticPodFiles.ETCD).isEmpty());
  }

  @Override
  public boolean hasBegun() {
    return host.read(aside()).isPresent()
        && host.read(files.folder() + "/" + StaticPodFiles.ETCD).isPresent();
  }

  @Override
  public void stop(RunContext run) {
    pods.group().fence(run);
  }

  @Override
  public void start(List<String> initialCluster, RunContext run) {
    stop(run);
    restartCounts.clear();
    String original = new String(host.read(aside()).orElseThrow(), UTF_8);
    pods.place(StaticPodFiles.ETCD, JoinManifest.of(original, String.join(",", initialCluster)));
    pods.startKubelet();
  }

  @Override
  public Optional<String> failure() {
    if (files.etcd().flatMap(StaticPodProcesses.on(host)::running).isPresent()) {
      return Optional.empty();
    }
    KubeletState kubelet = KubeletState.of(host, "kube-system");
    restartCounts.add(kubelet.restarts());
    if (kubelet.restarts() < FAILED_STARTS || restartCounts.size() < FAILED_STARTS) {
      return Optional.empty();
    }
    return ComponentWatch.ofEtcd(host, Optional.empty())
        .explainInline()
        .or(() ->
            Optional.of("its container has ended after %s restarts".formatted(kubelet.restarts())));
  }

  /** The manifest of before the join stays in the folder of the run that moved it. */
  @Override
  public void unfence() {
    if (host.read(aside()).isPresent()) {
      runChecked(
          host,
          "keeping etcd's old manifest",
          Command.of("mv", "-T", "--", aside(), files.aside() + "-etcd-before-join.yaml").asRoot());
    }
    StaticPodFiles fenced =
        FenceRecord.runFolder(host).map(run -> StaticPodFiles.of(host, run)).orElse(files);
    new StaticPodHost(host, fenced).group().unfence();
    ApiServerStop.start(host);
  }

  private String aside() {
    return files.aside() + "/" + StaticPodFiles.ETCD;
  }
}

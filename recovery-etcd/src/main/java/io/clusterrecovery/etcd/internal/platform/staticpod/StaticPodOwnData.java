package io.clusterrecovery.etcd.internal.platform.staticpod;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.etcd.RestoreMethod.OwnDataOrder;
import io.clusterrecovery.etcd.RestoreMethod.Restoration;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.host.CopyLock;
import io.clusterrecovery.etcd.internal.host.HostFacts;
import io.clusterrecovery.etcd.internal.host.PeerNameRules;
import io.clusterrecovery.etcd.internal.host.PodManifest;
import io.clusterrecovery.etcd.internal.host.RestorePaths;
import io.clusterrecovery.etcd.internal.host.RunFolder;
import io.clusterrecovery.etcd.internal.host.StaticPodFiles;
import io.clusterrecovery.etcd.internal.mounts.DataFate;
import io.clusterrecovery.etcd.internal.mounts.DataMounts;
import io.clusterrecovery.etcd.internal.platform.DataDirectoryScripts;
import io.clusterrecovery.etcd.internal.platform.ForceNewCluster;
import io.clusterrecovery.etcd.internal.platform.RestorePrerequisites;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Makes a survivor whose etcd the kubelet runs a cluster of one, by its own data. */
public final class StaticPodOwnData implements Restoration {
  private static final Duration FORCE_LIMIT = Duration.ofMinutes(10);

  private static final Duration PACE = Duration.ofMillis(300);
  private static final String FLAG = "--force-new-cluster";

  private final OwnDataOrder order;
  private final RemoteHost host;
  private final RestorePaths paths;
  private final HostFacts facts;
  private final StaticPodFiles files;
  private final PodManifest etcd;
  private final StaticPodHost pods;
  private final StaticPodChanges changes;

  private StaticPodOwnData(
      OwnDataOrder order, RestorePaths paths, HostFacts facts, StaticPodFiles files) {
    this.order = order;
    this.host = order.host();
    this.paths = paths;
    this.facts = facts;
    this.files = files;
    this.etcd = files.etcd().orElseThrow();
    this.pods = new StaticPodHost(host, files);
    this.changes = new StaticPodChanges(host.name(), paths.shown(), files.folder());
  }

  public static Restoration prepare(
      OwnDataOrder order, StaticPodFiles files, RunContext run, Plan.Builder plan) {
    RemoteHost host = order.host();
    PodManifest etcd = files.etcd().orElseThrow();
    String dataDir = StaticPodRules.dataDir(etcd).orElseThrow();
    String runFolder = RunFolder.of(run.runId());
    HostFacts facts = HostFacts.of(host, dataDir, Urls.host(order.peerUrl()), runFolder);
    RestorePaths paths = RestorePaths.of(dataDir, runFolder, facts.runFolderOnSameDevice());
    StaticPodOwnData restore = new StaticPodOwnData(order, paths, facts, files);
    PeerNameRules.refusals(host.name(), facts, order.peerUrl()).forEach(plan::refuse);
    PeerNameRules.listenRefusals(host.name(), facts, StaticPodRules.settings(etcd).listenUrls())
        .forEach(plan::refuse);
    DataMounts.judge(host, dataDir, DataFate.COPIED, plan);
    if (!restore.inPlace()) {
      RestorePrerequisites.ownDataRefusals(host.name(), facts).forEach(plan::refuse);
      ForceNewCluster.judge(host.name(), StaticPodVersion.of(host, etcd), order.learners(), plan);
    }
    restore.describe(plan);
    return restore;
  }

  private void describe(Plan.Builder plan) {
    plan.fact("data directory", paths.dataDir() + ", owner " + facts.owner());
    plan.fact("image of etcd", etcd.image());
    if (!inPlace()) {
      order.gate().changes().forEach(plan::change);
      plan.change(changes.manifestsAside()).change(changes.stop()).change(changes.copyAside());
    }
    List.of(changes.force(), changes.start()).forEach(plan::change);
  }

  /** From the copy on, nothing but this run's own etcd can have started on the data. */
  @Override
  public boolean inPlace() {
    return facts.hasMovedData() && facts.hasMember();
  }

  @Override
  public List<String> logged(List<String> phrases) {
    return pods.logged(etcd, phrases);
  }

  @Override
  public Optional<String> restoredDirectory() {
    return Optional.of(paths.dataDir());
  }

  @Override
  public boolean serving() {
    return false;
  }

  @Override
  public void carryOut(RunContext run) {
    if (!inPlace()) {
      order.gate().pass(run, List.of(changes.manifestsAside(), changes.stop()));
      run.change(changes.manifestsAside(), pods::moveAside);
      run.change(changes.stop(), () -> pods.stop(paths.unitState(), run));
      run.change(changes.copyAside(), this::copyAside);
    }
    run.change(changes.force(), () -> force(run));
    run.change(changes.start(), () -> start(run));
  }

  @Override
  public String state() {
    HostFacts now = HostFacts.of(host, paths.dataDir(), "localhost", paths.runFolder());
    String data =
        now.hasMovedData()
            ? "The data is in place, and a copy of the old data is in " + paths.oldData() + "-1"
            : "The old data is in place, unchanged";
    return "%s; %s.".formatted(data, pods.state());
  }

  private void copyAside() {
    CopyLock.run(
        host,
        "copying etcd's data",
        DataDirectoryScripts.COPY_ASIDE,
        paths.dataDir(),
        paths.oldData());
  }

  /** As long as the original manifest is aside, etcd was not started without the flag. */
  private void force(RunContext run) {
    if (!isAside()) {
      return;
    }
    // An earlier attempt may have left an etcd that the kubelet started from another file.
    if (StaticPodProcesses.on(host)
        .running(etcd)
        .filter(process -> !process.command().contains(FLAG))
        .isPresent()) {
      pods.stop(run);
    }
    pods.place(StaticPodFiles.ETCD, etcd.with(FLAG));
    pods.startKubelet();
    run.await(
        Wait.named("a cluster of one on " + host.name(), FORCE_LIMIT).every(PACE), this::alone);
    run.once("forced-container", () -> pods.container(etcd));
  }

  private Poll<Boolean> alone() {
    EtcdEndpoints cluster = EtcdEndpoints.of(order.etcd());
    try (EtcdClient client = cluster.connect(cluster.first())) {
      client.linearizableRead();
      int members = client.members().size();
      return members == 1 ? Poll.done(true) : Poll.notYet("etcd has " + members + " members");
    } catch (EtcdCallException e) {
      return e.kind() == EtcdCallException.Kind.ACCESS_DENIED
          ? Poll.never(Code.ETCD_ACCESS_DENIED, FailureText.of(e) + ".", "Check the certificates.")
          : Poll.notYet(FailureText.of(e));
    }
  }

  private void start(RunContext run) {
    if (isAside()) {
      pods.stop(run);
      pods.moveBack(List.of(StaticPodFiles.ETCD));
    }
    pods.startKubelet();
    pods.awaitNew(etcd, run.remembered("forced-container").orElse(""), run);
  }

  private boolean isAside() {
    return host.read(files.aside() + "/" + StaticPodFiles.ETCD).isPresent();
  }
}

package io.clusterrecovery.etcd.internal.platform.staticpod;

import static io.clusterrecovery.etcd.internal.platform.RestoreSequence.change;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Change;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.RestoreMethod.OwnDataOrder;
import io.clusterrecovery.etcd.internal.caches.CacheHolder;
import io.clusterrecovery.etcd.internal.caches.CacheUndo;
import io.clusterrecovery.etcd.internal.components.StartTrial;
import io.clusterrecovery.etcd.internal.host.FileContent;
import io.clusterrecovery.etcd.internal.host.HostInventory;
import io.clusterrecovery.etcd.internal.host.PodManifest;
import io.clusterrecovery.etcd.internal.host.RestorePaths;
import io.clusterrecovery.etcd.internal.host.StaticPodFiles;
import io.clusterrecovery.etcd.internal.platform.Actions;
import io.clusterrecovery.etcd.internal.platform.DataUndo;
import io.clusterrecovery.etcd.internal.platform.EtcdRuntime;
import io.clusterrecovery.etcd.internal.platform.EtcdRuntime.Programs;
import io.clusterrecovery.etcd.internal.platform.FenceRecord;
import io.clusterrecovery.etcd.internal.platform.ForceNewCluster.Version;
import io.clusterrecovery.etcd.internal.setup.EtcdSettings;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** etcd as a static pod that kubeadm has set up. */
public record StaticPodRuntime(
    RemoteHost host, HostInventory inventory, StaticPodFiles files, Optional<HostMove> move)
    implements EtcdRuntime {
  public StaticPodRuntime(RemoteHost host, HostInventory inventory, StaticPodFiles files) {
    this(host, inventory, files, Optional.empty());
  }

  /** {@return this runtime, whose next stop gives the host its new address} */
  public StaticPodRuntime with(HostMove pending) {
    return new StaticPodRuntime(host, inventory, files, Optional.of(pending));
  }

  /** {@return the manifests of the next start} A stop finds the processes by the present ones. */
  StaticPodFiles next() {
    return move.map(HostMove::moved).orElse(files);
  }

  public static StaticPodRuntime read(RemoteHost host, String runFolder) {
    HostInventory inventory = HostInventory.read(host, HostInventory.Part.PODS);
    return new StaticPodRuntime(host, inventory, StaticPodFiles.in(inventory, runFolder));
  }

  /** {@return the manifests of a fenced host, from where that run has moved them} */
  public static Optional<StaticPodFiles> fencedFiles(RemoteHost host, HostInventory inventory) {
    return FenceRecord.runFolder(host)
        .or(() -> stoppedBy(inventory))
        .map(run -> StaticPodFiles.in(inventory, run));
  }

  /** {@return the folder of the run that has etcd's manifest} A survivor's fence has no record. */
  static Optional<String> stoppedBy(HostInventory inventory) {
    if (inventory.manifests().stream().anyMatch(file -> file.name().equals(StaticPodFiles.ETCD))) {
      return Optional.empty();
    }
    String end = StaticPodFiles.asideIn("") + "/" + StaticPodFiles.ETCD;
    return inventory.manifestsAside().stream()
        .map(FileContent::path)
        .filter(path -> path.endsWith(end))
        .map(path -> path.substring(0, path.length() - end.length()))
        .findFirst();
  }

  @Override
  public boolean isInstalled() {
    return files.etcd().isPresent();
  }

  @Override
  public List<Refusal> refusals(String memberName) {
    boolean kubelet =
        inventory.orRead(host, HostInventory.Part.unit("kubelet")).unit("kubelet").exists();
    return Stream.concat(
            StaticPodRules.refusals(labelOf(host), files, kubelet, memberName).stream(),
            ManifestCopies.refusals(labelOf(host), files).stream())
        .toList();
  }

  @Override
  public List<Refusal> startRefusals(boolean reloads) {
    return move.map(HostMove::refusals).orElse(List.of());
  }

  @Override
  public StartTrial tryStart() {
    return move.isPresent()
        ? StartTrial.NONE
        : StartTrial.ofPod(host, inventory, etcd(), files.aside() + "/" + StaticPodFiles.ETCD);
  }

  @Override
  public Optional<EtcdSettings> settings() {
    return next().etcd().map(StaticPodRules::settings);
  }

  @Override
  public Optional<String> dataDirectory() {
    return files.etcd().flatMap(StaticPodRules::dataDir);
  }

  @Override
  public Optional<String> onHost(String path) {
    return etcd().fileOnHost(path);
  }

  @Override
  public Optional<Version> version() {
    return StaticPodVersion.of(host, etcd());
  }

  @Override
  public void describe(Plan.Builder plan) {
    plan.fact("image of etcd", etcd().image());
    move.ifPresent(pending -> pending.describe(plan));
  }

  @Override
  public String state() {
    return pods().state();
  }

  @Override
  public List<String> logged(List<String> phrases) {
    return nextPods().logged(next().etcd().orElseThrow(), phrases);
  }

  @Override
  public Programs programs(RestorePaths paths) {
    Supplier<Optional<Version>> version = Concurrently.supply(this::version);
    return ImageTool.of(host, etcd(), paths, version)
        .map(image ->
            new Programs(
                version.get(),
                Optional.of(paths.etcd()),
                Optional.of(run -> image.copyEtcd(host, paths.etcd())),
                Optional.of(image)))
        .orElseGet(() -> Programs.installed(version.get(), Optional.empty()));
  }

  @Override
  public Downtime forRestore(RestorePaths paths) {
    String aside = StaticPodFiles.asideIn(paths.shown().runFolder());
    Actions moveAside =
        Actions.of(
            change(host, "manifests-aside", "move the manifests aside", files.folder(), aside),
            run -> pods().moveAside());
    Actions stop =
        Actions.of(
            change(host, "stop", "stop kubelet and the control plane", "as it is", "stopped"),
            run -> pods().stop(paths.unitState(), run));
    return new Downtime(
        moveAside.then(stop).then(moving("restore")),
        Actions.of(starting(), nextPods()::startEtcd));
  }

  private Change starting() {
    return change(host, "start", "start kubelet with etcd alone", "stopped", "a cluster of one");
  }

  @Override
  public Downtime forUndo(DataUndo data, Plan.Builder plan) {
    Downtime pods = pods().group().forUndo(data, files.isAnyAside(host));
    // kube-proxy outlives the stop, and so still has its cache when a rollback is repeated.
    boolean cached = data.isRestored() || (!pods.start().changes().isEmpty() && data.hasMovedOut());
    List<CacheHolder> others =
        cached ? new StaticPodCaches(host, files).holders(inventory, plan) : List.of();
    return others.isEmpty() ? pods : new CacheUndo(data, others).extend(pods);
  }

  @Override
  public Optional<Actions> forceInPlace(OwnDataOrder order) {
    return Optional.of(
        new ForcedPod(host, next(), nextPods(), order.etcd(), order.peerUrl()).start(starting()));
  }

  @Override
  public Actions fence(Plan.Builder plan) {
    ManifestCopies.refusals(labelOf(host), files).forEach(plan::refuse);
    startRefusals(false).forEach(plan::refuse);
    move.ifPresent(pending -> pending.describe(plan));
    boolean mayRun =
        Stream.concat(Stream.of(StaticPodFiles.ETCD), StaticPodFiles.USERS.stream())
                .anyMatch(name -> host.read(files.folder() + "/" + name).isPresent())
            || !StaticPodProcesses.on(host).of(files).isEmpty();
    return pods()
        .group()
        .fencing("move the manifests aside and stop the control plane")
        .onlyIf(mayRun)
        .then(moving("fence"));
  }

  @Override
  public Actions unfence() {
    return fencedFiles(host, inventory)
        .map(fenced -> new StaticPodHost(host, fenced).group().unfencing())
        .orElse(Actions.NONE);
  }

  @Override
  public void unfenceStopped(RunContext run) {
    StaticPodHost fenced = behindFence().pods();
    fenced.stop(run);
    fenced.group().unfence();
  }

  @Override
  public Optional<String> foreignFence() {
    if (isInstalled()) {
      return Optional.empty();
    }
    return Optional.of(behindFence())
        .filter(StaticPodRuntime::isInstalled)
        .map(fenced -> fenced.pods().group().describeUnfence());
  }

  @Override
  public StaticPodRuntime behindFence() {
    return new StaticPodRuntime(
        host,
        inventory,
        fencedFiles(host, inventory).filter(fenced -> fenced.isAnyAside(host)).orElse(files));
  }

  @Override
  public Join join() {
    return new StaticPodJoin(host, files);
  }

  private PodManifest etcd() {
    return files.etcd().orElseThrow();
  }

  private StaticPodHost pods() {
    return new StaticPodHost(host, files);
  }

  private Actions moving(String phase) {
    return move.map(pending -> pending.actions(phase)).orElse(Actions.NONE);
  }

  private StaticPodHost nextPods() {
    return new StaticPodHost(host, next());
  }
}

package io.clusterrecovery.etcd.internal.platform.staticpod;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.internal.host.HostInventory;
import io.clusterrecovery.etcd.internal.host.PodManifest;
import io.clusterrecovery.etcd.internal.host.StaticPodFiles;
import io.clusterrecovery.etcd.internal.platform.FenceRecord;
import io.clusterrecovery.etcd.internal.status.EtcdService;
import io.clusterrecovery.etcd.internal.status.ServiceState;
import io.clusterrecovery.etcd.internal.status.ServiceState.Supervision;
import io.clusterrecovery.internal.shared.master.KubeadmTraces;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** etcd as a static pod that kubeadm has set up. */
public record StaticPodService() implements EtcdService {

  /** {@return the manifests of a host, also if a run has fenced it} */
  public static StaticPodFiles files(RemoteHost host) {
    return files(host, HostInventory.read(host, HostInventory.Part.PODS));
  }

  static StaticPodFiles files(RemoteHost host, HostInventory inventory) {
    StaticPodFiles inPlace = StaticPodFiles.in(inventory, "/nonexistent");
    return inPlace.etcd().isPresent()
        ? inPlace
        : StaticPodRuntime.fencedFiles(host, inventory).orElse(inPlace);
  }

  @Override
  public Map<String, String> settings(RemoteHost host) {
    return settings(files(host));
  }

  static Map<String, String> settings(StaticPodFiles files) {
    return files
        .etcd()
        .map(etcd ->
            EtcdService.select(
                StaticPodRules.settings(etcd), path -> etcd.fileOnHost(path).orElse(path)))
        .orElse(Map.of());
  }

  /** {@code kubeadm init} writes them (app/phases/uploadconfig and bootstraptoken/node). */
  @Override
  public List<String> landmarks() {
    return List.of(
        "/configmaps/kube-system/kubeadm-config",
        "/roles/kube-system/kubeadm:nodes-kubeadm-config",
        "/clusterrolebindings/kubeadm:kubelet-bootstrap");
  }

  /** A manifest that forces a new cluster does not count: no data makes its start safe. */
  @Override
  public Optional<String> formerDataDirectory(RemoteHost host) {
    if (files(host).etcd().isPresent()) {
      return Optional.empty();
    }
    return KubeletRules.movedManifest(KubeletState.of(host, "kube-system").seen())
        .flatMap(host::read)
        .flatMap(bytes -> PodManifest.parse(new String(bytes, UTF_8)))
        .filter(etcd -> !StaticPodRules.settings(etcd).isGiven("force-new-cluster"))
        .flatMap(StaticPodRules::dataDir);
  }

  @Override
  public Optional<String> whyHalfMade(RemoteHost host, RemoteHost workingMaster) {
    return KubeadmTraces.read(host).whyHalfMadeBeside(KubeadmTraces.read(workingMaster));
  }

  @Override
  public Optional<String> joinDirectory() {
    return Optional.of("/var/lib/etcd");
  }

  @Override
  public boolean renewsCertificates(RemoteHost host) {
    return true;
  }

  @Override
  public Optional<String> fencedBy(RemoteHost host) {
    return FenceRecord.runFolder(host)
        .or(() -> StaticPodRuntime.stoppedBy(HostInventory.read(host, HostInventory.Part.PODS)));
  }

  @Override
  public ServiceState state(RemoteHost host) {
    CompletableFuture<KubeletState> asked =
        Concurrently.start(() -> KubeletState.of(host, "kube-system"));
    HostInventory inventory =
        HostInventory.read(host, HostInventory.Part.PODS, HostInventory.Part.PROCESSES);
    StaticPodFiles files = files(host, inventory);
    boolean fenced = files.isAnyAside(host);
    Optional<PodManifest> etcd = files.etcd();
    Optional<Long> pid =
        etcd.flatMap(StaticPodProcesses.among(inventory.processes())::running)
            .map(process -> process.pid());
    List<Cause> causes = new ArrayList<>(ManifestCopies.causes(host.name(), files));
    KubeletState kubelet = Concurrently.join(asked);
    KubeletRules rules = new KubeletRules(host.name(), kubelet.seen(), files);
    causes.addAll(rules.causes());

    return new ServiceState(
        fenced ? Supervision.FENCED : rules.supervision(),
        etcd.flatMap(manifest -> StaticPodVersion.of(host, manifest))
            .map(Object::toString)
            .orElse(""),
        kubelet.restarts(),
        kubelet.log(),
        kubelet.controls(pid, "in /var/log/pods/kube-system_etcd-*", "/usr/local/bin/etcdctl"),
        causes);
  }
}

package io.clusterrecovery.etcd.internal.host;

import io.clusterrecovery.RemoteHost;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The manifests of a control plane on a host: where the kubelet watches for them, or where a run
 * has moved them.
 *
 * @param folder where the kubelet looks for manifests
 * @param aside where this run keeps those that it moved
 * @param manifests those that were found, by file name
 * @param invalid says so if etcd's manifest exists and is invalid
 * @param copies the further files in the kubelet's folder that define etcd or the API server
 */
public record StaticPodFiles(
    String folder,
    String aside,
    Map<String, PodManifest> manifests,
    Optional<String> invalid,
    List<String> copies) {
  public static final String ETCD = "etcd.yaml";

  /** The pods that cache etcd's content, in the order of their restart. */
  public static final List<String> USERS =
      List.of("kube-apiserver.yaml", "kube-controller-manager.yaml", "kube-scheduler.yaml");

  public static StaticPodFiles of(RemoteHost host, String runFolder) {
    return in(HostInventory.read(host, HostInventory.Part.PODS), runFolder);
  }

  /** {@return where a run keeps the manifests that it has moved} */
  public static String asideIn(String runFolder) {
    return runFolder + "/manifests";
  }

  /** {@return the manifests that one run has moved} */
  public static Stream<FileContent> movedBy(HostInventory inventory, String runFolder) {
    return inventory.manifestsAside().stream()
        .filter(file -> HostPath.isIn(asideIn(runFolder), file.path()));
  }

  /** A manifest that was moved aside is the original; in its place may be one of this run's own. */
  public static StaticPodFiles in(HostInventory inventory, String runFolder) {
    Map<String, FileContent> files = new HashMap<>();
    inventory.manifests().forEach(file -> files.put(file.name(), file));
    movedBy(inventory, runFolder).forEach(file -> files.put(file.name(), file));
    Map<String, PodManifest> manifests = new LinkedHashMap<>();
    for (String name : Stream.concat(Stream.of(ETCD), USERS.stream()).toList()) {
      Optional.ofNullable(files.get(name))
          .flatMap(file -> PodManifest.parse(file.requireReadable(inventory.host()).text()))
          .ifPresent(manifest -> manifests.put(name, manifest));
    }
    return new StaticPodFiles(
        inventory.manifestFolder(),
        asideIn(runFolder),
        manifests,
        Optional.ofNullable(files.get(ETCD)).flatMap(PodManifest::failureOf),
        inventory.manifests().stream()
            .filter(StaticPodFiles::isCopy)
            .map(FileContent::name)
            .toList());
  }

  private static boolean isCopy(FileContent file) {
    return !file.name().equals(ETCD)
        && !USERS.contains(file.name())
        && PodManifest.parse(file.text())
            .filter(manifest ->
                manifest.pod().at("/metadata/name").asText().matches("etcd|kube-apiserver"))
            .isPresent();
  }

  public Optional<PodManifest> etcd() {
    return Optional.ofNullable(manifests.get(ETCD));
  }

  /** Whether one is where a run has moved it to. */
  public boolean isAnyAside(RemoteHost host) {
    return manifests.keySet().stream().anyMatch(name -> host.read(aside + "/" + name).isPresent());
  }

  /** {@return these, as if etcd and the API server were all} */
  public StaticPodFiles withoutControllers() {
    Map<String, PodManifest> kept = new LinkedHashMap<>(manifests);
    kept.keySet().retainAll(Set.of(ETCD, USERS.get(0)));
    return new StaticPodFiles(folder, aside, kept, invalid, copies);
  }

  /** File names of what uses etcd. */
  public List<String> users() {
    return USERS.stream().filter(manifests::containsKey).toList();
  }

  /** {@return the folder in which the kubelet of a host looks for manifests} */
  public static String folder(RemoteHost host) {
    return HostInventory.read(host, HostInventory.Part.PODS).manifestFolder();
  }
}

package io.clusterrecovery.backup.internal.collect;

import io.clusterrecovery.backup.internal.archive.Manifest;
import io.clusterrecovery.backup.internal.archive.MasterFile;
import io.clusterrecovery.etcd.HostComponent;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The units and static pods that a master's files in a backup define. */
public final class Components {
  /** The folder in which kubeadm's kubelet looks for manifests. */
  public static final String MANIFESTS = "/etc/kubernetes/manifests/";

  private Components() {}

  /**
   * {@return the pods among a master's files} Copies such as {@code etcd.yaml.bak} are left out.
   */
  public static List<HostComponent> pods(List<MasterFile> files) {
    Map<String, String> texts = texts(files);
    return files.stream()
        .map(MasterFile::path)
        .filter(path -> path.matches(MANIFESTS + "[^./][^/]*\\.(ya?ml|json)"))
        .flatMap(path -> HostComponent.ofPod(path, texts).stream())
        .toList();
  }

  /** {@return the pod in a valid manifest} */
  public static HostComponent pod(MasterFile manifest) {
    return pods(List.of(manifest)).get(0);
  }

  public static HostComponent unit(Manifest.Unit unit, List<MasterFile> files) {
    return HostComponent.ofUnit(unit.name(), unit.file(), texts(files));
  }

  private static Map<String, String> texts(List<MasterFile> files) {
    return files.stream().collect(Collectors.toMap(MasterFile::path, MasterFile::text));
  }
}

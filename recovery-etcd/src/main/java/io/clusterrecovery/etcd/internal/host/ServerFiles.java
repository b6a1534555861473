package io.clusterrecovery.etcd.internal.host;

import io.clusterrecovery.RemoteHost;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The files that an API server sees, which has other paths for them in a container than the host.
 *
 * @param root the file system that a running one sees, if one runs
 * @param manifest its manifest, if it is a static pod
 */
public record ServerFiles(Optional<String> root, Optional<PodManifest> manifest) {

  public static ServerFiles on(RemoteHost host, Optional<String> root) {
    return on(host, root, Optional.empty());
  }

  /** {@return the same, if a run keeps the manifest in its folder} */
  public static ServerFiles on(RemoteHost host, Optional<String> root, Optional<String> runFolder) {
    return new ServerFiles(
        root,
        Optional.ofNullable(
            StaticPodFiles.of(host, runFolder.orElse("/nonexistent"))
                .manifests()
                .get("kube-apiserver.yaml")));
  }

  /** {@return where on the host a file may be, the surest place first} */
  public List<String> places(String inServer) {
    return Stream.of(
            root.map(folder -> folder + inServer),
            manifest.flatMap(pod -> pod.fileOnHost(inServer)),
            Optional.of(inServer))
        .flatMap(Optional::stream)
        .distinct()
        .toList();
  }
}

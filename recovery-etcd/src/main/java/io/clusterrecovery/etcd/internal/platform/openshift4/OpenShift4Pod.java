package io.clusterrecovery.etcd.internal.platform.openshift4;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.host.PodManifest;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The manifest of a static pod, as OpenShift's operators write them: JSON, although its name ends
 * with {@code .yaml}.
 *
 * @param containers the names of its containers
 * @param images what its containers and init containers are made from
 */
record OpenShift4Pod(List<String> containers, Set<String> images) {

  enum Kind {
    /** There is no manifest, or half of one. */
    NONE,
    /** It restores. It must not be what starts etcd the next time. */
    RESTORE,
    /** It runs etcd from day to day. */
    USUAL
  }

  /** {@return the manifest, or nothing if the text is none} */
  static Optional<OpenShift4Pod> parse(byte[] text) {
    List<PodManifest> all = PodManifest.ofEachContainer(new String(text, UTF_8));
    if (all.isEmpty()) {
      return Optional.empty();
    }
    Set<String> images = new TreeSet<>(all.stream().map(PodManifest::image).toList());
    all.get(0).pod().at("/spec/initContainers").forEach(e -> images.add(e.path("image").asText()));
    return Optional.of(
        new OpenShift4Pod(all.stream().map(PodManifest::containerName).toList(), images));
  }

  /** {@return the manifest in a file of a host, if there is one} */
  static Optional<OpenShift4Pod> on(RemoteHost host, String path) {
    return host.read(path).flatMap(OpenShift4Pod::parse);
  }

  /**
   * Only the usual pod has a container in which people run {@code etcdctl}
   * (github.com/openshift/cluster-etcd-operator, {@code bindata/etcd/pod.gotpl.yaml}, {@code
   * restore-pod.yaml}, {@code quorum-restore-pod.yaml}).
   */
  Kind kind() {
    return containers.contains("etcdctl") ? Kind.USUAL : Kind.RESTORE;
  }

  /** Two-node clusters with fencing have the usual pod without etcd, which runs elsewhere. */
  boolean runsEtcd() {
    return containers.contains("etcd");
  }
}

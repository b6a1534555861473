package io.clusterrecovery.testkit.internal.machine;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;

/**
 * Which Kubernetes a lab runs: the one that {@code LAB_KUBERNETES} names, else conda-forge's if
 * {@code bin/lab-install} has installed it, else the one that is downloaded or built.
 *
 * @param named the value of {@code LAB_KUBERNETES}, or empty
 * @param installed whether the cache has a version
 */
public record LabKubernetesVersions(String named, Predicate<String> installed) {
  /** The oldest version. It has other flags and APIs than the rest. */
  public static final String OLD = "1.15.0";

  /** {@return the versions of this machine} */
  public static LabKubernetesVersions here() {
    return new LabKubernetesVersions(
        System.getenv().getOrDefault("LAB_KUBERNETES", ""),
        version -> Files.isDirectory(LabPaths.cache().resolve("kubernetes-" + version)));
  }

  /** {@return the version for a lab that needs no particular one} */
  public String usual() {
    return named.isEmpty() ? packagedOr("1.34.3", "1.37.3") : named;
  }

  /** {@return a version of 1.32, whose kubeadm brought etcd 3.5} */
  public String ofEtcd35() {
    return List.of("1.32.3", "1.32.13").contains(named) ? named : packagedOr("1.32.3", "1.32.13");
  }

  /**
   * {@return the nearest to OpenShift 4.2's 1.14} That kubelet needs cgroup v1; without it, this is
   * the usual version.
   */
  public String ofEtcd33() {
    return named.isEmpty() && Files.isDirectory(Path.of("/sys/fs/cgroup/memory")) ? OLD : usual();
  }

  private String packagedOr(String packaged, String other) {
    return installed.test(packaged) ? packaged : other;
  }
}

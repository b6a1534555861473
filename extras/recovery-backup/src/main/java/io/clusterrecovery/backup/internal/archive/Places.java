package io.clusterrecovery.backup.internal.archive;

import io.clusterrecovery.internal.shared.master.LocalBalancers;
import io.clusterrecovery.internal.shared.master.MasterPaths;
import java.util.List;
import java.util.stream.Stream;

/**
 * The places from which a backup takes all files. Only a backup with a proven signature may hold
 * files from elsewhere.
 *
 * @param paths files and folders
 * @param units the units of systemd that belong to the control plane
 * @param credentials the files by which the site reaches etcd and the API
 */
public record Places(List<String> paths, List<String> units, List<String> credentials) {
  /** The whole file system, for a reader that installs no file. */
  public static final Places ANYWHERE = new Places(List.of(""), List.of(), List.of());

  private static final List<String> USUAL =
      List.of(
          "/etc/kubernetes",
          "/etc/etcd",
          "/etc/etcd.env",
          "/etc/ssl/etcd",
          "/var/lib/kubernetes",
          "/var/lib/kubelet/config.yaml",
          "/var/lib/kubelet/kubeadm-flags.env",
          "/var/lib/kubelet/kubeconfig",
          "/var/lib/kubelet/kubelet-config.yaml",
          "/var/lib/kubelet/pki");

  private static final List<String> KUBERNETES =
      List.of("kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubelet");

  /**
   * {@return the usual places, and the site's own}
   *
   * @param siteUnits etcd's unit, and others that the site names
   * @throws IllegalArgumentException if a further path is not absolute
   */
  public static Places of(List<String> siteUnits, List<String> further) {
    List<String> units =
        Stream.concat(siteUnits.stream(), KUBERNETES.stream())
            .map(unit -> unit.replaceFirst("\\.service$", ""))
            .distinct()
            .toList();
    Stream<String> ofUnits = units.stream().flatMap(Places::ofUnit);
    return new Places(
        Stream.of(USUAL.stream(), ofUnits, further.stream().map(Places::checked))
            .flatMap(some -> some)
            .distinct()
            .toList(),
        units,
        List.of());
  }

  private static Stream<String> ofUnit(String unit) {
    return Stream.of(
        "/etc/systemd/system/" + unit + ".service",
        "/etc/systemd/system/" + unit + ".service.d",
        "/etc/default/" + unit,
        "/etc/sysconfig/" + unit);
  }

  /** {@return these places, with the settings of some of the {@link LocalBalancers}} */
  public Places withBalancers(List<String> balancers) {
    Stream<String> more =
        balancers.stream().flatMap(unit -> Stream.concat(Stream.of("/etc/" + unit), ofUnit(unit)));
    return new Places(Stream.concat(paths.stream(), more).distinct().toList(), units, credentials);
  }

  public Places withCredentials(List<String> files) {
    return new Places(paths, units, files);
  }

  /**
   * {@return the path without a slash at its end}
   *
   * @throws IllegalArgumentException if it cannot be a place
   */
  public static String checked(String path) {
    String plain = path.replaceFirst("/+$", "");
    if (!MasterPaths.isPlain(plain)) {
      throw new IllegalArgumentException(
          "'%s' is not the absolute path of a file or folder on the masters".formatted(path));
    }
    return plain;
  }

  /** {@return whether a file is in one of the places} */
  public boolean contain(String path) {
    return MasterPaths.isPlain(path)
        && withBalancers(LocalBalancers.UNITS).paths.stream()
            .anyMatch(place -> MasterPaths.isIn(path, place));
  }
}

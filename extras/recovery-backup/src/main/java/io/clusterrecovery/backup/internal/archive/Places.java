package io.clusterrecovery.backup.internal.archive;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Where the files of a backup may be on a master. A backup takes everything from these places, and
 * a restore writes nowhere else. The site says what they are, never the backup.
 *
 * @param paths files and folders
 * @param units the units of systemd that belong to the control plane
 */
public record Places(List<String> paths, List<String> units) {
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

  /** Absolute, without control characters, and without parts that are empty, "." or "..". */
  private static final Pattern PLAIN =
      Pattern.compile("(?=.{1,1000}$)(/(?!\\.\\.?(/|$))[^/\\p{Cntrl}]+)+");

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
    Stream<String> ofUnits =
        units.stream()
            .flatMap(
                unit ->
                    Stream.of(
                        "/etc/systemd/system/" + unit + ".service",
                        "/etc/systemd/system/" + unit + ".service.d",
                        "/etc/default/" + unit,
                        "/etc/sysconfig/" + unit));
    return new Places(
        Stream.of(USUAL.stream(), ofUnits, further.stream().map(Places::checked))
            .flatMap(some -> some)
            .distinct()
            .toList(),
        units);
  }

  /**
   * {@return the path without a slash at its end}
   *
   * @throws IllegalArgumentException if it cannot be a place
   */
  public static String checked(String path) {
    String plain = path.replaceFirst("/+$", "");
    if (!isPlain(plain)) {
      throw new IllegalArgumentException(
          "'%s' is not the absolute path of a file or folder on the masters".formatted(path));
    }
    return plain;
  }

  /** {@return whether a path means what it says} */
  public static boolean isPlain(String path) {
    return PLAIN.matcher(path).matches();
  }

  /** {@return whether a file is in one of the places} */
  public boolean contain(String path) {
    return isPlain(path) && paths.stream().anyMatch(place -> isIn(path, place));
  }

  /** {@return whether a path is that place, or below it} */
  public static boolean isIn(String path, String place) {
    return path.equals(place) || path.startsWith(place + "/");
  }
}

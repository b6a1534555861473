package io.clusterrecovery.backup.internal.archive;

import io.clusterrecovery.internal.shared.LocalBalancers;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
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
   * Files that belong to one installation of the operating system, or to one run of this SDK, and
   * logs.
   */
  private static final Pattern OF_THE_SYSTEM =
      Pattern.compile(
          String.join(
              "|",
              "/(proc|sys|dev|run/systemd|var/log|etc/pki/ca-trust/extracted)/.*",
              "/etc/(hosts|localtime|machine-id|os-release|passwd|group|profile|environment)",
              "/etc/(ssl/certs/ca-certificates|(ssl|pki/tls)/certs/ca-bundle)\\.crt",
              "/(etc|run/.*)/resolv\\.conf",
              ".*\\.(log|lock)",
              ".*/systemd/system/service\\.d/.*",
              "/(var/lib/|run/|etc/systemd/system/.*)cluster-recovery.*"));

  private static final Pattern SYSTEM_FOLDER =
      Pattern.compile(
          "/(etc|home|run|tmp|var|var/lib|usr|usr/local)|(/etc|/lib|/usr/lib)(/systemd(/system)?)?");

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

  /** {@return whether a file that the control plane uses belongs into a backup} */
  public static boolean isWanted(String path) {
    return isPlain(path) && !OF_THE_SYSTEM.matcher(path).matches();
  }

  /** {@return the folders above a file, except those that each system has} */
  public static Stream<String> foldersAbove(String file) {
    return IntStream.range(1, file.length())
        .filter(at -> file.charAt(at) == '/')
        .mapToObj(at -> file.substring(0, at))
        .filter(folder -> !SYSTEM_FOLDER.matcher(folder).matches());
  }

  /** {@return whether a file is in one of the places} */
  public boolean contain(String path) {
    return isPlain(path)
        && withBalancers(LocalBalancers.UNITS).paths.stream().anyMatch(place -> isIn(path, place));
  }

  /** {@return whether a path is that place, or below it} */
  public static boolean isIn(String path, String place) {
    return path.equals(place) || path.startsWith(place + "/");
  }
}

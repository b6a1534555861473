package io.clusterrecovery.internal.shared.master;

import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Tells the paths of a control plane from those of the operating system. */
public final class MasterPaths {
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

  private MasterPaths() {}

  /** {@return whether a path means what it says} */
  public static boolean isPlain(String path) {
    return PLAIN.matcher(path).matches();
  }

  /**
   * {@return whether a file that the control plane uses belongs into a backup, or onto a new
   * master}
   */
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

  /** {@return whether a path is that place, or below it} */
  public static boolean isIn(String path, String place) {
    return path.equals(place) || path.startsWith(place + "/");
  }
}

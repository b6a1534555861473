package io.clusterrecovery.etcd.internal.mounts;

import io.clusterrecovery.etcd.internal.host.HostPath;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the kernel's list of mounts, {@code /etc/fstab}, and what systemd shows of mount units. */
final class MountTables {
  private static final String FSTAB = "/etc/fstab";
  private static final String RELOAD = "run 'systemctl daemon-reload'";

  /**
   * The escapes of both tables for blanks, backslashes and the like: fstab(5),
   * proc_pid_mountinfo(5).
   */
  private static final Pattern OCTAL = Pattern.compile("\\\\([01][0-7]{2})");

  private MountTables() {}

  /** {@return the mount point in a line of {@code /proc/PID/mountinfo}, its fifth field} */
  static String mountPoint(String line) {
    return decoded(line.split(" ", -1)[4]);
  }

  /**
   * {@return whether the deepest, last mount above a path is read-only} The mount's options are the
   * sixth field; those of its file system, which a disk error changes, are the last
   * (proc_pid_mountinfo(5)).
   */
  static boolean isReadOnly(String path, List<String> mountInfo) {
    return mountInfo.stream()
        .filter(line -> HostPath.isIn(mountPoint(line), path))
        .reduce((one, later) -> HostPath.isIn(mountPoint(one), mountPoint(later)) ? later : one)
        .stream()
        .map(line -> line.split(" ", -1))
        .flatMap(fields -> Stream.of(fields[5], fields[fields.length - 1]))
        .anyMatch(options -> options.equals("ro") || options.startsWith("ro,"));
  }

  /**
   * {@return the mounts that {@code /etc/fstab} has} An entry counts with {@code noauto} too:
   * systemd makes such a mount for units that need its path (RequiresMountsFor in systemd.unit(5)).
   *
   * @param numbered its lines, each as {@code NUMBER:LINE}
   */
  static List<BootMount> ofFstab(List<String> numbered) {
    List<BootMount> mounts = new ArrayList<>();
    for (String line : numbered) {
      int colon = line.indexOf(':');
      String[] fields = line.substring(colon + 1).strip().split("\\s+", -1);
      if (fields.length > 1 && !fields[0].startsWith("#") && fields[1].startsWith("/")) {
        String source = "line %s of %s".formatted(line.substring(0, colon), FSTAB);
        mounts.add(
            BootMount.unresolved(
                decoded(fields[1]), source, "put a # before %s and %s".formatted(source, RELOAD)));
      }
    }
    return mounts;
  }

  /**
   * {@return the mounts that units have} Those that systemd has made of a line of {@code
   * /etc/fstab} are left out, unless that line is gone.
   *
   * @param shown what {@code systemctl show} prints, with an empty line between units
   * @param fstab the mounts of {@code /etc/fstab}
   */
  static List<BootMount> ofUnits(String shown, List<BootMount> fstab) {
    List<BootMount> mounts = new ArrayList<>();
    for (String unit : shown.split("\n\\s*\n", -1)) {
      Map<String, String> properties = new HashMap<>();
      unit.lines()
          .map(line -> line.split("=", 2))
          .filter(pair -> pair.length == 2)
          .forEach(pair -> properties.put(pair[0], pair[1]));
      String at = properties.getOrDefault("Where", "");
      boolean ofFstab = FSTAB.equals(properties.get("SourcePath"));
      boolean told = ofFstab && fstab.stream().anyMatch(line -> HostPath.isSame(line.at(), at));
      if (at.startsWith("/") && "loaded".equals(properties.get("LoadState")) && !told) {
        String name = properties.getOrDefault("Id", "");
        String file = properties.getOrDefault("FragmentPath", "");
        mounts.add(BootMount.unresolved(at, "unit " + name, remedy(name, file, ofFstab)));
      }
    }
    return mounts;
  }

  private static String remedy(String name, String file, boolean ofFstab) {
    if (ofFstab) {
      return RELOAD;
    }
    return file.startsWith("/etc/")
        ? "remove %s and %s".formatted(file, RELOAD)
        : "run 'systemctl mask %s'".formatted(name);
  }

  private static String decoded(String field) {
    return OCTAL
        .matcher(field)
        .replaceAll(found -> Matcher.quoteReplacement(character(found.group(1))));
  }

  private static String character(String octal) {
    return String.valueOf((char) Integer.parseInt(octal, 8));
  }
}

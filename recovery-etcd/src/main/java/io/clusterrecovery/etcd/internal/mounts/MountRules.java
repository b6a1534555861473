package io.clusterrecovery.etcd.internal.mounts;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.internal.host.HostPath;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Which mounts an operation cannot carry over to the data that it puts in place: a pure function of
 * what was seen.
 *
 * <p>A mount goes with the folder that it is in when that folder is renamed, and comes back at the
 * old path at the next boot. So a log on a disk of its own would come back over the log of other
 * data. The data directory itself may be a mount, since it stays where it is.
 */
public final class MountRules {
  private MountRules() {}

  static List<Refusal> refusals(String host, DataMounts seen, DataFate fate) {
    String held = fate.held(seen.real());
    List<Refusal> refusals = new ArrayList<>();
    for (String path : inside(held, seen)) {
      refusals.add(mounted(host, path, seen, fate));
    }
    for (BootMount mount : seen.atBoot()) {
      if (isThroughLink(mount, held)) {
        refusals.add(throughLink(host, mount));
      } else if (isMissing(mount, held, seen)) {
        refusals.add(notMounted(host, mount));
      }
    }

    return refusals;
  }

  /**
   * {@return what speaks against moving restored data out again} Only what is mounted now counts:
   * the old data, which comes back, may need the mounts of the next boot.
   *
   * @param oldData where the old data is
   */
  public static List<Refusal> undoRefusals(String host, DataMounts seen, String oldData) {
    return inside(DataFate.MOVED.held(seen.real()), seen).stream()
        .map(path -> inTheWayOfUndo(host, path, seen, oldData))
        .toList();
  }

  private static Refusal inTheWayOfUndo(String host, String path, DataMounts seen, String oldData) {
    String remedies =
        at(path, seen).stream().map(BootMount::remedy).collect(Collectors.joining(", and "));
    return unsupported(
        "On %s, %s is a mount point%s. A rollback would move the mount aside together with the restored data."
            .formatted(host, path, sources(path, seen)),
        "Stop etcd there, and unmount %s. If the mount holds a part of the old data, mount it at the same place below %s; if not, %s. Then plan again."
            .formatted(path, oldData, remedies.isEmpty() ? "leave it unmounted" : remedies));
  }

  /** {@return the mounts for etcd's data that a boot makes, and that are not there now} */
  public static List<Cause> findUnmounted(String host, DataMounts seen) {
    String held = DataFate.MOVED.held(seen.real());
    return seen.atBoot().stream()
        .filter(mount -> !isThroughLink(mount, held) && isMissing(mount, held, seen))
        .map(mount ->
            new Cause(
                Cause.Kind.NOT_MOUNTED,
                host,
                "%s is not mounted (%s).".formatted(mount.at(), mount.source()),
                "Mount %s, which may have the newest data. If that disk is lost or unused, %s."
                    .formatted(mount.at(), mount.remedy()),
                List.of()))
        .toList();
  }

  private static boolean isThroughLink(BootMount mount, String held) {
    return leadsThrough(mount, held) && !HostPath.isIn(held, mount.real());
  }

  private static boolean isMissing(BootMount mount, String held, DataMounts seen) {
    return (leadsThrough(mount, held) || HostPath.isIn(mount.real(), seen.real()))
        && !seen.mounted().contains(mount.real());
  }

  private static boolean leadsThrough(BootMount mount, String held) {
    return mount.places().stream().anyMatch(place -> HostPath.isIn(held, place));
  }

  /** The deepest first, as they can be unmounted. */
  private static List<String> inside(String held, DataMounts seen) {
    return seen.mounted().stream()
        .filter(path -> HostPath.isIn(held, path))
        .distinct()
        .sorted(Comparator.comparingInt(String::length).reversed())
        .toList();
  }

  private static Refusal mounted(String host, String path, DataMounts seen, DataFate fate) {
    String remedies =
        at(path, seen).stream()
            .map(mount -> " Then %s.".formatted(mount.remedy()))
            .collect(Collectors.joining());
    return unsupported(
        "On %s, %s is a mount point%s. %s"
            .formatted(host, path, sources(path, seen), why(path, seen, fate)),
        "Move the content of the mount into the directory itself. Stop etcd there. Run: cp -a %1$s %1$s.new && umount %1$s && mv -T %1$s %1$s.below && mv -T %1$s.new %1$s.%2$s Start etcd again if it ran, and plan again."
            .formatted(HostPath.quoted(path), remedies));
  }

  private static String why(String path, DataMounts seen, DataFate fate) {
    if (fate == DataFate.REMOVED) {
      return "The recovery script empties the mount, and then fails to remove the directory.";
    }
    String when = fate == DataFate.COPIED ? "In a rollback the" : "The";
    if (HostPath.isSame(path, fate.held(seen.real()))) {
      return when + " data has to be moved aside, but a mount point cannot be moved.";
    }
    return at(path, seen).isEmpty()
        ? when
            + " mount would move aside with the data. After the next boot, the old data would be incomplete."
        : when
            + " mount would move aside with the data. The next boot would mount it over the data that has replaced it.";
  }

  private static Refusal throughLink(String host, BootMount mount) {
    return unsupported(
        "On %s, %s mounts at %s, which leads to %s through a link in etcd's data. The SDK moves the link aside, and the next boot would then mount over the new data."
            .formatted(host, mount.source(), mount.at(), mount.real()),
        "Change its mount point to %s, run 'systemctl daemon-reload', and plan again."
            .formatted(mount.real()));
  }

  private static Refusal notMounted(String host, BootMount mount) {
    return unsupported(
        "On %s, %s mounts at %s, but nothing is mounted there now. The next boot would mount it over the new data."
            .formatted(host, mount.source(), mount.at()),
        "If etcd's data is on it, mount it, and plan again. If not, %s, and plan again."
            .formatted(mount.remedy()));
  }

  /** The mounts that a boot makes there. */
  private static List<BootMount> at(String path, DataMounts seen) {
    return seen.atBoot().stream().filter(mount -> mount.real().equals(path)).toList();
  }

  private static String sources(String path, DataMounts seen) {
    String sources =
        at(path, seen).stream().map(BootMount::source).collect(Collectors.joining(", "));
    return " (%s)".formatted(sources.isEmpty() ? "mounted by hand" : sources);
  }

  private static Refusal unsupported(String found, String next) {
    return new Refusal(Code.ETCD_CONFIG_UNSUPPORTED, found, next);
  }
}

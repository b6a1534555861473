package io.clusterrecovery.etcd.internal.caches;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The program that starts a process again once it has ended.
 *
 * @param name the unit's name without {@code .service}; of a pod, the name of its container
 */
public record Supervisor(Kind kind, String name) {
  private static final Supervisor NOBODY = new Supervisor(Kind.NOBODY, "");

  enum Kind {
    /** A service of systemd. */
    UNIT,
    /** A pod of the kubelet, static or not. */
    POD,
    /** Nothing that is known: a login session, or a container without a pod. */
    NOBODY
  }

  public static Supervisor unit(String name) {
    return new Supervisor(Kind.UNIT, name.replaceFirst("\\.service$", ""));
  }

  static Supervisor pod(String container) {
    return new Supervisor(Kind.POD, container);
  }

  /**
   * {@return what keeps a process}
   *
   * @param podContainer the container's folder in its pod, which the kubelet mounts into each
   *     container for its termination message; empty outside of pods
   * @param groups the lines of {@code /proc/PID/cgroup}
   */
  static Supervisor of(String podContainer, List<String> groups) {
    return podContainer.isEmpty()
        ? unitOf(groups).map(Supervisor::unit).orElse(NOBODY)
        : pod(podContainer.replaceFirst("^.*/", ""));
  }

  /**
   * With cgroup v1, systemd has a hierarchy of its own; with v2 there is one for all. Where
   * somebody has mounted the first beside v2, as for old containers, the host's processes are in
   * its root.
   */
  private static Optional<String> unitOf(List<String> groups) {
    return path(groups, ":name=systemd:")
        .filter(path -> !path.equals("/"))
        .or(() -> path(groups, "0::"))
        .flatMap(Supervisor::service);
  }

  private static Optional<String> path(List<String> groups, String before) {
    return groups.stream()
        .filter(line -> line.contains(before))
        .map(line -> line.substring(line.indexOf(before) + before.length()))
        .findFirst();
  }

  /**
   * As systemd reads a path: the unit is the first part that is no slice, and an underscore before
   * it keeps it apart from the kernel's own names ({@code cg_path_get_unit}). A user's manager is a
   * service too, and not to be restarted for one process.
   */
  private static Optional<String> service(String path) {
    return Arrays.stream(path.split("/", -1))
        .filter(part -> !part.isEmpty() && !part.endsWith(".slice"))
        .findFirst()
        .map(part -> part.startsWith("_") ? part.substring(1) : part)
        .filter(part -> part.endsWith(".service") && !part.startsWith("user@"));
  }

  @Override
  public String toString() {
    return switch (kind) {
      case UNIT -> "unit " + name;
      case POD -> "pod of " + name;
      case NOBODY -> "neither a unit nor a pod";
    };
  }
}

package io.clusterrecovery.etcd.internal.host;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import java.util.List;
import java.util.Optional;

/**
 * The obstacles that keep programs from running on a host.
 *
 * @param broken the host's restore tools that cannot run, each with the reason
 * @param noexec the mount point of the SDK's folder, if no program may run from there
 */
public record ToolObstacles(List<String> broken, Optional<String> noexec) {

  /** {@return the refusal for a host that has no working restore tool} */
  public Refusal withoutTool(String host, String next) {
    String found =
        broken.isEmpty()
            ? "%s has no restore tool: neither etcdutl nor an etcdctl that can restore."
                .formatted(host)
            : "On %s, the restore tool %s.".formatted(host, String.join("; ", broken));
    return new Refusal(
        Code.TOOL_MISSING, found, broken.isEmpty() ? next : "Repair that program. Or: " + next);
  }

  /**
   * {@return why a program that the SDK puts into its folder would not run}
   *
   * @param otherwise a sentence with another way out
   */
  public Optional<Refusal> againstCopy(String host, String program, String otherwise) {
    return noexec.map(mount ->
        new Refusal(
            Code.TOOL_MISSING,
            "%s cannot run from /var/lib/cluster-recovery on %s, because %s is mounted with noexec."
                .formatted(program, host, mount),
            "Allow programs there for now, with 'mount -o remount,bind,exec %s'. %s"
                .formatted(mount, otherwise)));
  }
}

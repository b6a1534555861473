package io.clusterrecovery.etcd.internal.host;

import io.clusterrecovery.RemoteHost;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A process, as the host's kernel has it.
 *
 * @param name the kernel's short name for it
 * @param started in the kernel's ticks since boot, which setting a clock does not change
 * @param executable the path of its program in its own file system
 * @param inHostNetwork a control plane uses the host's own network; a process in another one
 *     belongs to a cluster inside of this one
 * @param groups the lines of {@code /proc/PID/cgroup}
 * @param podContainer the container's folder in its pod; empty outside of pods
 * @param environment only the variables that begin with {@code ETCD_}
 */
public record HostProcess(
    long pid,
    String name,
    long started,
    String executable,
    boolean inHostNetwork,
    List<String> groups,
    String podContainer,
    List<String> command,
    Map<String, String> environment) {
  private static final Pattern CONTAINER = Pattern.compile("[0-9a-f]{64}");
  private static final Pattern API_POD = Pattern.compile("/pods/\\p{XDigit}{8}-");

  /** Reads the processes of a host. Changes nothing. */
  public static List<HostProcess> on(RemoteHost host) {
    return HostInventory.read(host, HostInventory.Part.PROCESSES).processes();
  }

  /** {@return the file name of its program, also if an upgrade has replaced the file} */
  public String program() {
    return executable.replaceAll("^.*/| \\(deleted\\)$", "");
  }

  /** {@return the id of its container, which is in the name of its control group} */
  public Optional<String> container() {
    return CONTAINER.matcher(String.join("\n", groups)).results().map(id -> id.group()).findFirst();
  }

  /**
   * {@return whether it is in a pod that is not static} The API gives a pod a UUID. A static pod
   * gets a hash without dashes ({@code applyDefaults} in Kubernetes' pkg/kubelet/config/common.go).
   */
  public boolean isInApiPod() {
    return API_POD.matcher(podContainer).find();
  }

  /** Leaves out flags and variables, which may hold secrets. */
  @Override
  public String toString() {
    return "process " + pid;
  }
}

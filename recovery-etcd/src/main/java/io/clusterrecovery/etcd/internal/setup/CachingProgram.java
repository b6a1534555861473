package io.clusterrecovery.etcd.internal.setup;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A program that keeps a copy of etcd's content in its memory, in the order of their restarts: each
 * reads from an earlier one.
 */
public enum CachingProgram {
  API_SERVER("kube-apiserver"),
  CONTROLLER_MANAGER("kube-controller-manager"),
  CLOUD_CONTROLLER_MANAGER("cloud-controller-manager"),
  SCHEDULER("kube-scheduler"),
  KUBELET("kubelet"),
  /** It keeps old endpoints for hours after revisions went back (kubernetes/kubernetes#107457). */
  PROXY("kube-proxy");

  /** Programs that hold several of them, by the beginning of their command lines. */
  private static final Map<String, CachingProgram> WHOLE =
      Map.of(
          "k3s server",
          API_SERVER,
          "k3s agent",
          KUBELET,
          "rke2 server",
          API_SERVER,
          "rke2 agent",
          KUBELET,
          "kubelite",
          API_SERVER,
          "hypershift openshift-kube-apiserver",
          API_SERVER,
          "openshift start master",
          API_SERVER,
          "openshift start node",
          KUBELET);

  /** API servers of any name have this flag. */
  private static final String ETCD_FLAG = " --etcd-servers[= ]http";

  private final String program;

  CachingProgram(String program) {
    this.program = program;
  }

  public boolean isController() {
    return this == CONTROLLER_MANAGER || this == CLOUD_CONTROLLER_MANAGER || this == SCHEDULER;
  }

  /** {@return the name it usually has} */
  public String program() {
    return program;
  }

  /**
   * {@return which of them a command line runs, if any}
   *
   * @param words the command line; k3s has its own in one word
   */
  public static Optional<CachingProgram> of(List<String> words) {
    String line = String.join(" ", words).strip();
    String command = line.replaceFirst("^[^ ]*/", "");
    String[] parts = command.split(" ", 3);
    if (parts[0].equals("hyperkube") && parts.length > 1) {
      return named(parts[1]).or(() -> named("kube-" + parts[1]));
    }
    return named(parts[0])
        .or(() -> whole(command))
        .or(() -> hasEtcdFlag(line) ? Optional.of(API_SERVER) : Optional.empty());
  }

  /** {@return the one of that usual name} */
  public static Optional<CachingProgram> named(String program) {
    return Arrays.stream(values()).filter(each -> each.program.equals(program)).findFirst();
  }

  private static Optional<CachingProgram> whole(String command) {
    return WHOLE.entrySet().stream()
        .filter(each -> (command + " ").startsWith(each.getKey() + " "))
        .map(Map.Entry::getValue)
        .findFirst();
  }

  private static boolean hasEtcdFlag(String line) {
    return line.split(ETCD_FLAG, 2).length > 1;
  }
}

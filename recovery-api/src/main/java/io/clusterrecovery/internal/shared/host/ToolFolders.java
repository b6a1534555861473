package io.clusterrecovery.internal.shared.host;

import io.clusterrecovery.RemoteHost;

/**
 * Where a host may have etcd's and Kubernetes' programs beside the path of root: the {@code
 * secure_path} that RHEL gives to sudo lacks {@code /usr/local/bin}, and Flatcar has {@code
 * /opt/bin}.
 */
public final class ToolFolders {
  /** The first line of a script that runs such programs; what the path has already comes first. */
  public static final String IN_PATH =
      "export PATH=\"$PATH:/usr/local/sbin:/usr/local/bin:/opt/bin\"\n";

  private ToolFolders() {}

  /**
   * {@return a program's path on a host, for a command that a person runs with sudo; its name if
   * the host has none}
   */
  public static String locate(RemoteHost host, String program) {
    String path =
        HostCommands.runScript(
                host, "looking for " + program, IN_PATH + "command -v \"$1\" || true", program)
            .out()
            .strip();
    return path.isEmpty() ? program : path;
  }
}

package io.clusterrecovery.etcd.internal.platform.systemd;

import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;
import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;

import io.clusterrecovery.Command;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Secret;
import io.clusterrecovery.etcd.internal.host.HostFile;
import io.clusterrecovery.etcd.internal.host.SelinuxLabels;
import io.clusterrecovery.etcd.internal.setup.EtcdUnit;
import io.clusterrecovery.etcd.internal.setup.JoinSettings;
import io.clusterrecovery.internal.shared.host.HostScripts;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The drop-in below {@code /run} that tells a unit's etcd to join, and the files that it names.
 *
 * @param unit the unit's name
 */
record JoinDropIn(RemoteHost host, String unit) {
  /**
   * Writes a changed configuration file, which the user of etcd may read as the original.
   * Arguments: the original, which is the copy if an interrupted run has been here, and the copy.
   * The text comes by standard input.
   */
  private static final String COPY =
      SelinuxLabels.FUNCTION
          + """
          set -eu
          umask 022
          mkdir -p -- "$(dirname "$2")"
          [ "$1" -ef "$2" ] || { rm -f -- "$2"; cp --preserve=mode,ownership -- "$1" "$2"; }
          copy_label "$1" "$2"
          cat > "$2"
          """;

  /** Arguments: all files. Where none is there, nothing is done. */
  private static final String SETTLE =
      """
      for file in "$@"; do [ ! -e "$file" ] || found=yes; done
      [ -n "${found:-}" ] || exit 0
      rm -f -- "$@" || exit 1
      for file in "$@"; do rmdir -- "$(dirname "$file")" 2>/dev/null; done
      exec systemctl daemon-reload
      """;

  boolean exists() {
    return host.read(dropIn()).isPresent();
  }

  /** Makes the unit's etcd join at its next start. */
  void write(EtcdUnit etcd, List<String> initialCluster) {
    JoinSettings settings = JoinSettings.of(etcd, String.join(",", initialCluster), configFile());
    settings.configFile().ifPresent(text -> copy(etcd, text));
    String variables =
        new TreeMap<>(settings.variables())
            .entrySet().stream()
                .map(each -> each.getKey() + "=" + each.getValue() + "\n")
                .collect(Collectors.joining());
    HostFile.write(host, variables(), Secret.of(variables));
    String command = settings.execStart().map("ExecStart=\nExecStart=%s\n"::formatted).orElse("");
    HostFile.write(
        host,
        dropIn(),
        Secret.of("[Service]\nEnvironmentFile=%s\n%s".formatted(variables(), command)));
    reload();
  }

  /** Removes all of it. */
  void remove() {
    runScript(
        host, "removing etcd's settings for the join", SETTLE, dropIn(), variables(), configFile());
  }

  private void copy(EtcdUnit etcd, String text) {
    Optional<String> original = etcd.configFile();
    runChecked(
        host,
        "writing etcd's configuration for the join",
        HostScripts.sh(COPY, original.orElseThrow(), configFile()).asRoot().stdin(Secret.of(text)));
  }

  private void reload() {
    runChecked(host, "reloading systemd", Command.of("systemctl", "daemon-reload").asRoot());
  }

  private String dropIn() {
    return folder() + "/90-cluster-recovery.conf";
  }

  private String variables() {
    return folder() + "/90-cluster-recovery.env";
  }

  /** Not beside the drop-in, whose folder only root may enter. */
  private String configFile() {
    return "/run/cluster-recovery-%s/etcd.yaml".formatted(service());
  }

  private String folder() {
    return "/run/systemd/system/" + service() + ".d";
  }

  private String service() {
    return unit.endsWith(".service") ? unit : unit + ".service";
  }
}

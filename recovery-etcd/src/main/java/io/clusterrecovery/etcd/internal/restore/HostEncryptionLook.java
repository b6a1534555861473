package io.clusterrecovery.etcd.internal.restore;

import static io.clusterrecovery.internal.shared.HostCommands.runScript;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.host.HostAnswers;
import io.clusterrecovery.etcd.internal.host.ServerFiles;
import io.clusterrecovery.internal.shared.HostScripts;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Looks on a host for its API server, running or as its manifest or unit says, for the file that
 * its flag names, and for the sockets in that.
 */
final class HostEncryptionLook {
  /**
   * Prints {@code server} if there is an API server, {@code file=…} for its flag, and {@code
   * root=…} for the file system that a running one sees, and {@code run=…} for the folder of a run
   * that has its manifest.
   */
  private static final String LOOK =
      """
      flag=--encryption-provider-config
      for process in /proc/[0-9]*; do
        words=$(tr '\\0' '\\n' < "$process/cmdline" 2>/dev/null) || continue
        case ${words%%[[:space:]]*} in kube-apiserver | */kube-apiserver) ;; *) continue ;; esac
        echo server
        echo "root=$process/root"
        printf '%s\\n' "$words" | sed -n "s/^$flag=/file=/p"
      done
      aside=$(ls -dt /var/lib/cluster-recovery/*/manifests/kube-apiserver.yaml 2>/dev/null | head -n 1)
      [ ! -e /etc/kubernetes/manifests/kube-apiserver.yaml ] || aside=
      [ -z "$aside" ] || echo "run=${aside%/manifests/*}"
      for file in /etc/kubernetes/manifests/kube-apiserver*.yaml "$aside" \
        /etc/systemd/system/kube-apiserver.service /etc/systemd/system/kube-apiserver.service.d/* \
        /lib/systemd/system/kube-apiserver.service; do
        [ -f "$file" ] || continue
        echo server
        sed -n "s/.*$flag=\\([^ \\"']*\\).*/file=\\1/p" "$file"
      done
      echo looked
      """;

  /**
   * Arguments: the places where the socket may be. curl ends with 7 if nobody listens; with
   * whatever else if somebody does.
   */
  private static final String ASK =
      """
      while [ $# -gt 0 ] && [ ! -S "$1" ]; do shift; done
      [ $# -gt 0 ] || { echo silent; exit; }
      command -v curl 2>/dev/null || { echo unasked; exit; }
      curl -s -m 5 --unix-socket "$1" http://localhost/ 2>/dev/null
      [ $? = 7 ] && echo silent
      echo asked
      """;

  private HostEncryptionLook() {}

  static HostEncryption of(RemoteHost host) {
    List<String> seen =
        runScript(host, "reading the API server's encryption settings", LOOK)
            .out()
            .lines()
            .toList();
    if (!seen.contains("looked")) {
      return new HostEncryption.Unread("the search for the API server's flags printed nothing");
    }
    Optional<String> file = first("file=", seen);
    if (file.isEmpty()) {
      return seen.contains("server") ? new HostEncryption.None() : new HostEncryption.NoApiServer();
    }
    ServerFiles files = ServerFiles.on(host, first("root=", seen), first("run=", seen));
    Optional<byte[]> content =
        files.places(file.get()).stream().flatMap(place -> host.read(place).stream()).findFirst();
    if (content.isEmpty()) {
      return new HostEncryption.Unread(file.get() + " does not exist");
    }
    return EncryptionConfig.parse(content.get())
        .<HostEncryption>map(
            config -> new HostEncryption.Read(file.get(), config, silent(host, files, config)))
        .orElseGet(
            () -> new HostEncryption.Unread(file.get() + " is not an EncryptionConfiguration"));
  }

  private static Set<String> silent(RemoteHost host, ServerFiles files, EncryptionConfig config) {
    Set<String> silent = new HashSet<>();
    config
        .plugins()
        .forEach(
            (name, endpoint) -> {
              List<String> places = files.places(endpoint.replaceFirst("^unix://", ""));
              if (host.run(HostScripts.sh(ASK, places).asRoot())
                  .wholeOut()
                  .lines()
                  .anyMatch("silent"::equals)) {
                silent.add(name);
              }
            });
    return silent;
  }

  private static Optional<String> first(String key, List<String> seen) {
    return HostAnswers.after(key, seen).stream().findFirst();
  }
}

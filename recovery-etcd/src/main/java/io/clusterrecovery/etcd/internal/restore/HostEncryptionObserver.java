package io.clusterrecovery.etcd.internal.restore;

import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.host.FileContent;
import io.clusterrecovery.etcd.internal.host.HostInventory;
import io.clusterrecovery.etcd.internal.setup.ApiServers;
import io.clusterrecovery.etcd.internal.setup.EncryptionConfig;
import io.clusterrecovery.etcd.internal.setup.Invocation;
import io.clusterrecovery.internal.shared.host.HostScripts;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Looks on a host for its API server, running or as its manifest or unit says, for the file that
 * its flag names, and for the sockets in that.
 */
final class HostEncryptionObserver {
  private static final String FLAG = "encryption-provider-config";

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

  private HostEncryptionObserver() {}

  /** Takes the API servers from an inventory of the host's programs. */
  static HostEncryption of(RemoteHost host, HostInventory programs) {
    ApiServers found = ApiServers.in(host, programs);
    List<Invocation> servers =
        found.effective().stream().filter(HostEncryptionObserver::showsFlags).toList();
    Optional<String> file =
        servers.stream()
            .map(server -> server.flags().getOrDefault(FLAG, ""))
            .filter(path -> !path.isEmpty())
            .findFirst();
    if (file.isPresent()) {
      return read(host, found, file.get());
    }
    Optional<String> failure = servers.isEmpty() ? found.failure() : servers.get(0).failure();
    if (failure.isPresent()) {
      return new HostEncryption.Unread(failure.get());
    }
    return servers.isEmpty() ? new HostEncryption.NoApiServer() : new HostEncryption.None();
  }

  /** k3s and its like start the API server inside their own process, with flags of their own. */
  private static boolean showsFlags(Invocation server) {
    return server.name().startsWith("kube-apiserver")
        || server.command().stream().anyMatch(word -> word.endsWith("kube-apiserver"))
        || server.flags().containsKey("etcd-servers")
        || server.flags().containsKey(FLAG);
  }

  private static HostEncryption read(RemoteHost host, ApiServers servers, String file) {
    Optional<FileContent> content =
        places(servers, file).stream()
            .flatMap(place -> FileContent.read(host, place).stream())
            .findFirst();
    if (content.isEmpty()) {
      return new HostEncryption.Unread(file + " does not exist");
    }
    String failure = content.get().failure().orElse(file + " is not an EncryptionConfiguration");
    return EncryptionConfig.parse(content.get().text().getBytes(UTF_8))
        .<HostEncryption>map(
            config -> new HostEncryption.Read(file, config, silent(host, servers, config)))
        .orElse(new HostEncryption.Unread(failure));
  }

  /** {@return where a server's file may be on the host} A process can end at any moment. */
  private static List<String> places(ApiServers servers, String path) {
    return Stream.concat(
            servers.all().stream().map(server -> server.onHost().apply(path)), Stream.of(path))
        .filter(place -> place.startsWith("/"))
        .distinct()
        .toList();
  }

  private static Set<String> silent(RemoteHost host, ApiServers servers, EncryptionConfig config) {
    Set<String> silent = new HashSet<>();
    config
        .plugins()
        .forEach((name, endpoint) -> {
          List<String> places = places(servers, endpoint.replaceFirst("^unix://", ""));
          if (runChecked(host, "asking the KMS plugin", HostScripts.sh(ASK, places).asRoot())
              .wholeOut()
              .lines()
              .anyMatch("silent"::equals)) {
            silent.add(name);
          }
        });
    return silent;
  }
}

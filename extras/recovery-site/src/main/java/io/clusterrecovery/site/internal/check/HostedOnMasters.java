package io.clusterrecovery.site.internal.check;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import io.clusterrecovery.site.ClusterHost;
import io.clusterrecovery.site.internal.cluster.Cluster;
import io.clusterrecovery.site.internal.cluster.HostAccess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tells whether a name or a file of this machine belongs to a master. */
public record HostedOnMasters(Cluster cluster) {
  /** The source of a mount of NFS or sshfs, or else of SMB (nfs(5), mount.cifs(8)). */
  private static final Pattern SERVER =
      Pattern.compile("(?:[^/@]*@)?(\\[.*]|[^/:]+):.*|//([^/]+)/.*");

  /**
   * {@return the master that a name or address leads to} A name of several masters outlives each of
   * them.
   */
  Optional<ClusterHost> findNamed(String name) {
    String bare = name.replaceAll("[\\[\\]]", "");
    List<ClusterHost> found =
        cluster.hosts().stream()
            .filter(host ->
                host.name().equals(bare)
                    || host.ssh().equals(bare)
                    || host.master().addresses().stream()
                        .anyMatch(address -> HostAccess.resolvesTo(bare, address)))
            .toList();
    return found.size() == 1 ? found.stream().findFirst() : Optional.empty();
  }

  /** {@return the master whose disk has this file} */
  Optional<ClusterHost> findHolder(Path file) {
    try {
      FileStore store = Files.getFileStore(file);
      return findHolder(store.name(), store.type());
    } catch (IOException e) {
      throw Refusals.refused(
          Code.FILE_UNREADABLE,
          "The SDK cannot tell which disk has %s: %s.".formatted(file, FailureText.of(e, file)),
          "Check the path and its mount.",
          e);
    }
  }

  /**
   * {@return the same for the source and type of a mount} A FUSE mount without a server, such as
   * that of a bucket, is no disk.
   */
  public Optional<ClusterHost> findHolder(String source, String type) throws SocketException {
    Matcher server = SERVER.matcher(source);
    if (server.matches()) {
      return findNamed(server.replaceFirst("$1$2"));
    }
    List<InetAddress> own =
        NetworkInterface.networkInterfaces().flatMap(NetworkInterface::inetAddresses).toList();
    return type.matches("fuse(\\..*)?|ceph")
        ? Optional.empty()
        : cluster.hosts().stream()
            .filter(host ->
                host.master().addresses().stream()
                    .flatMap(one -> IpAddresses.parse(one).stream())
                    .anyMatch(own::contains))
            .findFirst();
  }
}

package io.clusterrecovery.ssh.internal.trust;

import io.clusterrecovery.internal.shared.files.InputLimit;
import io.clusterrecovery.ssh.internal.Defaults;
import io.clusterrecovery.ssh.internal.trust.KnownHosts.Marker;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * By what a host's key is trusted.
 *
 * @param alias the name that known_hosts has for the host, or null if it is its own
 * @param revokedKeys the files of RevokedHostKeys
 */
public record TrustSettings(
    List<Path> knownHosts,
    List<Pin> pinned,
    List<Pin> rebuilt,
    @Nullable String alias,
    List<Path> revokedKeys) {

  /**
   * {@return what is known of a host's keys now} A file that is not there holds none.
   *
   * @throws IOException if a file is there and cannot be read
   */
  public HostTrust of(String host, int port) throws IOException {

    String bare = (alias == null ? host : alias).toLowerCase(Locale.ROOT);
    boolean otherPort = alias == null && port != Defaults.PORT;
    String name = otherPort ? "[%s]:%s".formatted(bare, port) : bare;
    KnownHosts all = read(name, bare);
    return new HostTrust(
        all.keys(Marker.NONE, name),
        otherPort ? all.keys(Marker.NONE, bare) : List.of(),
        either(all, Marker.CERT_AUTHORITY, name, bare),
        Stream.concat(
                either(all, Marker.REVOKED, name, bare).stream(),
                revokedKeys.stream().map(RevokedKeys::read).flatMap(List::stream))
            .toList(),
        pinned,
        rebuilt);
  }

  /** {@return where a key would have to be to be known, for a message} */
  public String places() {
    return knownHosts.isEmpty()
        ? "the given keys"
        : String.join(", ", knownHosts.stream().map(Path::toString).toList());
  }

  /** {@return where a key can be revoked, for a message} */
  public String placesOfRevoked() {
    return Stream.concat(revokedKeys.stream(), knownHosts.stream())
        .filter(Files::exists)
        .map(Path::toString)
        .collect(Collectors.joining(" or "));
  }

  private static List<PublicKey> either(KnownHosts all, Marker marker, String name, String bare) {
    List<PublicKey> keys = new ArrayList<>(all.keys(marker, name));
    keys.addAll(all.keys(marker, bare));
    return keys.stream().distinct().toList();
  }

  /** Keeps only the lines for these names: a file may list a whole fleet. */
  private KnownHosts read(String name, String bare) throws IOException {
    List<KnownHosts.Line> lines = new ArrayList<>();
    for (Path file : knownHosts) {
      if (!Files.notExists(file)) {
        new String(InputLimit.KNOWN_HOSTS.read(file), StandardCharsets.ISO_8859_1)
            .lines()
            .flatMap(text -> KnownHosts.parse(List.of(text)).lines().stream())
            .filter(line -> line.isFor(name) || (!bare.equals(name) && line.isFor(bare)))
            .forEach(lines::add);
      }
    }
    return new KnownHosts(lines);
  }
}

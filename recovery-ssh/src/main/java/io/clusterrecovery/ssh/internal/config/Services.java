package io.clusterrecovery.ssh.internal.config;

import io.clusterrecovery.ssh.internal.Defaults;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Ports by the names of services, which OpenSSH takes too ({@code a2port} in its misc.c). */
final class Services {
  private static final Path FILE = Path.of("/etc/services");

  private Services() {}

  /**
   * {@return the port that a number or a name means}
   *
   * @throws IllegalArgumentException if it is neither
   */
  static int port(String text) {
    if (text.matches("[-+]?\\d{1,9}")) {
      return Integer.parseInt(text);
    }
    // A container image may have no list of services.
    return text.equals("ssh")
        ? Defaults.PORT
        : listed(text)
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "'%s' is neither a port nor a service in %s".formatted(text, FILE)));
  }

  private static Optional<Integer> listed(String name) {
    try (Stream<String> lines = Files.lines(FILE, StandardCharsets.ISO_8859_1)) {
      return lines
          .map(line -> List.of(line.replaceFirst("#.*", "").strip().split("\\s+", -1)))
          .filter(words ->
              words.size() > 1 && words.get(1).matches("\\d{1,5}/tcp") && words.contains(name))
          .map(words -> Integer.valueOf(words.get(1).replace("/tcp", "")))
          .findFirst();
    } catch (IOException none) {
      return Optional.empty();
    }
  }
}

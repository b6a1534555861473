package io.clusterrecovery.ssh.internal.trust;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.files.EditedText;
import io.clusterrecovery.internal.shared.files.InputLimit;
import io.clusterrecovery.ssh.internal.ConnectionFailures;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Reads the file of RevokedHostKeys. As with ssh, a file that cannot be used refuses every host:
 * ssh_config(5).
 */
final class RevokedKeys {
  private RevokedKeys() {}

  static List<PublicKey> read(Path file) {
    try {
      return EditedText.decode(InputLimit.KNOWN_HOSTS.read(file))
          .lines()
          .map(String::strip)
          .filter(line -> !line.isEmpty() && !line.startsWith("#"))
          .map(line -> parse(line, file))
          .toList();
    } catch (IOException e) {
      throw Refusals.refused(
          Code.FILE_UNREADABLE,
          "%s, the file of RevokedHostKeys, cannot be read: %s."
              .formatted(file, FailureText.of(e, file)),
          "Make the file readable, or correct the SSH configuration.",
          e);
    }
  }

  private static PublicKey parse(String line, Path file) {
    String[] words = line.split("\\s+", 3);
    Optional<PublicKey> key =
        words.length > 1 && !words[0].contains("-cert-")
            ? PublicKey.parse(words[0], words[1])
            : Optional.empty();
    return key.orElseThrow(() ->
        Refusals.refused(
            Code.FILE_UNREADABLE,
            "%s, the file of RevokedHostKeys, is no list of plain public keys. The built-in SSH client reads no other form, such as a KRL."
                .formatted(file),
            ConnectionFailures.USE_SYSTEM_SSH));
  }
}

package io.clusterrecovery.backup;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;

import io.clusterrecovery.Code;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.Secret;
import io.clusterrecovery.backup.internal.archive.AsciiText;
import io.clusterrecovery.backup.internal.archive.Envelope;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/**
 * The private keys in a file of {@code age-keygen}, which open backups. Immutable and thread-safe.
 */
public final class AgeKey {
  private static final String PREFIX = "AGE-SECRET-KEY-1";

  private final List<Secret> keys;
  private final List<String> recipients;

  private AgeKey(String name, List<String> lines) {
    this.keys =
        lines.stream()
            .map(line -> line.toUpperCase(Locale.ROOT))
            .filter(line -> line.startsWith(PREFIX))
            .map(Secret::of)
            .toList();
    this.recipients = keys.stream().flatMap(key -> Envelope.recipientOf(key).stream()).toList();
    if (keys.isEmpty() || recipients.size() < keys.size()) {
      throw refused(
          Code.FILE_UNREADABLE,
          keys.isEmpty()
              ? "%s has no line that begins with %s.".formatted(name, PREFIX)
              : "%s has a key that is mistyped or incomplete.".formatted(name),
          "Give the file that 'age-keygen' has written. If it has a passphrase, decrypt it first. Keys of SSH and of plugins do not work.");
    }
  }

  /**
   * {@return the keys in a file}
   *
   * @throws RefusedException if the file cannot be read, or has no key
   */
  public static AgeKey read(Path file) {
    if (file.toString().toUpperCase(Locale.ROOT).contains(PREFIX)) {
      throw refused(
          Code.FILE_UNREADABLE,
          "A private key was given in place of its file.",
          "Give the path of the file. Remove the key from the shell's history and from logs.");
    }
    return new AgeKey("The key file " + file, AsciiText.read("The key file", file));
  }

  /**
   * {@return the keys in a text, such as one from a vault}
   *
   * @throws RefusedException if it has no key
   */
  public static AgeKey of(Secret text) {
    return new AgeKey("The key's text", AsciiText.lines(text.reveal()));
  }

  List<Secret> keys() {
    return keys;
  }

  List<String> recipients() {
    return recipients;
  }

  /** Names the public keys only. */
  @Override
  public String toString() {
    return "private key of " + String.join(", ", recipients);
  }
}

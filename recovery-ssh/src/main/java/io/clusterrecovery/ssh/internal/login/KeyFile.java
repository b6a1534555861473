package io.clusterrecovery.ssh.internal.login;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.RefusedException;
import io.clusterrecovery.Secret;
import io.clusterrecovery.internal.shared.files.InputLimit;
import io.clusterrecovery.ssh.internal.trust.PublicKey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A file with a private key, and what opens it. */
public record KeyFile(Path file, @Nullable Secret passphrase) {

  public KeyFile {
    requireNonNull(file, "key");
  }

  /** {@return the public key in the file beside it, or in the file itself, if there is one} */
  Optional<PublicKey> publicKey() {
    Path beside = beside(".pub");
    return publicKeyIn(Files.exists(beside) ? beside : file);
  }

  /** {@return where OpenSSH looks for the certificate of this key} */
  Path certificate() {
    return beside("-cert.pub");
  }

  private Path beside(String ending) {
    return file.resolveSibling(file.getFileName() + ending);
  }

  static Optional<PublicKey> publicKeyIn(Path file) {
    try {
      return new String(InputLimit.CREDENTIAL.read(file), StandardCharsets.ISO_8859_1)
          .lines()
          .map(l -> l.strip().split("\\s+", 3))
          .filter(words -> words.length > 1)
          .flatMap(words -> PublicKey.parse(words[0], words[1]).stream())
          .findFirst();
    } catch (IOException | RefusedException e) {
      return Optional.empty();
    }
  }

  /** {@return the file alone} */
  @Override
  public String toString() {
    return file.toString();
  }
}

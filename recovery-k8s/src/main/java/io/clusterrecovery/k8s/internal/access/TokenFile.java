package io.clusterrecovery.k8s.internal.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.internal.shared.files.InputLimit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A token in a file that another program renews. While the file cannot be read, the last token
 * counts, as with kubectl (client-go, transport/token_source.go).
 */
final class TokenFile implements TokenSource {
  private final Path file;
  private volatile String last;

  /**
   * Begins with a token.
   *
   * @param first the user's field {@code token}, or ""
   */
  TokenFile(Path file, String first) {
    this.file = file;
    this.last = first;
  }

  @Override
  public String token() throws IOException {
    try {
      last = TokenSource.checked(new String(InputLimit.CREDENTIAL.read(file), UTF_8), "the file");
    } catch (IOException | RefusedException e) {
      if (last.isEmpty() && !Files.exists(file)) {
        // The value may be the token itself, so neither message nor cause may have it.
        throw new IOException(
            "tokenFile names no existing file. The token itself belongs in 'token'");
      }
      if (last.isEmpty()) {
        throw new IOException("tokenFile " + file + ": " + FailureText.of(e, file), e);
      }
    }
    return last;
  }
}

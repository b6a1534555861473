package io.clusterrecovery.internal.shared.files;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;

import io.clusterrecovery.Code;
import io.clusterrecovery.RefusedException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The largest size of each kind of input that the SDK reads into memory. Larger input is refused
 * with {@link Code#FILE_TOO_LARGE}.
 *
 * <p>Public only for the SDK's own modules; callers do not need it.
 */
public enum InputLimit {
  /** A site file: 256 KiB. */
  SITE_FILE("a site file", 256),
  /** A key, a token, or a PEM file with certificates: 4 MiB. */
  CREDENTIAL("a key, token or certificate", 4 << 10),
  /** One file of an OpenSSH configuration: 8 MiB. */
  SSH_CONFIGURATION("an OpenSSH configuration", 8 << 10),
  /** One kubeconfig: 8 MiB. */
  KUBECONFIG("a kubeconfig", 8 << 10),
  /** One file of known hosts: 32 MiB. */
  KNOWN_HOSTS("a file of known hosts", 32 << 10),
  /** A journal, a plan or a report: 32 MiB. */
  RUN_RECORD("a journal, plan or report", 32 << 10);

  private final String kind;
  private final int kibibytes;

  InputLimit(String kind, int kibibytes) {
    this.kind = kind;
    this.kibibytes = kibibytes;
  }

  /** {@return the limit in bytes} */
  public int bytes() {
    return kibibytes << 10;
  }

  /**
   * {@return the content of a file} The file may be a pipe or a device, whose size is unknown.
   *
   * @throws IOException if the file cannot be read
   * @throws RefusedException if the file is over the limit
   */
  public byte[] read(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      require(Files.size(file), file);
      byte[] content = in.readNBytes(bytes() + 1);
      require(content.length, file);
      return content;
    }
  }

  /**
   * Checks the size of a file.
   *
   * @throws RefusedException if the size is over the limit
   */
  public void require(long size, Path file) {
    if (size > bytes()) {
      String limit = kibibytes < 1 << 10 ? kibibytes + " KiB" : (kibibytes >> 10) + " MiB";
      throw refused(
          Code.FILE_TOO_LARGE,
          "The file %s is larger than %s, the limit for %s.".formatted(file, limit, kind),
          "Check that this is the right file. If it is, use a copy with only the entries"
              + " that you need.");
    }
  }
}

package io.clusterrecovery.backup.internal.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The small file beside a backup, which says who made the backup and what its bytes are.
 *
 * @param stale whether the member could not prove that its data was current
 * @param gaps how many things a recovery needs that the backup does not hold
 * @param length of the encrypted file
 * @param sha256 of the encrypted file
 * @param signature of all lines before it, in base64
 */
public record SignatureFile(
    String cluster,
    Instant time,
    long revision,
    boolean stale,
    int gaps,
    long length,
    String sha256,
    String signer,
    String signature) {
  private static final String FORMAT = "cluster-recovery-backup";

  /** {@return the file for a backup, signed} */
  public static SignatureFile of(Manifest backup, long length, String sha256, SigningKey key) {
    Function<String, SignatureFile> with =
        signature ->
            new SignatureFile(
                backup.cluster(),
                Instant.parse(backup.time()),
                backup.revision(),
                backup.stale(),
                backup.gaps().size(),
                length,
                sha256,
                key.signer(),
                signature);
    return with.apply(key.sign(with.apply("").signedText().getBytes(UTF_8)));
  }

  /**
   * {@return the content of a file} The signature is not checked.
   *
   * @throws IllegalArgumentException with the reason, if it is no such file of this version
   */
  public static SignatureFile parse(byte[] bytes) {
    Map<String, String> values = new HashMap<>();
    AsciiText.lines(bytes).stream()
        .map(line -> line.split(":", 2))
        .filter(parts -> parts.length == 2)
        .forEach(parts -> values.put(parts[0].strip(), parts[1].strip()));
    Function<String, String> value =
        key ->
            Optional.ofNullable(values.get(key))
                .orElseThrow(
                    () -> new IllegalArgumentException("it has no line '%s'".formatted(key)));
    if (!value.apply(FORMAT).equals("" + Manifest.FORMAT)) {
      throw new IllegalArgumentException(
          "it has another format than %s, so it may be from a newer release"
              .formatted(Manifest.FORMAT));
    }
    try {
      return new SignatureFile(
          value.apply("cluster"),
          Instant.parse(value.apply("time")),
          Long.parseLong(value.apply("revision")),
          !value.apply("stale").equals("false"),
          Integer.parseInt(value.apply("gaps")),
          Long.parseLong(value.apply("length")),
          value.apply("sha256"),
          value.apply("signer"),
          value.apply("signature"));
    } catch (DateTimeParseException | NumberFormatException e) {
      throw new IllegalArgumentException("its time or one of its numbers is not valid", e);
    }
  }

  /** {@return whether the signer that it names has signed these values} */
  public boolean isIntact() {
    return SigningKey.verifies(signer, signedText().getBytes(UTF_8), signature);
  }

  /** {@return whether a backup's manifest says the same} */
  public boolean describes(Manifest manifest) {
    return cluster.equals(manifest.cluster())
        && time.toString().equals(manifest.time())
        && revision == manifest.revision()
        && stale == manifest.stale()
        && gaps == manifest.gaps().size();
  }

  /** {@return the name that the backup was given} */
  public BackupName name() {
    return BackupName.of(cluster, time, revision);
  }

  /** {@return the file's content} */
  public String text() {
    return signedText() + "signature: " + signature + "\n";
  }

  private String signedText() {
    return String.join(
        "\n",
        FORMAT + ": " + Manifest.FORMAT,
        "cluster: " + cluster,
        "time: " + time,
        "revision: " + revision,
        "stale: " + stale,
        "gaps: " + gaps,
        "length: " + length,
        "sha256: " + sha256,
        "signer: " + signer,
        "");
  }
}

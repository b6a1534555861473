package io.clusterrecovery.etcd.internal.client;

import io.clusterrecovery.Code;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.Secret;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.files.EditedText;
import io.clusterrecovery.internal.shared.net.Certificates;
import java.io.IOException;
import java.io.StringReader;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.bouncycastle.util.io.pem.PemHeader;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemReader;
import org.jspecify.annotations.Nullable;

/**
 * A file with certificates or a key, read as etcdctl reads it (Go's {@code tls.X509KeyPair}): it
 * may hold several blocks and other text, and have any line ends.
 *
 * @param name the file's path, as messages name it
 */
public record PemFile(String name, List<PemObject> blocks) {
  private static final String CERTIFICATE = "CERTIFICATE";
  private static final String KEY = "PRIVATE KEY";

  public static PemFile of(String name, byte[] content) {
    String lines =
        EditedText.decode(content).lines().map(String::strip).collect(Collectors.joining("\n"));
    List<PemObject> blocks = new ArrayList<>();
    try (PemReader reader = new PemReader(new StringReader(lines))) {
      for (PemObject block = reader.readPemObject(); block != null; ) {
        blocks.add(block);
        block = reader.readPemObject();
      }
    } catch (IOException | RuntimeException e) {
      throw refused("The file " + name + " is damaged or incomplete.", "Copy the file again.", e);
    }
    return new PemFile(name, blocks);
  }

  /** {@return all certificates in the file, in their order; at least one} */
  public List<X509Certificate> certificates() {
    List<X509Certificate> certificates = new ArrayList<>();
    for (PemObject block : blocks) {
      if (block.getType().endsWith(CERTIFICATE)) {
        certificates.add(certificate(block));
      }
    }
    if (certificates.isEmpty()) {
      throw without("certificate");
    }
    return certificates;
  }

  private X509Certificate certificate(PemObject block) {
    try {
      return Certificates.first(block.getContent());
    } catch (CertificateException e) {
      throw refused("The file " + name + " has a damaged certificate.", "Copy the file again.", e);
    }
  }

  /**
   * {@return the first key in the file}
   *
   * @param password the password of the key, if there is one
   */
  PrivateKey key(@Nullable Secret password) {
    PemObject block =
        blocks.stream()
            .filter(b -> b.getType().endsWith(KEY))
            .findFirst()
            .orElseThrow(() -> without("private key"));
    if (isEncrypted(block)) {
      return decrypted(block, password);
    }
    try {
      return PrivateKeys.parse(block.getContent());
    } catch (IOException | RuntimeException e) {
      throw refused(
          "The private key in " + name + " is damaged, or of a kind that Java does not know.",
          "Copy the file again, or use a key of type RSA, ECDSA (P-256, P-384 or P-521) or Ed25519.",
          e);
    }
  }

  private PrivateKey decrypted(PemObject block, @Nullable Secret password) {
    if (password == null) {
      throw refused(
          "The private key in " + name + " is encrypted with a password.",
          "Give the password with %s.".formatted(Setting.KEY_PASSWORD),
          null);
    }
    try {
      return PrivateKeys.decrypt(block, password);
    } catch (IOException | RuntimeException e) {
      // What the library says of a wrong password may quote what it decrypted.
      throw refused(
          "The password does not open the private key in " + name + ".",
          "Check the password: openssl pkey -in KEY -noout asks for it.",
          null);
    }
  }

  private static boolean isEncrypted(PemObject block) {
    return block.getType().startsWith("ENCRYPTED")
        || ((List<?>) block.getHeaders())
            .stream()
                .map(PemHeader.class::cast)
                .anyMatch(header -> header.getValue().contains("ENCRYPTED"));
  }

  private RefusedException without(String wanted) {
    String found =
        blocks.isEmpty()
            ? "is not a PEM file"
            : "has no %s, only: %s"
                .formatted(
                    wanted,
                    blocks.stream()
                        .map(PemObject::getType)
                        .distinct()
                        .collect(Collectors.joining(", ")));
    return refused(
        "The file %s %s.".formatted(name, found),
        "Give the PEM file with the %s. Check the order of the files: authority, certificate, key."
            .formatted(wanted),
        null);
  }

  static RefusedException refused(String found, String next, @Nullable Exception cause) {
    return Refusals.refused(Code.ETCD_ACCESS_DENIED, found, next, cause);
  }

  @Override
  public String toString() {
    return name;
  }
}

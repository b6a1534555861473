package io.clusterrecovery.backup.internal.archive;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.Code;
import io.clusterrecovery.internal.shared.files.Sha256;
import io.clusterrecovery.site.InvalidSiteException;
import io.clusterrecovery.site.SiteSection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.interfaces.EdECPrivateKey;
import java.security.spec.NamedParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.stream.Collectors;

/**
 * The Ed25519 key that signs backups. A signer is known by its public key, as the middle line of
 * its PEM file.
 */
public final class SigningKey {
  private static final String ALGORITHM = "Ed25519";

  private final KeyPair pair;

  private SigningKey(KeyPair pair) {
    this.pair = pair;
  }

  /** {@return the key in a PEM file, as {@code openssl genpkey -algorithm ed25519} writes it} */
  public static SigningKey read(Path file) {
    String encoded =
        AsciiText.read("The signing key", file).stream()
            .dropWhile(line -> !line.equals("-----BEGIN PRIVATE KEY-----"))
            .skip(1)
            .takeWhile(line -> !line.startsWith("-----"))
            .collect(Collectors.joining());
    try {
      PrivateKey key =
          KeyFactory.getInstance(ALGORITHM)
              .generatePrivate(new PKCS8EncodedKeySpec(Base64.getDecoder().decode(encoded)));
      return new SigningKey(
          new KeyPair(publicKey(((EdECPrivateKey) key).getBytes().orElseThrow()), key));
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      // The cause is left out, because it may quote the key.
      throw refused(
          Code.FILE_UNREADABLE,
          "%s holds no Ed25519 private key in PEM form without a password.".formatted(file),
          "Make a signing key with 'openssl genpkey -algorithm ed25519 -out FILE'.");
    }
  }

  /**
   * {@return whether a site's section {@code backup} has a store, and a signing key that this user
   * can read}
   */
  public static boolean isAtHandFor(SiteSection backup) {
    try {
      return backup.optional("store").isPresent()
          && backup.path("signingKey").filter(Files::isReadable).isPresent();
    } catch (InvalidSiteException e) {
      // The reader of the site file has warned, and a recovery needs no fresh backup.
      return false;
    }
  }

  /**
   * The JDK derives a public key only while it generates a pair. The private key is the 32 random
   * bytes (RFC 8032, 5.1.5).
   */
  private static PublicKey publicKey(byte[] secret) throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance(ALGORITHM);
    generator.initialize(
        NamedParameterSpec.ED25519,
        new SecureRandom() {
          @Override
          public void nextBytes(byte[] bytes) {
            System.arraycopy(secret, 0, bytes, 0, bytes.length);
          }
        });
    return generator.generateKeyPair().getPublic();
  }

  /** {@return the public key, as a site file pins it} */
  public String signer() {
    return Base64.getEncoder().encodeToString(pair.getPublic().getEncoded());
  }

  /**
   * {@return a short text that stands for a secret} Ed25519 signs the same message alike each time
   * (RFC 8032), so only a holder of this key can try a guess against it.
   */
  public String fingerprint(byte[] secret) {
    String signed = sign(("fingerprint: " + Sha256.hex(secret)).getBytes(UTF_8));
    return Sha256.hex(signed.getBytes(UTF_8), 16);
  }

  String sign(byte[] message) {
    try {
      Signature signature = Signature.getInstance(ALGORITHM);
      signature.initSign(pair.getPrivate());
      signature.update(message);
      return Base64.getEncoder().encodeToString(signature.sign());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("each JDK has Ed25519", e);
    }
  }

  static boolean verifies(String signer, byte[] message, String signed) {
    try {
      Signature signature = Signature.getInstance(ALGORITHM);
      signature.initVerify(parse(signer));
      signature.update(message);
      return signature.verify(Base64.getDecoder().decode(signed));
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      return false;
    }
  }

  /**
   * {@return a signer as signature files name it}
   *
   * @param text a public key, with or without the first and the last line of its PEM file
   * @throws IllegalArgumentException if it is none; the message does not quote it
   */
  public static String signer(String text) {
    try {
      return Base64.getEncoder()
          .encodeToString(parse(text.replaceAll("-----[A-Z ]+-----|\\s", "")).getEncoded());
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "a signer is an Ed25519 public key, as 'openssl pkey -in FILE -pubout' prints it");
    }
  }

  private static PublicKey parse(String signer) throws GeneralSecurityException {
    return KeyFactory.getInstance(ALGORITHM)
        .generatePublic(new X509EncodedKeySpec(Base64.getDecoder().decode(signer)));
  }

  @Override
  public String toString() {
    return "signing key of " + signer();
  }
}

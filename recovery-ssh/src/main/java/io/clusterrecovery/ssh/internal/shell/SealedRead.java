package io.clusterrecovery.ssh.internal.shell;

import io.clusterrecovery.internal.shared.files.Sha256;
import io.clusterrecovery.ssh.internal.Warnings;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.util.Base64;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Keeps a file's content out of sudo's record. The host encrypts it to a key that only this JVM
 * has, so the record still shows who has read which file. SSH protects the answer against changes.
 */
public final class SealedRead {
  /** Made when the first host needs it. */
  private static final KeyPair KEYS = makeKeys();

  private SealedRead() {}

  private static KeyPair makeKeys() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
      generator.initialize(3072);
      return generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this JVM makes no RSA keys", e);
    }
  }

  /** {@return the argument for read.sh} */
  public static String publicKey() {
    return "-----BEGIN PUBLIC KEY-----\n%s\n-----END PUBLIC KEY-----"
        .formatted(
            Base64.getMimeEncoder(64, new byte[] {'\n'})
                .encodeToString(KEYS.getPublic().getEncoded()));
  }

  /** {@return the content in the reply of read.sh} A host without openssl has sent it plain. */
  public static byte[] open(Reply reply, String host) {
    if (reply.get("secret").isEmpty()) {
      Warnings.logOnce(
          host + ": openssl is missing or does not work, so private keys enter sudo's record too.");
      return reply.payload().array();
    }
    try {
      Cipher rsa = Cipher.getInstance("RSA/ECB/OAEPWithSHA-1AndMGF1Padding");
      rsa.init(Cipher.DECRYPT_MODE, KEYS.getPrivate());
      byte[] secret = rsa.doFinal(Base64.getDecoder().decode(reply.get("secret")));
      // As 'openssl enc' derives them without a salt: EVP_BytesToKey(3).
      MessageDigest sha = Sha256.newDigest();
      byte[] key = sha.digest(secret);
      sha.update(key);
      Cipher aes = Cipher.getInstance("AES/CTR/NoPadding");
      aes.init(
          Cipher.DECRYPT_MODE,
          new SecretKeySpec(key, "AES"),
          new IvParameterSpec(sha.digest(secret), 0, 16));
      return aes.doFinal(reply.payload().array());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(host + " has sent a file that cannot be decrypted", e);
    }
  }
}

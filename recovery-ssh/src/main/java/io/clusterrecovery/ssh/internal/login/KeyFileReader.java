package io.clusterrecovery.ssh.internal.login;

import com.jcraft.jsch.Identity;
import com.jcraft.jsch.JSch;
import com.jcraft.jsch.JSchException;
import com.jcraft.jsch.KeyPair;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.Secret;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.files.InputLimit;
import io.clusterrecovery.ssh.internal.trust.PublicKey;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads private keys in the formats of OpenSSH, PKCS#1, SEC 1 and PKCS#8. */
final class KeyFileReader {
  private static final String NAME_ONE = "Use a private key file that this user may read.";

  private KeyFileReader() {}

  sealed interface Read {}

  /** A key that can sign. */
  record Usable(Identity key) implements Read {}

  /**
   * A file of no use.
   *
   * @param key its public half, or null if that is not known
   * @param elsewhere whether the private half may be in an agent
   */
  record Unusable(
      String found,
      String next,
      @Nullable PublicKey key,
      boolean elsewhere,
      @Nullable Throwable cause)
      implements Read {}

  static Read read(KeyFile file) {
    byte[] bytes;
    try {
      bytes = InputLimit.CREDENTIAL.read(file.file());
    } catch (RefusedException e) {
      return unusable(
          "the file %s is larger than %s MiB, the limit for a key."
              .formatted(file, InputLimit.CREDENTIAL.bytes() >> 20),
          NAME_ONE,
          e);
    } catch (NoSuchFileException e) {
      return unusable("the file " + file + " does not exist.", NAME_ONE, e);
    } catch (IOException e) {
      return unusable(
          "the file " + file + " cannot be read: " + FailureText.of(e, file) + ".", NAME_ONE, e);
    }
    try {
      return read(file, bytes);
    } catch (JSchException e) {
      return notPrivate(file, e);
    } finally {
      Arrays.fill(bytes, (byte) 0);
    }
  }

  private static Read read(KeyFile file, byte[] bytes) throws JSchException {
    JSch jsch = new JSch();
    KeyPair pair = KeyPair.load(jsch, bytes.clone(), null);
    byte[] passphrase = revealed(file.passphrase());
    try {
      if (pair.isEncrypted() && passphrase == null) {
        byte[] blob = pair.getPublicKeyBlob();
        return new Unusable(
            "the key " + file + " is protected by a passphrase.",
            "%s.".formatted(Setting.GIVE_PASSPHRASE),
            blob == null ? file.publicKey().orElse(null) : PublicKey.of(blob),
            true,
            null);
      }
      if (pair.isEncrypted() && !pair.decrypt(passphrase)) {
        return unusable(
            "the passphrase for the key " + file + " is not correct.",
            "Use the correct passphrase.",
            null);
      }
      jsch.addIdentity(file.toString(), bytes.clone(), null, passphrase);
      return new Usable(jsch.getIdentityRepository().getIdentities().get(0));
    } finally {
      pair.dispose();
      if (passphrase != null) {
        Arrays.fill(passphrase, (byte) 0);
      }
    }
  }

  /** Tells a key whose private half is in a hardware token, or in an agent, from no key at all. */
  private static Unusable notPrivate(KeyFile file, JSchException e) {
    Optional<PublicKey> key = file.publicKey();
    if (key.isEmpty()) {
      return unusable("the file " + file + " is not a private key.", NAME_ONE, e);
    }
    String where = key.get().type().startsWith("sk-") ? "a hardware token." : "another place.";
    return new Unusable(
        "the private half of the key " + file + " is in " + where,
        "Add the key to an ssh-agent with ssh-add%s.".formatted(Setting.AND_USE_AGENT),
        key.get(),
        true,
        e);
  }

  private static byte @Nullable [] revealed(@Nullable Secret passphrase) {
    return passphrase == null ? null : passphrase.reveal();
  }

  private static Unusable unusable(String found, String next, @Nullable Throwable cause) {
    return new Unusable(found, next, null, false, cause);
  }
}

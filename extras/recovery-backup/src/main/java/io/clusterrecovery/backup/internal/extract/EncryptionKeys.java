package io.clusterrecovery.backup.internal.extract;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterrecovery.Secret;
import io.clusterrecovery.internal.shared.Setting;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.crypto.engines.XSalsa20Engine;
import org.bouncycastle.crypto.macs.Poly1305;
import org.bouncycastle.crypto.params.KeyParameter;
import org.bouncycastle.crypto.params.ParametersWithIV;

/**
 * Decrypts values with the keys of an API server's {@code EncryptionConfiguration}. The formats are
 * those of {@code apiserver/pkg/storage/value/encrypt}.
 */
public final class EncryptionKeys {

  private static final String ENCRYPTED = "k8s:enc:";

  /** A key's name can have colons, as in a time. Ciphertext rarely looks like a further part. */
  private static final Pattern HEADER =
      Pattern.compile(ENCRYPTED + "(\\w{1,20}):v\\d:([^:]{1,253}(?::[\\w.+-]{2,63}){0,9}):");

  private static final int CBC_IV = 16;
  private static final int GCM_NONCE = 12;
  private static final int BOX_NONCE = 24;
  private static final int BOX_MAC_KEY = 32;
  private static final int TAG = 16;

  private final List<Key> keys = new ArrayList<>();
  private final Deque<Runnable> searches = new ArrayDeque<>();

  private record Key(String provider, String name, Secret base64) {
    String header() {
      return ENCRYPTED + provider + ":v1:" + name + ":";
    }
  }

  /** Adds the keys of a configuration. */
  public void add(JsonNode configuration) {
    for (String provider : List.of("aescbc", "aesgcm", "secretbox")) {
      for (JsonNode settings : configuration.findValues(provider)) {
        for (JsonNode key : settings.path("keys")) {
          keys.add(
              new Key(provider, key.path("name").asText(), Secret.of(key.path("secret").asText())));
        }
      }
    }
  }

  /** Takes a search for further keys. It runs at most once, when no known key decrypts a value. */
  void offer(Runnable search) {
    searches.add(search);
  }

  /**
   * {@return the plain value} Tries each key of the right name, because configurations reuse names.
   */
  byte[] decrypt(String etcdKey, byte[] value) throws UnreadableValueException {
    if (!StoredObject.startsWith(value, ENCRYPTED)) {
      return value;
    }
    List<Key> named =
        keys.stream().filter(key -> StoredObject.startsWith(value, key.header())).toList();
    Optional<byte[]> plain =
        named.stream()
            .flatMap(key -> tryKey(key, etcdKey, value).stream())
            .filter(StoredObject::hasKnownFormat)
            .findFirst();
    if (plain.isEmpty() && !searches.isEmpty()) {
      searches.remove().run();
      return decrypt(etcdKey, value);
    }
    return plain.orElseThrow(
        () -> new UnreadableValueException(explain(etcdKey, value, !named.isEmpty())));
  }

  private static String explain(String etcdKey, byte[] value, boolean tried) {
    Matcher header = HEADER.matcher(new String(value, UTF_8));
    if (!header.lookingAt()) {
      return "its encryption header is damaged";
    }
    if (header.group(1).equals("kms")) {
      return "only the KMS plugin '%s' can decrypt it".formatted(header.group(2));
    }
    String key = "the %s key '%s'".formatted(header.group(1), header.group(2));
    if (!tried && (etcdKey.startsWith("/kubernetes.io/") || etcdKey.startsWith("/openshift.io/"))) {
      return "it needs "
          + key
          + "; put the static_kuberesources_DATE.tar.gz of the same backup beside the snapshot, or give the key with %s"
              .formatted(Setting.ENCRYPTION_CONFIGURATION);
    }
    return tried
        ? key + " does not decrypt it: the key is another one, or the value is damaged"
        : "it needs " + key + "; give that key with %s".formatted(Setting.ENCRYPTION_CONFIGURATION);
  }

  private static Optional<byte[]> tryKey(Key key, String etcdKey, byte[] value) {
    byte[] data = Arrays.copyOfRange(value, key.header().getBytes(UTF_8).length, value.length);
    // No object is that short, with any provider.
    if (data.length < BOX_NONCE + TAG) {
      return Optional.empty();
    }
    try {
      byte[] secret = Base64.getMimeDecoder().decode(key.base64().reveal());
      return Optional.of(
          switch (key.provider()) {
            case "aescbc" -> decryptCbc(secret, data);
            case "aesgcm" -> decryptGcm(secret, data, etcdKey);
            default -> openSecretbox(secret, data);
          });
    } catch (GeneralSecurityException | IllegalArgumentException wrongKey) {
      return Optional.empty();
    }
  }

  private static byte[] decryptCbc(byte[] secret, byte[] data) throws GeneralSecurityException {
    Cipher cipher = Cipher.getInstance("AES/CBC/PKCS5Padding");
    cipher.init(
        Cipher.DECRYPT_MODE,
        new SecretKeySpec(secret, "AES"),
        new IvParameterSpec(data, 0, CBC_IV));
    return cipher.doFinal(data, CBC_IV, data.length - CBC_IV);
  }

  private static byte[] decryptGcm(byte[] secret, byte[] data, String etcdKey)
      throws GeneralSecurityException {
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(
        Cipher.DECRYPT_MODE,
        new SecretKeySpec(secret, "AES"),
        new GCMParameterSpec(TAG * Byte.SIZE, data, 0, GCM_NONCE));
    cipher.updateAAD(etcdKey.getBytes(UTF_8));
    return cipher.doFinal(data, GCM_NONCE, data.length - GCM_NONCE);
  }

  /** NaCl's secretbox has nonce, tag and ciphertext. The key stream begins with the tag's key. */
  private static byte[] openSecretbox(byte[] secret, byte[] data) throws GeneralSecurityException {
    XSalsa20Engine stream = new XSalsa20Engine();
    stream.init(false, new ParametersWithIV(new KeyParameter(secret), data, 0, BOX_NONCE));
    byte[] macKey = new byte[BOX_MAC_KEY];
    stream.processBytes(macKey, 0, macKey.length, macKey, 0);
    int start = BOX_NONCE + TAG;
    byte[] plain = new byte[data.length - start];
    Poly1305 mac = new Poly1305();
    mac.init(new KeyParameter(macKey));
    mac.update(data, start, plain.length);
    byte[] tag = new byte[TAG];
    mac.doFinal(tag, 0);
    if (!MessageDigest.isEqual(tag, Arrays.copyOfRange(data, BOX_NONCE, start))) {
      throw new GeneralSecurityException("wrong tag");
    }
    stream.processBytes(data, start, plain.length, plain, 0);
    return plain;
  }
}

package io.clusterrecovery.ssh.internal.connection;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The algorithms that a connection may use: modern algorithms alone, the fastest cipher first. */
public final class Algorithms {
  static final List<String> KEY_TYPES =
      List.of(
          "ssh-ed25519",
          "ecdsa-sha2-nistp256",
          "ecdsa-sha2-nistp384",
          "ecdsa-sha2-nistp521",
          "ssh-rsa");

  /** Those of an RSA key: by SHA-2 alone, the better one first. */
  private static final List<String> RSA = List.of("rsa-sha2-512", "rsa-sha2-256");

  /** Those of keys that a user may have; the last two are in hardware tokens, behind an agent. */
  private static final List<String> LOGINS =
      Stream.concat(
              KEY_TYPES.stream().flatMap(Algorithms::of),
              Stream.of("sk-ssh-ed25519@openssh.com", "sk-ecdsa-sha2-nistp256@openssh.com"))
          .toList();

  private static final String SIGNATURES = joined(KEY_TYPES.stream().flatMap(Algorithms::of));
  private static final String CIPHERS =
      "aes128-gcm@openssh.com,aes256-gcm@openssh.com,aes128-ctr,aes192-ctr,aes256-ctr";
  private static final String MACS =
      "hmac-sha2-256-etm@openssh.com,hmac-sha2-512-etm@openssh.com,hmac-sha2-256,hmac-sha2-512";
  private static final String EXCHANGES =
      "curve25519-sha256,curve25519-sha256@libssh.org,ecdh-sha2-nistp256,ecdh-sha2-nistp384,"
          + "ecdh-sha2-nistp521,diffie-hellman-group16-sha512,diffie-hellman-group18-sha512,"
          + "diffie-hellman-group14-sha256";

  private Algorithms() {}

  /**
   * {@return the algorithms to log in with at a server that knows these, one for each type of key}
   * A server counts each try, and OpenSSH tries a key once.
   */
  static String logins(Collection<String> known) {
    List<String> usable = new ArrayList<>(LOGINS);
    usable.retainAll(known);
    if (usable.contains(RSA.get(0))) {
      usable.remove(RSA.get(1));
    } else if (Collections.disjoint(usable, RSA)) {
      // OpenSSH 7.4 does not tell them, though it knows them.
      usable.add(RSA.get(0));
    }
    return joined(Stream.concat(usable.stream().map(Algorithms::certificate), usable.stream()));
  }

  /** {@return what an algorithm is called when a certificate stands in for the key} */
  static String certificate(String algorithm) {
    return algorithm.replace("@openssh.com", "") + "-cert-v01@openssh.com";
  }

  static Properties settings(String hostKeys) {
    Properties settings = new Properties();
    settings.setProperty("StrictHostKeyChecking", "yes");
    settings.setProperty("PreferredAuthentications", "publickey");
    settings.setProperty("kex", EXCHANGES);
    settings.setProperty("server_host_key", hostKeys);
    settings.setProperty("prefer_known_host_key_types", "no");
    settings.setProperty("ca_signature_algorithms", SIGNATURES);
    settings.setProperty("PubkeyAcceptedAlgorithms", logins(LOGINS));
    both(settings, "cipher", CIPHERS);
    both(settings, "mac", MACS);
    // Compression by the library has once delivered wrong bytes and told of success.
    both(settings, "compression", "none");
    // Trying out each algorithm at every connection takes a third of the time to connect.
    for (String check : new String[] {"Ciphers", "Macs", "Kexes", "Signatures"}) {
      settings.setProperty("Check" + check, "");
    }
    return settings;
  }

  /** {@return the algorithms of a type of key} */
  static Stream<String> of(String keyType) {
    return "ssh-rsa".equals(keyType) ? RSA.stream() : Stream.of(keyType);
  }

  private static String joined(Stream<String> algorithms) {
    return algorithms.collect(Collectors.joining(","));
  }

  private static void both(Properties settings, String name, String value) {
    settings.setProperty(name + ".c2s", value);
    settings.setProperty(name + ".s2c", value);
  }
}

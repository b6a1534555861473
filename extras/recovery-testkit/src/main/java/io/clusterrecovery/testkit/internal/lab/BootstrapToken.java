package io.clusterrecovery.testkit.internal.lab;

import java.security.SecureRandom;
import java.util.HexFormat;

/** A token by which kubelets ask for their first certificate. */
public record BootstrapToken(String id, String secret) {
  private static final SecureRandom RANDOM = new SecureRandom();

  static BootstrapToken random() {
    return new BootstrapToken(hex(3), hex(8));
  }

  /** {@return so many random bytes as text} */
  public static String hex(int bytes) {
    byte[] random = new byte[bytes];
    RANDOM.nextBytes(random);
    return HexFormat.of().formatHex(random);
  }

  /** {@return the whole token, as files have it} */
  public String text() {
    return id + "." + secret;
  }

  @Override
  public String toString() {
    return "bootstrap token " + id;
  }
}

package io.clusterrecovery.etcd.internal.client;

import io.clusterrecovery.internal.shared.Setting;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the denials of etcd's own authentication (api/v3rpc/rpctypes/error.go). */
public final class EtcdDenial {
  private static final Pattern NO_USER =
      Pattern.compile(
          "(etcdserver|auth): (user name is empty|user (name )?not found|permission denied|invalid auth token)");
  private static final String WRONG_PASSWORD = "etcdserver: authentication failed";

  private EtcdDenial() {}

  /** {@return whether a failure is about the user, and not about the connection} */
  static boolean isOfUser(String failure) {
    return NO_USER.matcher(failure).find() || failure.contains(WRONG_PASSWORD);
  }

  /** {@return whether a new login can help} */
  static boolean isOfToken(String failure) {
    return Stream.of("invalid auth token", "revision of auth store is old", "user name is empty")
        .anyMatch(failure::contains);
  }

  /** {@return the cure for a denied user, or else the given one} */
  public static String cure(String failure, String otherwise) {
    if (failure.contains(WRONG_PASSWORD)) {
      return "Check the name and the password of etcd's user.";
    }
    return isOfUser(failure)
        ? "etcd's authentication is on, and the SDK needs a user with the role root. Give a certificate with such a common name, or name the user with %s."
            .formatted(Setting.ETCD_USER)
        : otherwise;
  }
}

package io.clusterrecovery.ssh.internal;

import static java.util.Objects.requireNonNull;

import java.util.regex.Pattern;

/** Names of hosts and users that cannot be taken for anything else. */
public final class SshName {
  /** As {@code valid_hostname} in OpenSSH's ssh.c: names get into commands. */
  private static final Pattern NOT_IN_HOSTS = Pattern.compile("['`\"$\\\\;&<>|(){},\\s\\p{Cntrl}]");

  /**
   * As {@code valid_ruser} in ssh.c up to OpenSSH 10.3. Later versions take a dollar sign and a
   * backslash from their configuration alone; where we write them into a command, they are quoted.
   */
  private static final Pattern NOT_IN_USERS =
      Pattern.compile("['`\";&<>|(){}\\p{Cntrl}]|\\s-|\\\\$");

  private SshName() {}

  public static String host(String host) {
    requireNonNull(host, "host");
    if (host.isBlank() || host.startsWith("-") || NOT_IN_HOSTS.matcher(host).find()) {
      throw new IllegalArgumentException("not a host name or IP address: '" + host + "'");
    }
    return host;
  }

  /**
   * {@return the name} It can be one of a directory: {@code jdoe@example.com}, {@code CORP\jdoe}.
   */
  public static String user(String user) {
    requireNonNull(user, "user");
    if (user.isBlank() || user.startsWith("-") || NOT_IN_USERS.matcher(user).find()) {
      throw new IllegalArgumentException("not a user name: '" + user + "'");
    }
    return user;
  }

  public static int port(int port) {
    if (port < 1 || port > 65_535) {
      throw new IllegalArgumentException("not a port number: " + port);
    }
    return port;
  }

  /** {@return the name of a host in messages and plans} */
  public static String address(String host, int port) {
    return port == Defaults.PORT ? host : host + ":" + port;
  }
}

package io.clusterrecovery.internal.shared.threads;

import io.clusterrecovery.Printable;
import java.net.URI;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs what costs round trips, at the level DEBUG. A line has the kind, the address, and for a
 * command its script or program, never its arguments. {@code bin/bench} counts these lines.
 */
public final class Traffic {
  public static final String LOGGER = "io.clusterrecovery.traffic";

  private static final Logger LOG = LoggerFactory.getLogger(LOGGER);

  private Traffic() {}

  public static void logCommand(String host, Supplier<String> name) {
    log("command", host, name);
  }

  /** Logs a command that runs in an open shell. The start of that shell is a command. */
  public static void logRead(String host, Supplier<String> name) {
    log("read", host, name);
  }

  private static void log(String kind, String host, Supplier<String> name) {
    if (LOG.isDebugEnabled()) {
      LOG.debug("{} {} {}", kind, host, Printable.line(name.get()));
    }
  }

  public static void logSshLogin(String host) {
    LOG.debug("ssh-login {}", host);
  }

  public static void logEtcdConnection(URI endpoint) {
    LOG.debug("etcd-connection {}", endpoint.getAuthority());
  }
}

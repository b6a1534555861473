package io.clusterrecovery.ssh.internal;

import io.clusterrecovery.Printable;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs each warning about a set-up once in a process, although a host has many connections. */
public final class Warnings {
  private static final Logger LOG = LoggerFactory.getLogger(Warnings.class);
  private static final Set<String> GIVEN = ConcurrentHashMap.newKeySet();

  private Warnings() {}

  public static void logOnce(String text) {
    if (GIVEN.add(text)) {
      LOG.warn("{}", Printable.lines(text));
    }
  }

  /** {@return the warnings so far, for tests} */
  public static Set<String> given() {
    return Set.copyOf(GIVEN);
  }
}

package io.clusterrecovery.ssh.internal;

import java.io.Closeable;
import java.io.IOException;
import java.net.Socket;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Closes what is of no use any more. */
public final class QuietClose {
  private static final Logger LOG = LoggerFactory.getLogger(QuietClose.class);

  private QuietClose() {}

  /** Ends a connection so that its other side sees that it broke; one that was closed stays so. */
  public static void reset(Socket broken) {
    try {
      if (!broken.isClosed()) {
        broken.setSoLinger(true, 0);
      }
    } catch (IOException e) {
      LOG.debug("a connection could not be reset", e);
    }
    close(broken);
  }

  public static void close(Closeable unused) {
    try {
      unused.close();
    } catch (IOException e) {
      LOG.debug("could not be closed", e);
    }
  }
}

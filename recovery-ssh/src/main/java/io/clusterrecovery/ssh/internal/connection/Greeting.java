package io.clusterrecovery.ssh.internal.connection;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/**
 * A server's lines before its version. OpenSSH's says there why it turns a client away, for example
 * "Not allowed at this time".
 */
final class Greeting {
  private static final String VERSION = "SSH-";
  private static final int MOST = 300;

  private final ByteArrayOutputStream said = new ByteArrayOutputStream();
  private boolean greeted;
  private boolean ended;

  /** Takes what one read has given, -1 bytes for the end. */
  synchronized void heard(byte[] bytes, int offset, int count) {
    if (greeted) {
      return;
    }
    ended = count < 0;
    said.write(bytes, offset, Math.max(0, Math.min(count, MOST - said.size())));
    greeted = raw().lines().anyMatch(l -> l.startsWith(VERSION));
  }

  /** {@return whether the connection has ended without a version} */
  synchronized boolean isRefusal() {
    return ended && !greeted;
  }

  /** {@return whether the server has said its version} */
  synchronized boolean isDone() {
    return greeted;
  }

  /** {@return what it has said, in one line} */
  synchronized String text() {
    return raw().replaceAll("[^\\p{Print}]+", " ").strip();
  }

  private String raw() {
    return said.toString(StandardCharsets.UTF_8);
  }
}

package io.clusterrecovery.ssh.internal.connection;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Scanner;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The last lines that a command has written to its standard error. */
final class ErrorLines {
  private static final Logger LOG = LoggerFactory.getLogger(ErrorLines.class);
  private static final int MOST = 5;

  private final Deque<String> lines = new ArrayDeque<>();

  /** Reads until the command closes the stream: nobody else does, and the command must not wait. */
  void readAll(InputStream in) {
    try (Scanner scanner = new Scanner(in, StandardCharsets.UTF_8)) {
      while (scanner.hasNextLine()) {
        add(scanner.nextLine().replaceAll("[^\\p{Print}]+", " ").strip());
      }
      IOException failure = scanner.ioException();
      if (failure != null) {
        LOG.debug("the errors of a ProxyCommand could not be read", failure);
      }
    }
  }

  private synchronized void add(String line) {
    if (line.isEmpty()) {
      return;
    }
    LOG.debug("ProxyCommand: {}", line);
    lines.add(line);
    if (lines.size() > MOST) {
      lines.remove();
    }
  }

  synchronized String text() {
    return String.join("; ", lines);
  }
}

package io.clusterrecovery.ssh.internal.shell;

import io.clusterrecovery.ssh.internal.SessionSlots;
import java.io.OutputStream;
import java.util.Optional;

/** Where commands are started: the login shell of a host, or a shell here. Thread-safe. */
public interface Shell {

  /** {@return the user that it runs as} */
  String login();

  /** Readies this process for much that is about to go there, beside whatever else it does. */
  void expectMuch();

  /** {@return the sessions of its connection; none for a shell here} */
  default Optional<SessionSlots> sessions() {
    return Optional.empty();
  }

  /**
   * Gives it a line.
   *
   * @param line one simple command that means the same to every kind of shell
   * @param out is written to by the reader of all output, so it must not block for long
   * @param err likewise; it is closed when all has ended
   */
  ShellProcess start(String line, OutputStream out, OutputStream err);
}

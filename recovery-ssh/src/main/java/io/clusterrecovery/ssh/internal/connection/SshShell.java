package io.clusterrecovery.ssh.internal.connection;

import io.clusterrecovery.ssh.internal.SessionSlots;
import io.clusterrecovery.ssh.internal.shell.Shell;
import io.clusterrecovery.ssh.internal.shell.ShellProcess;
import java.io.OutputStream;
import java.util.Optional;

/** The login shell of a host, each line in a channel of its own. */
public record SshShell(String login, Connection connection) implements Shell {

  @Override
  public void expectMuch() {
    WarmUp.start();
  }

  @Override
  public ShellProcess start(String line, OutputStream out, OutputStream err) {
    return SshProcess.start(connection, line, out, err);
  }

  @Override
  public Optional<SessionSlots> sessions() {
    return Optional.of(connection.slots());
  }
}

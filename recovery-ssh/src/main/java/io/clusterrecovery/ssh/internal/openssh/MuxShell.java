package io.clusterrecovery.ssh.internal.openssh;

import io.clusterrecovery.Code;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.internal.shared.host.FailedObservation.Reach;
import io.clusterrecovery.ssh.internal.ConnectionFailures;
import io.clusterrecovery.ssh.internal.Failures;
import io.clusterrecovery.ssh.internal.SessionSlots;
import io.clusterrecovery.ssh.internal.shell.Shell;
import io.clusterrecovery.ssh.internal.shell.ShellProcess;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The login shell of a host, each line in a session of a multiplexed connection.
 *
 * @param connection connects if need be
 * @param limit for the opening of a session
 * @param lasting whether its commands run until the connection ends, so that no other may wait for
 *     them
 */
record MuxShell(
    SshTarget target,
    Supplier<ControlSocket> connection,
    SessionSlots slots,
    Duration limit,
    boolean lasting)
    implements Shell {
  @Override
  public String login() {
    return target.user();
  }

  @Override
  public Optional<SessionSlots> sessions() {
    return Optional.of(slots);
  }

  @Override
  public void expectMuch() {
    // The JVM encrypts nothing on this way.
  }

  @Override
  public ShellProcess start(String line, OutputStream out, OutputStream err) {
    ControlSocket socket = connection.get();
    ProcessBuilder program = program(socket, SessionMarks.wrap(line));
    return slots
        .open(
            limit,
            release -> {
              Optional<ShellProcess> opened =
                  await(
                      new MuxProcess(SshPrograms.start(program, failures()), out, err, release),
                      socket);
              if (lasting && opened.isPresent()) {
                release.run();
              }
              return opened;
            })
        .orElseThrow(() ->
            notOpened(
                "The server refuses another session.",
                "Close your other sessions on this connection, or raise MaxSessions on the host. The SDK needs one, and two if it works without forwarding."));
  }

  /**
   * The client reads no configuration, whose {@code Match exec} would run for each command. It gets
   * the two settings by which a broker may route a session.
   */
  private ProcessBuilder program(ControlSocket socket, String line) {
    Map<String, String> variables = new TreeMap<>();
    target.all("setenv").stream()
        .map(each -> each.split("=", 2))
        .filter(pair -> pair.length == 2 && pair[0].matches("(?!PATH$)\\w+"))
        .forEach(pair -> variables.putIfAbsent(pair[0], pair[1]));
    List<String> options = new ArrayList<>();
    variables.keySet().forEach(name -> options.add("-oSendEnv=" + name));
    target
        .value("forwardagent")
        .filter(value -> !value.equals("no"))
        .ifPresent(any -> options.add("-A"));
    ProcessBuilder program = SshPrograms.detached(socket.client(options, line));
    program.environment().putAll(variables);
    return program;
  }

  private Optional<ShellProcess> await(MuxProcess process, ControlSocket socket) {
    try {
      if (process.awaitSession(limit)) {
        return Optional.of(process);
      }
    } catch (InterruptedException e) {
      throw failures().interrupted("opening a session", "nothing", e);
    }
    if (process.said().contains(ControlSocket.REFUSED)) {
      return Optional.empty();
    }
    if (!socket.isOpen()) {
      throw notOpened("The connection has ended.", ConnectionFailures.CHECK_HOST);
    }
    throw notOpened(
        process.said().isBlank()
            ? "No shell has started within %s s.".formatted(limit.toSeconds())
            : SshLog.quote(process.said()),
        socket.isShared()
            ? "Your shared connection may be dead. End it with 'ssh -O exit %s'."
                .formatted(target.name())
            : "Try 'ssh %s true'.".formatted(target.name()));
  }

  /** The host may have gone since the connection was made, so this does not show that it is on. */
  private RefusedException notOpened(String why, String next) {
    return Reach.NOT_ASKED.mark(
        failures().refused(Code.HOST_UNREACHABLE, "ssh opens no session. " + why, next));
  }

  private Failures failures() {
    return new Failures(target.address());
  }
}

package io.clusterrecovery.ssh.internal.connection;

import com.jcraft.jsch.Proxy;
import com.jcraft.jsch.Session;
import com.jcraft.jsch.SocketFactory;
import io.clusterrecovery.Code;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.internal.shared.host.FailedObservation.Reach;
import io.clusterrecovery.internal.shared.threads.DaemonThreads;
import io.clusterrecovery.ssh.internal.Failures;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The way through a command on this machine, which carries the connection over its standard input
 * and output: OpenSSH's {@code ProxyCommand}. The command ends with the connection.
 */
final class CommandRoute implements Proxy, Route {
  private static final Duration LAST_WORDS = Duration.ofSeconds(1);

  private final List<String> arguments;
  private volatile @Nullable Running running;
  private volatile boolean closed;

  /**
   * Makes the way; the command starts when a session connects.
   *
   * @param arguments the shell, and what it runs
   */
  CommandRoute(List<String> arguments) {
    this.arguments = arguments;
  }

  private record Running(
      Process process, PeerInput input, PeerOutput output, ErrorLines errors, Thread reader) {

    static Running start(List<String> arguments) throws IOException {
      Process process = new ProcessBuilder(arguments).start();
      ErrorLines errors = new ErrorLines();
      return new Running(
          process,
          new PeerInput(() -> end(process), process.getInputStream()),
          new PeerOutput(() -> end(process), process.getOutputStream()),
          errors,
          DaemonThreads.start("ssh-proxy-errors", () -> errors.readAll(process.getErrorStream())));
    }

    /**
     * Ends the command, at last by force. {@link Process#destroy} would also close its pipes at
     * once, and lose what it said last.
     */
    static void end(Process process) {
      process.toHandle().destroy();
      CompletableFuture.delayedExecutor(LAST_WORDS.toMillis(), TimeUnit.MILLISECONDS)
          .execute(process::destroyForcibly);
    }

    /** {@return how it stands, after a moment in which it may end} */
    String state() throws InterruptedException {
      boolean ended = process.waitFor(LAST_WORDS.toMillis(), TimeUnit.MILLISECONDS);
      if (!ended) {
        return "is running, but no SSH server has answered through it";
      }
      reader.join(LAST_WORDS.toMillis());
      return "ended with exit status " + process.exitValue();
    }
  }

  @Override
  public void carry(Session session) {
    session.setProxy(this);
  }

  @Override
  public void connect(@Nullable SocketFactory unused, String host, int port, int timeout)
      throws IOException {
    Running started = Running.start(arguments);
    running = started;
    if (closed) {
      Running.end(started.process());
    }
  }

  @Override
  public InputStream getInputStream() {
    return started().input();
  }

  @Override
  public OutputStream getOutputStream() {
    return started().output();
  }

  private Running started() {
    Running started = running;
    if (started == null) {
      throw new IllegalStateException("the command was not started");
    }
    return started;
  }

  /** {@return nothing: there are only pipes} */
  @Override
  public @Nullable Socket getSocket() {
    return null;
  }

  @Override
  public Optional<RefusedException> refusal(Failures failures, @Nullable Throwable cause) {
    Running started = running;
    if (started == null || started.input().greeting().isDone()) {
      return Optional.empty();
    }
    try {
      String state = started.state();
      String said = (started.input().greeting().text() + " " + started.errors().text()).strip();
      return Optional.of(
          failures.refused(
              Code.HOST_UNREACHABLE,
              "its ProxyCommand %s%s."
                  .formatted(state, said.isEmpty() ? "" : " (" + said.replaceAll("\\.$", "") + ")"),
              "Run the ProxyCommand of the OpenSSH configuration by hand, and correct what it"
                  + " reports.",
              cause));
    } catch (InterruptedException e) {
      throw failures.interrupted("connecting", "nothing", e);
    }
  }

  /** A command fails in the same way for a host that is off as for an expired token. */
  @Override
  public Reach reach() {
    Running started = running;
    return started != null && started.input().greeting().isDone()
        ? Reach.ANSWERED
        : Reach.NOT_ASKED;
  }

  @Override
  public void endIfStuck(Duration silence) {
    Running started = running;
    if (started != null) {
      started.input().endIfSilent(silence);
      started.output().endIfStuck(silence);
    }
  }

  @Override
  public void close() {
    closed = true;
    Running started = running;
    if (started != null) {
      Running.end(started.process());
    }
  }
}

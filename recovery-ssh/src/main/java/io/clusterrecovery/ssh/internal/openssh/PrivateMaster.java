package io.clusterrecovery.ssh.internal.openssh;

import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.threads.DaemonThreads;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.LoggerFactory;

/**
 * An ssh that holds a private connection. It ends with this object, or with the JVM, also a killed
 * one.
 */
final class PrivateMaster implements AutoCloseable {
  /** Gets a line when ssh has ended, and the end of its input when the JVM has. */
  private static final String WATCHDOG = "read -r _ || kill \"$1\"; rm -rf -- \"$2\"";

  private static final Duration POLL = Duration.ofMillis(10);
  private static final Duration END_LIMIT = Duration.ofSeconds(2);

  private final Process ssh;
  private final Process watchdog;
  private final SshLog log;
  private final ControlSocket socket;

  /** Starts the program that the function gives for a socket. */
  PrivateMaster(Function<Path, ProcessBuilder> program) throws IOException {
    Path folder = createFolder();
    File errors = folder.resolve("log").toFile();
    log = new SshLog(errors);
    socket = new ControlSocket(folder.resolve("socket"), Optional.of(log));
    Process started = null;
    try {
      started =
          program
              .apply(socket.path())
              .redirectInput(SshPrograms.NOTHING)
              .redirectOutput(Redirect.DISCARD)
              .redirectError(Redirect.appendTo(errors))
              .start();
      watchdog =
          SshPrograms.detached(
                  HostScripts.sh(WATCHDOG, String.valueOf(started.pid()), folder.toString())
                      .arguments())
              .redirectOutput(Redirect.DISCARD)
              .redirectError(Redirect.DISCARD)
              .start();
    } catch (IOException e) {
      Optional.ofNullable(started).ifPresent(SshPrograms::end);
      log.close();
      Files.delete(errors.toPath());
      Files.delete(folder);
      throw e;
    }
    ssh = started;
    DaemonThreads.start("ssh-master", this::reportEnd);
  }

  /** The path of a socket has at most 104 bytes, of which ssh takes 17 for a temporary name. */
  private static Path createFolder() throws IOException {
    String usual = System.getProperty("java.io.tmpdir");
    return Files.createTempDirectory(
        Path.of(usual.matches("/[\\w/.-]{1,40}") ? usual : "/tmp"), "recover-ssh-");
  }

  private void reportEnd() {
    ssh.onExit().join();
    try (OutputStream input = watchdog.getOutputStream()) {
      input.write('\n');
    } catch (IOException e) {
      LoggerFactory.getLogger(PrivateMaster.class).debug("the watchdog of ssh has ended early", e);
    }
  }

  /**
   * {@return whether the login has succeeded within the limit}
   *
   * @param screen takes the words of ssh meanwhile
   */
  boolean awaitLogin(Duration limit, Consumer<String> screen)
      throws IOException, InterruptedException {
    long end = System.nanoTime() + limit.toNanos();
    long shown = 0;
    while (!socket.isOpen()) {
      if (ssh.waitFor(POLL.toMillis(), TimeUnit.MILLISECONDS) || System.nanoTime() - end > 0) {
        return false;
      }
      long written = log.end();
      if (written > shown) {
        screen.accept(log.read(shown, written));
        shown = written;
      }
    }
    return true;
  }

  ControlSocket socket() {
    return socket;
  }

  boolean isRunning() {
    return ssh.isAlive();
  }

  String said() throws IOException {
    return log.read(0, log.end());
  }

  /** ssh gets time to give the terminal its echo back. */
  @Override
  public void close() {
    SshPrograms.end(ssh);
    watchdog.onExit().completeOnTimeout(watchdog, END_LIMIT.toSeconds(), TimeUnit.SECONDS).join();
    ssh.destroyForcibly();
    log.close();
  }
}

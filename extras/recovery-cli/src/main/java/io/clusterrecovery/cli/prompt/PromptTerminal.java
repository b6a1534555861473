package io.clusterrecovery.cli.prompt;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.Code;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.host.FailedObservation.Reach;
import io.clusterrecovery.internal.shared.threads.DaemonThreads;
import io.clusterrecovery.internal.shared.threads.Questions;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import jdk.jshell.spi.ExecutionEnv;
import org.jspecify.annotations.Nullable;

/**
 * Takes the terminal from JShell for a question. While a line runs, JShell reads each key, to
 * notice Ctrl-C, and keeps the keys for the next line. A password would get into the history that
 * way. JShell has no API for this; the names are those of its ConsoleIOContext and
 * StopDetectingInputStream.
 */
record PromptTerminal(ExecutionEnv environment) implements Questions.Owner {
  /** ECMA-48's device status report, and a terminal's answer. */
  private static final String STATUS_REQUEST = "\u001b[5n";

  private static final String STATUS_ANSWER = "\u001b[0n";
  private static final Duration STATUS_LIMIT = Duration.ofSeconds(2);
  private static final Duration ENTER_LIMIT = Duration.ofMinutes(2);
  private static final Duration STTY_LIMIT = Duration.ofSeconds(10);

  @Override
  public Runnable lend() throws InterruptedException {
    Optional<Object> console = JShellInternals.findConsole(environment);
    if (console.isPresent()) {
      return takeFrom(console.get());
    }
    // JShell reads no keys while it runs a file, but /open leaves the terminal in raw mode.
    String mode = stty("-g");
    stty("icanon", "icrnl", "echo");
    return () -> stty(mode);
  }

  private static Runnable takeFrom(Object console) throws InterruptedException {
    InputStream keys = (InputStream) JShellInternals.read(console, "input");
    if (!JShellInternals.read(keys, "state").toString().equals("BUFFER")) {
      throw unavailable("the line that needed the login has ended", null);
    }
    String mode = stty("-g");
    Runnable giveBack =
        () -> {
          stty(mode);
          JShellInternals.call(console, "beforeUserCode");
        };
    boolean lent = false;
    try {
      JShellInternals.call(console, "afterUserCode");
      endPendingRead(keys);
      stty("icanon", "icrnl", "echo");
      lent = true;
      return giveBack;
    } finally {
      if (!lent) {
        giveBack.run();
      }
    }
  }

  /**
   * JShell's reader stops only after its next key, so the terminal is made to send some. Lines that
   * were typed ahead are dropped, as ssh does.
   */
  @SuppressWarnings("SystemOut") // a prompt is read where it is printed
  private static void endPendingRead(InputStream keys) throws InterruptedException {
    AtomicBoolean byHand = new AtomicBoolean();
    CountDownLatch read = new CountDownLatch(1);
    DaemonThreads.start(
        "prompt-keys",
        () -> {
          skipKeys(keys, byHand);
          read.countDown();
        });
    System.out.print(STATUS_REQUEST);
    System.out.flush();
    if (!read.await(STATUS_LIMIT.toSeconds(), TimeUnit.SECONDS)) {
      byHand.set(true);
      System.out.println("A question follows. Press Enter.");
      if (!read.await(ENTER_LIMIT.toSeconds(), TimeUnit.SECONDS)) {
        throw unavailable("nobody has pressed Enter", null);
      }
    }
  }

  private static void skipKeys(InputStream keys, AtomicBoolean byHand) {
    StringBuilder seen = new StringBuilder();
    try {
      for (int key = keys.read(); key >= 0; key = keys.read()) {
        if (seen.append((char) key).indexOf(STATUS_ANSWER) >= 0
            || (byHand.get() && (key == '\r' || key == '\n'))) {
          return;
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String stty(String... settings) {
    try {
      Process stty =
          new ProcessBuilder(Stream.concat(Stream.of("stty"), Stream.of(settings)).toList())
              .redirectInput(Redirect.INHERIT)
              .start();
      if (stty.onExit().orTimeout(STTY_LIMIT.toSeconds(), TimeUnit.SECONDS).join().exitValue()
          != 0) {
        throw unavailable("stty has failed", null);
      }
      return new String(stty.getInputStream().readAllBytes(), UTF_8).strip();
    } catch (IOException | CompletionException e) {
      throw unavailable("stty has failed", e);
    }
  }

  private static RefusedException unavailable(String why, @Nullable Throwable cause) {
    return Reach.NOT_ASKED.mark(
        Refusals.refused(
            Code.HOST_ACCESS_DENIED,
            "The prompt cannot ask a question: " + why + ".",
            "Try again. Or open a shared SSH connection in another terminal, and give sudo's password in RECOVER_SUDO_PASSWORD.",
            cause));
  }
}

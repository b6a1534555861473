package io.clusterrecovery.ssh.internal.shell;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.Command;
import io.clusterrecovery.ssh.internal.QuietClose;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * A root shell that stays open, and runs one command after the other. A command costs one round
 * trip, and no sudo.
 */
final class ReadShell {
  /**
   * A shell runs a compound command only when it has read all of it. The pipes wait for each
   * process that still has the command's output open, as sshd does, so that nothing gets into the
   * next command's output. Each command begins in the login's directory, if root may enter that.
   */
  private static final String ROUND =
      """
      { s=$({ { { ( cd -- "$2" 2>/dev/null
      %s
      ) 2>&4 3>&- 4>&- 5>&-; echo $? >&5; } 2>/dev/null | cat >&3; } 4>&1 | cat >&2; } 5>&1) || exit
      [ -n "$s" ] || exit; %2$s; %2$s >&2; } 3>&1
      """;

  private final String name = "cluster-recovery-" + UUID.randomUUID();
  private final Exec shell;
  private volatile @Nullable Round round;
  private volatile boolean ended;

  ReadShell(Starter starter, String what) {
    Task task = new Task(what, Command.of("sh", "-s", "cluster-recovery-reads").asRoot(), true);
    shell = starter.startResident(task, new Output(each -> each.out), new Output(each -> each.err));
  }

  /**
   * Starts a command whose text has all of its input.
   *
   * @param onRelease is told whether the shell can run another one
   */
  Exec start(Task task, String text, OutputStream out, Tail err, Consumer<Boolean> onRelease) {
    return new Exec(
        task,
        out,
        err,
        shell,
        (toOut, toErr) -> {
          Round started = new Round(toOut, toErr, onRelease);
          round = started;
          try {
            shell.stdin().write(ROUND.formatted(text, EndMark.command(name)).getBytes(UTF_8));
            shell.stdin().flush();
          } catch (IOException e) {
            LoggerFactory.getLogger(ReadShell.class).debug("a shell for reads has ended", e);
          }
          if (ended) {
            started.finish();
          }
          return started;
        });
  }

  void close() {
    shell.abandon();
  }

  private record Part(OutputStream to, EndMark end) {}

  /** One stream of the shell, which belongs to the current command. */
  private final class Output extends Tail {
    private final Function<Round, Part> part;

    Output(Function<Round, Part> part) {
      this.part = part;
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int count) {
      Round current = round;
      if (current != null) {
        current.take(part.apply(current), new String(bytes, offset, count, ISO_8859_1));
      }
    }

    @Override
    public void close() {
      ended = true;
      Optional.ofNullable(round).ifPresent(Round::finish);
    }
  }

  private final class Round implements ShellProcess {
    private final Part out;
    private final Part err;
    private final Consumer<Boolean> onRelease;
    private final CountDownLatch done = new CountDownLatch(1);
    private final AtomicBoolean released = new AtomicBoolean();

    Round(OutputStream out, OutputStream err, Consumer<Boolean> onRelease) {
      this.out = new Part(out, new EndMark(name));
      this.err = new Part(err, new EndMark(name));
      this.onRelease = onRelease;
    }

    synchronized void take(Part part, String text) {
      try {
        part.to().write(part.end().filter(text).getBytes(ISO_8859_1));
      } catch (IOException e) {
        throw new UncheckedIOException("the output is kept in memory", e);
      }
      if (status() >= 0) {
        finish();
      }
    }

    synchronized void finish() {
      if (done.getCount() > 0) {
        QuietClose.close(out.to());
        QuietClose.close(err.to());
        done.countDown();
      }
    }

    /** If the shell has ended instead, its own status tells why. */
    @Override
    public boolean await(Duration limit) throws InterruptedException {
      return done.await(limit.toNanos(), TimeUnit.NANOSECONDS)
          && (status() >= 0 || shell.await(limit));
    }

    @Override
    public synchronized int status() {
      return Math.min(out.end().status(), err.end().status());
    }

    @Override
    public @Nullable String signal() {
      return Signals.ofStatus(status()).orElse(null);
    }

    @Override
    public OutputStream stdin() {
      return OutputStream.nullOutputStream();
    }

    @Override
    public void abandon() {
      if (!released.getAndSet(true)) {
        onRelease.accept(status() >= 0);
      }
    }
  }
}

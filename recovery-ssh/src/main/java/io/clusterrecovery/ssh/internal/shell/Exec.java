package io.clusterrecovery.ssh.internal.shell;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.internal.shared.threads.DaemonThreads;
import io.clusterrecovery.ssh.internal.Bytes;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One command as it runs on a host. */
public final class Exec {
  private static final Logger LOG = LoggerFactory.getLogger(Exec.class);

  private final Semaphore news = new Semaphore(0);
  private final CommandPreamble out;
  private final CommandPreamble err;
  private final Task task;
  private final Tail errTail;
  private final ShellProcess process;
  private final @Nullable Exec carrier;
  private final long opened;

  /**
   * Starts a shell; what it becomes is said by its standard input.
   *
   * @param out takes what the command prints; must not block for long
   */
  Exec(Shell shell, Task task, String line, OutputStream out, Tail err) {
    this(task, out, err, null, (toOut, toErr) -> shell.start(line, toOut, toErr));
  }

  /** Starts a command inside another one, the carrier. */
  Exec(
      Task task,
      OutputStream out,
      Tail err,
      @Nullable Exec carrier,
      BiFunction<OutputStream, OutputStream, ShellProcess> start) {
    this.carrier = carrier;
    this.task = task;
    this.errTail = err;
    this.out = new CommandPreamble(out, news::release);
    this.err = new CommandPreamble(err, news::release);
    this.process = start.apply(this.out, this.err);
    this.opened = System.nanoTime();
  }

  /** {@return the command that login shell and sudo have started: this one, or its carrier} */
  Exec outermost() {
    return carrier == null ? this : carrier;
  }

  /** {@return how long login shell and sudo took} Only for a command that has begun. */
  Duration delay() {
    return Duration.ofNanos(out.begunAt() - opened);
  }

  /** {@return whether the command has begun within the limit} */
  boolean awaitBegin(Duration limit) throws InterruptedException {
    long end = System.nanoTime() + limit.toNanos();
    while (!begun() && !ending() && end - System.nanoTime() > 0) {
      awaitNews(Duration.ofNanos(end - System.nanoTime()));
    }
    return begun();
  }

  Task task() {
    return task;
  }

  /** {@return whether it ended within the limit, or the way to it did} */
  public boolean await(Duration limit) throws InterruptedException {
    return process.await(limit);
  }

  /** {@return whether it prints nothing more, so that its end is near} */
  boolean ending() {
    return err.closed();
  }

  /** Waits a while for a change of what the methods after this one tell, or of the one before. */
  void awaitNews(Duration most) throws InterruptedException {
    if (news.tryAcquire(most.toNanos(), TimeUnit.NANOSECONDS)) {
      news.drainPermits();
    }
  }

  /** {@return its exit status, 128 + n after signal n, or -1 if the way to it broke before} */
  public int status() {
    return process.status();
  }

  @Nullable String signal() {
    return process.signal();
  }

  /** {@return what the command printed to standard error, at least the end of it} */
  public Bytes err() {
    return errTail.bytes();
  }

  /** {@return whether the command itself was begun, as whom it was to be} */
  boolean begun() {
    return out.begun();
  }

  /** {@return what was printed before the command, on standard error or else on the other} */
  String said() {
    String printed = err.before().replace(CommandLine.PROMPT, "");
    byte[] bytes = (printed.isBlank() ? out.before() : printed).getBytes(ISO_8859_1);
    return new String(bytes, UTF_8).strip();
  }

  /** {@return the standard output before the command} */
  String preamble() {
    return out.before();
  }

  /** {@return how often sudo has asked for a password} */
  int questions() {
    return err.before().split(CommandLine.PROMPT, -1).length - 1;
  }

  public OutputStream stdin() {
    return process.stdin();
  }

  /** Writes its standard input and ends it, in a thread of its own. */
  void feed(byte[] bytes) {
    DaemonThreads.start(
        "command-input",
        () -> {
          try (OutputStream to = stdin()) {
            to.write(bytes);
          } catch (IOException e) {
            LOG.debug("a command did not read its standard input to the end", e);
          }
        });
  }

  /** Lets go of it; it may go on by itself. */
  public void abandon() {
    process.abandon();
  }
}

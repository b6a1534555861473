package io.clusterrecovery.ssh.internal.openssh;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.internal.shared.threads.DaemonThreads;
import io.clusterrecovery.ssh.internal.shell.LocalProcess;
import io.clusterrecovery.ssh.internal.shell.ShellProcess;
import io.clusterrecovery.ssh.internal.shell.Signals;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** A login shell in a session of a multiplexed connection, behind one ssh. */
final class MuxProcess implements ShellProcess {
  private static final int SSH_FAILED = 255;

  private final Process ssh;
  private final SessionMarks marks;
  private final LocalProcess local;
  private final Runnable release;
  private final OutputStream out;
  private final OutputStream err;
  private final CountDownLatch ended = new CountDownLatch(1);

  MuxProcess(Process ssh, OutputStream out, OutputStream err, Runnable release) {
    this.ssh = ssh;
    this.out = out;
    this.err = err;
    this.release = release;
    this.marks = new SessionMarks(err);
    this.local =
        new LocalProcess(
            ssh,
            new FilterOutputStream(out) {
              @Override
              public void write(byte[] bytes, int offset, int count) throws IOException {
                this.out.write(bytes, offset, count);
              }

              @Override
              public void close() {
                // Another attempt may need the stream.
              }
            },
            marks);
  }

  /**
   * {@return whether the host has started a login shell within the limit} If not, ssh is ended. No
   * command has run then, because its text follows on standard input.
   */
  boolean awaitSession(Duration limit) throws InterruptedException {
    boolean started = false;
    try {
      started = marks.await(limit) && (marks.hasOpened() || (local.await(limit) && status() >= 0));
      return started;
    } finally {
      if (started) {
        DaemonThreads.start("command-end", this::finish);
      } else {
        kill();
      }
    }
  }

  /** {@return why no session was opened} */
  String said() {
    return new String(marks.rest(), UTF_8);
  }

  private void finish() {
    try (err;
        out) {
      local.awaitEnd();
      err.write(marks.rest());
    } catch (IOException | InterruptedException e) {
      LoggerFactory.getLogger(MuxProcess.class).debug("nobody reads the output of a command", e);
    } finally {
      ended.countDown();
    }
  }

  @Override
  public boolean await(Duration limit) throws InterruptedException {
    return ended.await(limit.toNanos(), TimeUnit.NANOSECONDS);
  }

  /**
   * ssh and the last mark must agree. A login shell that cannot start sh prints no mark, and has a
   * status of its own.
   */
  @Override
  public int status() {
    if (ssh.isAlive()) {
      return -1;
    }
    int status = ssh.exitValue();
    return (marks.hasOpened() ? marks.endedWith(status) : status != SSH_FAILED) ? status : -1;
  }

  @Override
  public @Nullable String signal() {
    return Signals.ofStatus(status()).orElse(null);
  }

  @Override
  public OutputStream stdin() {
    return local.stdin();
  }

  @Override
  public void abandon() {
    kill();
    release.run();
  }

  private void kill() {
    ssh.toHandle().destroyForcibly();
    local.abandon();
  }
}

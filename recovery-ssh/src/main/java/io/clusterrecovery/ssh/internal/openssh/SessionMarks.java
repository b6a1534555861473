package io.clusterrecovery.ssh.internal.openssh;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.clusterrecovery.ssh.internal.shell.EndMark;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Takes the marks of {@link #wrap} out of a session's standard error. ssh exits with 255 for a
 * refused session, a lost connection, a signal, and a command that does so; the marks tell these
 * apart.
 */
final class SessionMarks extends OutputStream {
  private static final String OPENED = "%cluster-recovery-opened;";
  private static final String ENDED = "cluster-recovery-ended";
  private static final int MOST_BEFORE = 64 << 10;

  private final OutputStream to;
  private final CountDownLatch settled = new CountDownLatch(1);
  private String held = "";
  private boolean opened;
  private final EndMark end = new EndMark(ENDED);

  SessionMarks(OutputStream to) {
    this.to = to;
  }

  /**
   * {@return the line, under a shell that turns a signal into an exit status} That shell's own
   * message about the signal is dropped, and it keeps no directory busy.
   */
  static String wrap(String line) {
    return "exec sh -c 'exec 3>&2 2>/dev/null; printf %%s \"%s\" >&3; d=$PWD; cd /; (cd \"$d\" && \"$@\" 2>&3 3>&-); s=$?; %s >&3; exit $s' sh %s"
        .formatted(OPENED, EndMark.command(ENDED), line);
  }

  /** {@return whether the session has opened, or ssh has ended, within the limit} */
  boolean await(Duration limit) throws InterruptedException {
    return settled.await(limit.toNanos(), TimeUnit.NANOSECONDS);
  }

  synchronized boolean hasOpened() {
    return opened;
  }

  synchronized boolean endedWith(int expected) {
    return end.status() == expected;
  }

  /** {@return the output of a session that has not opened} */
  synchronized byte[] rest() {
    return held.getBytes(ISO_8859_1);
  }

  @Override
  public void write(int b) throws IOException {
    write(new byte[] {(byte) b}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int count) throws IOException {
    byte[] plain = filter(new String(bytes, offset, count, ISO_8859_1)).getBytes(ISO_8859_1);
    if (plain.length > 0) {
      to.write(plain);
    }
  }

  private synchronized String filter(String more) {
    held += more;
    if (!opened) {
      opened = held.contains(OPENED);
      if (!opened) {
        held = held.substring(Math.max(0, held.length() - MOST_BEFORE));
        return "";
      }
      held = held.replaceFirst(OPENED, "");
      settled.countDown();
    }
    String plain = end.filter(held);
    held = "";
    return plain;
  }

  /** Leaves the other stream open: a session that has not opened is tried again. */
  @Override
  public void close() {
    settled.countDown();
  }
}

package io.clusterrecovery.ssh.internal.tunnel;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.OutputStream;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Splits the output of {@code relay.sh} into frames. A random mark divides them, because the script
 * does not know a frame's length before it has printed the frame.
 */
final class RelayFrames extends OutputStream {
  private static final int LONGEST = 1 << 20;
  private static final Pattern HEAD = Pattern.compile("(\\d{1,9}) ([a-z]+)\n");

  /** The script's message about one connection; {@code bytes} has one character for each byte. */
  record Frame(int id, String kind, String bytes) {
    @Override
    public String toString() {
      return id + " " + kind;
    }
  }

  private final String mark;
  private final Consumer<Frame> frames;
  private final Runnable onEnd;
  private final StringBuilder pending = new StringBuilder();
  private boolean ended;

  /** Runs {@code onEnd} when the output ends, or has something that is no frame. */
  RelayFrames(String mark, Consumer<Frame> frames, Runnable onEnd) {
    this.mark = mark;
    this.frames = frames;
    this.onEnd = onEnd;
  }

  @Override
  public void write(int b) {
    write(new byte[] {(byte) b}, 0, 1);
  }

  @Override
  public synchronized void write(byte[] bytes, int offset, int count) {
    if (ended) {
      return;
    }
    int searched = pending.length() - mark.length();
    pending.append(new String(bytes, offset, count, ISO_8859_1));
    for (int end = pending.indexOf(mark, searched); end >= 0; end = pending.indexOf(mark)) {
      Matcher head = HEAD.matcher(pending).region(0, end);
      if (head.lookingAt()) {
        int id = Integer.parseInt(head.group(1));
        frames.accept(new Frame(id, head.group(2), pending.substring(head.end(), end)));
      } else if (end > 0) {
        close();
        return;
      }
      pending.delete(0, end + mark.length());
    }
    if (pending.length() > LONGEST) {
      close();
    }
  }

  @Override
  public synchronized void close() {
    ended = true;
    onEnd.run();
  }
}

package io.clusterrecovery;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A command that keeps running on a host without a connection. Its output and exit status are
 * stored in files on the host.
 *
 * <p>Thread-safe. Every call contacts the host, and connects again if the connection was lost.
 */
public interface DetachedCommand {

  /** {@return the name under which it was started} */
  String name();

  /** {@return the result of the command, or empty while the command runs} */
  Optional<CommandResult> result();

  /**
   * Reads the command's output, line by line, until the command ends.
   *
   * @param fromByte the first byte of the output to read: 0, or the position that an earlier call
   *     had reached
   * @param limit how long to read; the command keeps running after the limit
   * @param lines receives each line, and the position of the byte after the line
   * @throws TimedOutException at the limit; the command keeps running
   */
  CommandResult follow(long fromByte, Duration limit, Consumer<OutputLine> lines);

  /** Stops the command and all processes that it started; returns when none of them is left. */
  void stop();

  /** Removes the command's files from the host. The command must have ended. */
  void remove();

  /**
   * A line that the command printed, on either stream.
   *
   * @param text the line without its end
   * @param nextByte where the next line begins
   */
  record OutputLine(String text, long nextByte) {
    @Override
    public String toString() {
      return Printable.record(this);
    }
  }
}

package io.clusterrecovery;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;

import io.clusterrecovery.internal.text.GoFailure;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The exit status and the output of a command.
 *
 * @param exitStatus its exit status; 128 + n if signal n ended it
 * @param signal the name of the signal that ended it, such as {@code TERM}, or null if none did;
 *     where only a shell tells of it, a program that exits with 128 + n looks the same
 * @param out its standard output, as UTF-8, bounded: if there was more, its end
 * @param err its standard error, likewise
 * @param dropped how many bytes of the two were not kept
 * @param took how long it took
 */
public record CommandResult(
    int exitStatus, @Nullable String signal, String out, String err, long dropped, Duration took) {

  /** A command that no signal ended, and whose output was kept whole. */
  public CommandResult(int exitStatus, String out, String err, Duration took) {
    this(exitStatus, null, out, err, 0, took);
  }

  /**
   * {@return whether the exit status is 0; this alone does not prove that the command had its
   * effect}
   */
  public boolean succeeded() {
    return exitStatus == 0;
  }

  /**
   * {@return all of the standard output} Use this to parse output: {@link #out()} may lack the
   * beginning.
   *
   * @throws RefusedException with {@link Code#FILE_TOO_LARGE} if a part of the output was not kept
   */
  public String wholeOut() {
    if (dropped > 0) {
      throw refused(
          Code.FILE_TOO_LARGE,
          "A command on a host printed %s bytes more than the SDK keeps, so its output is incomplete."
              .formatted(dropped),
          "Find out why the command prints so much. For large content, write a file and download it.");
    }
    return out;
  }

  /** {@return {@link #out()} without white space at its ends} */
  public String text() {
    return out.strip();
  }

  /**
   * {@return exit status and what was printed last, in one line, for messages} Of a Go program's
   * stack trace, it has the error.
   */
  public String summary() {
    String printed = err.isBlank() ? out : err;
    String shown = GoFailure.find(printed).orElse(printed).strip().replaceAll("\\s*\\R\\s*", " | ");
    String tail = shown.length() <= 300 ? shown : "…" + shown.substring(shown.length() - 300);
    String end = "exit status " + exitStatus + (signal == null ? "" : " (signal " + signal + ")");
    return end + (tail.isEmpty() ? "" : ": " + Printable.line(tail));
  }

  @Override
  public String toString() {
    return Printable.record(this);
  }
}

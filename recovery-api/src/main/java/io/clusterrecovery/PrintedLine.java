package io.clusterrecovery;

/**
 * A line that a command has just printed.
 *
 * @param stream the stream of the line
 * @param text the line without its end; a line longer than 64 KiB comes in parts
 * @param missed how many lines before this one were skipped, because the receiver was more than 4
 *     MiB behind
 */
public record PrintedLine(Stream stream, String text, long missed) {

  /** The stream of a line. */
  public enum Stream {
    /** Standard output. */
    OUT,
    /** Standard error. */
    ERR
  }

  @Override
  public String toString() {
    return Printable.record(this);
  }
}

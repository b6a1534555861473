package io.clusterrecovery.fuzz;

import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.logging.Level;
import java.util.logging.Logger;

/** One input for a parser: it is read or refused, and takes little memory. */
final class Trial {
  /** Buffers for files take some, whatever the input is. */
  private static final long MOST_BYTES = 64L << 20;

  private static final long MOST_FOR_EACH_BYTE = 2000;
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  /** Kept, since loggers that nobody holds forget their level. */
  private static final Logger ALL_LOGGERS = Logger.getLogger("");

  static {
    ALL_LOGGERS.setLevel(Level.OFF);
  }

  private Trial() {}

  /**
   * Gives the input to the parser.
   *
   * @throws AssertionError if the parser fails in a way that its callers do not handle, or takes
   *     more memory than the input explains
   */
  static void of(Parser parser, byte[] input) {
    long most = MOST_BYTES + MOST_FOR_EACH_BYTE * input.length;
    // What comes on a new way for the first time loads classes, which is no fault of the input.
    long taken = taken(parser, input) > most ? taken(parser, input) : 0;
    if (taken > most) {
      throw new AssertionError(
          "%s takes %d bytes of memory for %d bytes of input"
              .formatted(parser, taken, input.length));
    }
  }

  private static long taken(Parser parser, byte[] input) {
    long before = THREADS.getCurrentThreadAllocatedBytes();
    try {
      parser.read(input);
    } catch (IOException | RuntimeException e) {
      if (!parser.refusesBy(e)) {
        throw new AssertionError("%s does not refuse this input, but fails".formatted(parser), e);
      }
    }
    return THREADS.getCurrentThreadAllocatedBytes() - before;
  }
}

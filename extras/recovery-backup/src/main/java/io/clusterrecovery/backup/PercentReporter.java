package io.clusterrecovery.backup;

import io.clusterrecovery.RunContext;
import io.clusterrecovery.TransferProgress;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.LongConsumer;

/**
 * Tells a run of each percent of a transfer, and ends the transfer at an interrupt. Not
 * thread-safe.
 */
final class PercentReporter implements LongConsumer {
  private final RunContext run;
  private final String what;
  private final String to;
  private final long total;
  private long percent = -1;

  PercentReporter(RunContext run, String what, String to, long total) {
    this.run = run;
    this.what = what;
    this.to = to;
    this.total = total;
  }

  @Override
  public void accept(long bytes) {
    long now = Math.min(100, 100 * bytes / Math.max(1, total));
    if (now > percent) {
      percent = now;
      run.stopIfInterrupted();
      run.transferred(new TransferProgress(what, to, bytes, total));
    }
  }

  /** {@return a stream that tells this meter how much was read} */
  InputStream reading(InputStream from) {
    return new FilterInputStream(from) {
      private long read;

      @Override
      public int read(byte[] into, int offset, int length) throws IOException {
        int count = in.read(into, offset, length);
        read += Math.max(count, 0);
        accept(read);
        return count;
      }
    };
  }
}

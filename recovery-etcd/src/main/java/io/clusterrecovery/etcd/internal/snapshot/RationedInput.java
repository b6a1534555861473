package io.clusterrecovery.etcd.internal.snapshot;

import java.io.IOException;
import java.io.InputStream;

/**
 * The input of a decoder. Decoders keep headers and names of any length in memory, so each call of
 * a decoder may take only a ration of its input. Closing leaves the input open.
 */
final class RationedInput extends InputStream {
  private final InputStream in;
  private final int mebibytes;
  private long left;

  RationedInput(InputStream in, int mebibytes) {
    this.in = in;
    this.mebibytes = mebibytes;
    renew();
  }

  /** Gives the decoder a new ration. */
  void renew() {
    left = (long) mebibytes << 20;
  }

  /** Lets the decoder skip any amount, until the next ration. */
  void lift() {
    left = Long.MAX_VALUE;
  }

  /** {@return the output of a decoder of this input, with a new ration for each read} */
  InputStream through(InputStream decoder) {
    return new InputStream() {
      @Override
      public int read() throws IOException {
        renew();
        return decoder.read();
      }

      @Override
      public int read(byte[] bytes, int offset, int length) throws IOException {
        renew();
        return decoder.read(bytes, offset, Math.min(length, 64 << 10));
      }

      @Override
      public void close() throws IOException {
        decoder.close();
      }
    };
  }

  @Override
  public int read() throws IOException {
    take(1);
    return in.read();
  }

  @Override
  public int read(byte[] bytes, int offset, int length) throws IOException {
    int count = in.read(bytes, offset, length);
    take(Math.max(0, count));
    return count;
  }

  private void take(int count) throws OverLimitException {
    left -= count;
    if (left < 0) {
      throw new OverLimitException(
          "has more than %s MiB of headers or padding in one place".formatted(mebibytes));
    }
  }
}

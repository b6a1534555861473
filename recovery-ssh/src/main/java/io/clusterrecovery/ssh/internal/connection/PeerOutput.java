package io.clusterrecovery.ssh.internal.connection;

import io.clusterrecovery.ssh.internal.QuietClose;
import java.io.Closeable;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The bytes to a peer; knows for how long a write has waited for the peer to take it.
 *
 * <p>The library holds the channel's lock while it writes, and its reader takes that lock when the
 * peer widens the channel's window. Then nobody reads, so no read can time out: without this class
 * a peer that is gone would be noticed when the kernel gives up, after a quarter of an hour.
 */
final class PeerOutput extends FilterOutputStream {
  private final Closeable connection;
  private volatile @Nullable Long begun;

  PeerOutput(Closeable connection, OutputStream out) {
    super(out);
    this.connection = connection;
  }

  @Override
  public void write(int b) throws IOException {
    write(new byte[] {(byte) b}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int count) throws IOException {
    begun = System.nanoTime();
    try {
      out.write(bytes, offset, count);
    } finally {
      begun = null;
    }
  }

  /** Closes the connection if one write has waited for so long: the peer is taken for gone. */
  void endIfStuck(Duration silence) {
    Long since = begun;
    if (since != null && System.nanoTime() - since > silence.toNanos()) {
      QuietClose.close(connection);
    }
  }
}

package io.clusterrecovery.ssh.internal.connection;

import io.clusterrecovery.ssh.internal.QuietClose;
import java.io.Closeable;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The bytes from a peer; one that is silent for the socket's time to read is taken for gone.
 *
 * <p>The library's own way is to ask when a read has timed out. That asking waits behind a write
 * that is stuck, so a peer that is gone is not noticed while something is sent to it; and a pause
 * in the middle of a packet makes it lose what it had read of it.
 */
final class PeerInput extends FilterInputStream {
  private final Closeable connection;
  private final Greeting greeting = new Greeting();
  private volatile @Nullable Long begun;

  PeerInput(Closeable connection, InputStream in) {
    super(in);
    this.connection = connection;
  }

  /** {@return what the peer has said first} */
  Greeting greeting() {
    return greeting;
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] bytes, int offset, int count) throws IOException {
    begun = System.nanoTime();
    try {
      int read = super.read(bytes, offset, count);
      greeting.heard(bytes, offset, read);
      return read;
    } catch (SocketTimeoutException e) {
      throw gone(e);
    } catch (IOException e) {
      greeting.heard(bytes, offset, -1);
      throw e;
    } finally {
      begun = null;
    }
  }

  /** Closes the connection if one read has waited for so long: not every kind has a time-out. */
  void endIfSilent(Duration silence) {
    Long since = begun;
    if (since != null && System.nanoTime() - since > silence.toNanos()) {
      QuietClose.close(connection);
    }
  }

  /** Lets a stuck write fail as well: it holds the lock that ending the session takes. */
  private IOException gone(SocketTimeoutException cause) {
    QuietClose.close(connection);
    return new IOException("the host has stopped answering", cause);
  }
}

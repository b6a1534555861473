package io.clusterrecovery.etcd.internal.client;

import io.etcd.jetcd.api.SnapshotResponse;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot as it arrives from etcd. gRPC's thread waits while the queue is full, so etcd sends no
 * faster than the reader reads. A read that fails throws an {@link EtcdCallException}.
 *
 * <p>Each message tells how many bytes of the database follow it; the SHA-256 comes last (etcd's
 * {@code server/etcdserver/api/v3rpc/maintenance.go}).
 */
final class SnapshotDownload extends InputStream implements StreamObserver<SnapshotResponse> {
  private static final int CHECKSUM = 32;

  /** etcd sends 32 KiB in a message. */
  private static final int QUEUED = 128;

  private static final String CALL = "snapshot";

  /** What a failure calls the download once data has come. */
  static final String BEGUN = "transfer of the snapshot";

  private final URI endpoint;
  private final Duration stalled;
  private final BlockingQueue<Part> parts = new ArrayBlockingQueue<>(QUEUED);
  private volatile boolean closed;
  private Part current = new Part(InputStream.nullInputStream(), 0, false, null);
  private long received;

  /** One message, or the end. */
  private record Part(InputStream bytes, long rest, boolean last, @Nullable Throwable failure) {}

  SnapshotDownload(URI endpoint, Duration stalled) {
    this.endpoint = endpoint;
    this.stalled = stalled;
  }

  /** {@return this download with its length} Waits for the first message. */
  EtcdClient.SentSnapshot begun() {
    current = next();
    return new EtcdClient.SentSnapshot(this, current.rest() + CHECKSUM);
  }

  @Override
  public void onNext(SnapshotResponse message) {
    long rest = message.getBlob().size() + message.getRemainingBytes();
    put(new Part(message.getBlob().newInput(), rest, false, null));
  }

  @Override
  public void onError(Throwable failure) {
    put(new Part(InputStream.nullInputStream(), 0, true, failure));
  }

  @Override
  public void onCompleted() {
    put(new Part(InputStream.nullInputStream(), 0, true, null));
  }

  private void put(Part part) {
    try {
      if (!closed) {
        parts.put(part);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // The client is being closed.
    }
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] into, int offset, int length) throws IOException {
    int count = current.bytes().read(into, offset, length);
    while (count < 0 && !current.last()) {
      current = next();
      count = current.bytes().read(into, offset, length);
    }
    received += Math.max(count, 0);
    return count;
  }

  private Part next() {
    try {
      Part part = parts.poll(stalled.toMillis(), TimeUnit.MILLISECONDS);
      if (part == null) {
        throw EtcdCallException.noAnswer(
            endpoint,
            CALL,
            "no data came for %s ms, after %s bytes".formatted(stalled.toMillis(), received));
      }
      if (part.failure() != null) {
        throw EtcdAnswers.failure(
            endpoint, received > 0 ? BEGUN : CALL, new ExecutionException(part.failure()));
      }
      return part;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw EtcdCallException.noAnswer(endpoint, CALL, "interrupted");
    }
  }

  /** Lets gRPC's thread go on. The call ends when its client is closed. */
  @Override
  public void close() {
    closed = true;
    parts.clear();
  }
}

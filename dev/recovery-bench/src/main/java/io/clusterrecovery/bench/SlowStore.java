package io.clusterrecovery.bench;

import io.clusterrecovery.Clock;
import io.clusterrecovery.backup.BackupStore;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;

/**
 * A store that takes the beginning of each file slowly.
 *
 * @param slowTime for how long a file's bytes are held to that rate
 */
record SlowStore(BackupStore store, long bytesASecond, Duration slowTime, Clock clock)
    implements BackupStore {

  @Override
  public List<Entry> list() {
    return store.list();
  }

  @Override
  public InputStream read(String name) {
    return store.read(name);
  }

  @Override
  public void delete(Entry file) {
    store.delete(file);
  }

  @Override
  public Draft create(String name) {
    Draft draft = store.create(name);
    OutputStream slow = new SlowStream(draft.stream());
    return new Draft() {
      @Override
      public OutputStream stream() {
        return slow;
      }

      @Override
      public void publish() {
        draft.publish();
      }

      @Override
      public void close() {
        draft.close();
      }
    };
  }

  private final class SlowStream extends FilterOutputStream {
    private long slowBytesLeft = bytesASecond * slowTime.toSeconds();

    SlowStream(OutputStream out) {
      super(out);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      long slow = Math.min(length, slowBytesLeft);
      slowBytesLeft -= slow;
      try {
        if (slow > 0) {
          clock.pause(Duration.ofSeconds(slow).dividedBy(bytesASecond));
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException();
      }
      out.write(bytes, offset, length);
    }
  }
}

package io.clusterrecovery.bench;

import io.clusterrecovery.Clock;
import io.clusterrecovery.backup.BackupStore;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;

/** A store whose answers take a while. S3 lists a thousand names with each call. */
record DistantStore(BackupStore store, Duration call) implements BackupStore {
  private static final int PAGE = 1000;

  @Override
  public List<Entry> list() {
    return listFrom("");
  }

  @Override
  public List<Entry> listFrom(String first) {
    List<Entry> files = store.listFrom(first);
    delay(2 + files.size() / PAGE);
    return files;
  }

  @Override
  public BackupStore changes() {
    return new DistantStore(store.changes(), call);
  }

  @Override
  public InputStream read(String name) {
    delay(1);
    return store.read(name);
  }

  @Override
  public Draft create(String name) {
    return store.create(name);
  }

  @Override
  public void delete(Entry file) {
    store.delete(file);
  }

  private void delay(int calls) {
    try {
      Clock.system().pause(call.multipliedBy(calls));
    } catch (InterruptedException e) {
      throw Concurrently.interrupted(e);
    }
  }
}

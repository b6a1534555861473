package io.clusterrecovery.backup;

import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.Map;

/** The fetched files of one description's opened backups. Thread-safe. */
final class OpenedBackups implements AutoCloseable {
  private final Map<FetchedBackup, WeakReference<OpenedBackup>> files = new HashMap<>();
  private boolean closed;

  /** Keeps a file while its backup is in use, and deletes those that callers have forgotten. */
  synchronized void add(FetchedBackup file, OpenedBackup user) {
    files.put(file, new WeakReference<>(user));
    deleteUnused();
  }

  @Override
  public synchronized void close() {
    closed = true;
    deleteUnused();
  }

  private void deleteUnused() {
    Map.copyOf(files)
        .forEach((file, user) -> {
          if (closed || user.refersTo(null)) {
            file.close();
            files.remove(file);
          }
        });
  }
}

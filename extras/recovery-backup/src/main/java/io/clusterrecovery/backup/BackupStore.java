package io.clusterrecovery.backup;

import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;

/**
 * The port to the place where backups are kept: files by name, without folders. A store sees only
 * encrypted backups, their public signature files, and encrypted segments of changes.
 *
 * <p>Implementations are thread-safe. A call that fails throws a {@link
 * io.clusterrecovery.RecoveryException}; the streams throw an {@link java.io.IOException} or that.
 * {@code toString()} names the place for messages, such as {@code s3://backups/prod}.
 */
public interface BackupStore extends AutoCloseable {
  /**
   * A file in a store.
   *
   * @param name its name, without a slash
   * @param length its bytes; 0 if it is unfinished and the store does not tell
   * @param unfinished whether its upload has begun and was never published
   */
  record Entry(String name, long length, boolean unfinished) {}

  /** A file that is being written. Nobody can read it before {@link #publish}. Not thread-safe. */
  interface Draft extends AutoCloseable {
    /** {@return where the content goes} Closing the stream neither publishes nor discards. */
    OutputStream stream();

    /** Makes the file durable, and visible under its name. Never replaces another file. */
    void publish();

    /** Discards the file unless it was published. Never throws. */
    @Override
    void close();
  }

  /** {@return all files, in any order} A name is there once at most as a finished file. */
  List<Entry> list();

  /**
   * {@return the files whose names do not sort before that text} A day has thousands of segments,
   * so a store that can skip the earlier ones should.
   */
  default List<Entry> listFrom(String first) {
    return list().stream().filter(file -> file.name().compareTo(first) >= 0).toList();
  }

  /**
   * {@return the place for the segments of a {@link BackupFollower}; by default this store} A place
   * of their own keeps {@link #list} short. It is closed with this store.
   */
  default BackupStore changes() {
    return this;
  }

  /** {@return the content of a finished file} The caller closes the stream. */
  InputStream read(String name);

  /** {@return a new file} Its memory does not grow with its length. */
  Draft create(String name);

  /**
   * {@return why the store forbids deleting a file, such as "locked until …"; empty if it does not}
   */
  default Optional<String> lock(String name) {
    return Optional.empty();
  }

  /** Deletes a file that {@link #list} has given. Does nothing if the file is gone. */
  void delete(Entry file);

  /** Closes the connections. Never throws. */
  @Override
  default void close() {}
}

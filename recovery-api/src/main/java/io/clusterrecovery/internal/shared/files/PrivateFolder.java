package io.clusterrecovery.internal.shared.files;

import io.clusterrecovery.Printable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.UserPrincipal;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A temporary folder for files with a cluster's secrets, which only its owner can read.
 *
 * <p>The process locks a file in the folder. The system drops that lock when the process dies, so
 * the next process can tell an abandoned folder from a used one, also across containers.
 */
public final class PrivateFolder implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PrivateFolder.class);
  private static final String PREFIX = "cluster-recovery-private-";
  private static final String LOCK = "lock";

  /**
   * Closing any descriptor of a file drops the process's POSIX lock on it. So a process knows its
   * own folders by their names, also those of another class loader, and never opens their locks.
   */
  private static final String OWN = PREFIX + process() + "-";

  /** A lock ends when its file object is collected, so each open folder stays reachable. */
  private static final Set<PrivateFolder> OPEN = ConcurrentHashMap.newKeySet();

  private static final AtomicBoolean SWEPT = new AtomicBoolean();

  /** An origin lasts as long as somebody has the path, also after its folder was closed. */
  private static final Map<Path, String> ORIGINS = Collections.synchronizedMap(new WeakHashMap<>());

  private static final Map<Path, Path> ORIGINALS = Collections.synchronizedMap(new WeakHashMap<>());

  private final Path folder;
  private final RandomAccessFile lock;

  /** Keeps the origins of its files. */
  private final List<Path> files = new CopyOnWriteArrayList<>();

  /** Java never forgets a path given to {@code deleteOnExit}, so it gets them only at the exit. */
  private final Thread exitHook =
      new Thread(null, this::markForDeletion, "private folder", 0, false);

  private boolean exiting;

  private PrivateFolder(Path folder, RandomAccessFile lock) {
    this.folder = folder;
    this.lock = lock;
  }

  /** Makes a folder, and removes the abandoned folders beside it. */
  public static PrivateFolder create() throws IOException {
    Path folder = Files.createTempDirectory(OWN);

    // The lock gets its name when it is held, so that no other process finds it free.
    Path unnamed = folder.resolve(LOCK + ".new");
    PrivateFolder made = new PrivateFolder(folder, new RandomAccessFile(unnamed.toFile(), "rw"));
    OPEN.add(made);
    try {
      Runtime.getRuntime().addShutdownHook(made.exitHook);
    } catch (IllegalStateException exitHasBegun) {
      made.markForDeletion();
    }
    if (made.takeLock()) {
      Files.move(unnamed, made.file(LOCK));
    } else {
      made.file(LOCK + ".new");
    }
    SWEPT.set(true);
    made.removeAbandonedBeside();
    return made;
  }

  /** Removes the folders of this user's dead processes, once in a process. Never throws. */
  public static void removeAbandoned() {
    if (!SWEPT.getAndSet(true)) {
      try {
        create().close();
      } catch (IOException e) {
        LOG.debug("the temporary folder cannot be used", e);
      }
    }
  }

  /** {@return the path of a file in the folder} The file is deleted when the program ends. */
  public synchronized Path file(String name) {
    Path file = folder.resolve(name);
    files.add(file);
    if (exiting) {
      markForDeletion();
    }
    return file;
  }

  /** Java deletes after all shutdown hooks, in reverse order: the files first, then the folder. */
  private synchronized void markForDeletion() {
    exiting = true;
    folder.toFile().deleteOnExit();
    files.forEach(file -> file.toFile().deleteOnExit());
  }

  /** Says what a file in such a folder was taken from, for {@link #origin}. */
  public static void setOrigin(Path file, String origin) {
    ORIGINS.put(file, origin);
  }

  /** Says that a file in such a folder stands in for another, whose neighbours belong to it. */
  public static void setOriginal(Path copy, Path original) {
    ORIGINALS.put(copy, original);
    setOrigin(copy, origin(original));
  }

  /** {@return the file for which this one stands in; else itself} */
  public static Path original(Path file) {
    return ORIGINALS.getOrDefault(file, file);
  }

  /** {@return how messages and plans call a file: a private copy by what it was taken from} */
  public static String origin(Path file) {
    return ORIGINS.getOrDefault(file, file.toString());
  }

  /** Deletes the folder with its files. */
  @Override
  public void close() throws IOException {
    OPEN.remove(this);
    try (lock) {
      deleteContent(folder);
    }
    deleteEmptied(folder);
    try {
      Runtime.getRuntime().removeShutdownHook(exitHook);
    } catch (IllegalStateException exitHasBegun) {
      LOG.debug("the folder was closed during the exit", exitHasBegun);
    }
  }

  /** Closes it for a caller whose work is done in any case. */
  public void closeOrWarn() {
    try {
      close();
    } catch (IOException e) {
      LOG.warn("A temporary copy of a snapshot could not be deleted.", e);
    }
  }

  /** A file system without locks still holds the files; no other process removes them then. */
  private boolean takeLock() {
    try {
      return lock.getChannel().tryLock() != null;
    } catch (IOException e) {
      LOG.debug("the temporary folder cannot be locked", e);
      return false;
    }
  }

  private void removeAbandonedBeside() {
    try (DirectoryStream<Path> others =
        Files.newDirectoryStream(folder.toAbsolutePath().resolveSibling("."), PREFIX + "*")) {
      UserPrincipal user = Files.getOwner(folder);
      for (Path other : others) {
        if (!String.valueOf(other.getFileName()).startsWith(OWN)) {
          removeIfAbandoned(other, user);
        }
      }
    } catch (IOException | DirectoryIteratorException e) {
      LOG.debug("the temporary folder cannot be listed", e);
    }
  }

  private static void removeIfAbandoned(Path other, UserPrincipal user) {
    try {
      if (Files.isDirectory(other, LinkOption.NOFOLLOW_LINKS)
          && Files.getOwner(other, LinkOption.NOFOLLOW_LINKS).equals(user)
          && emptyIfUnlocked(other)) {
        deleteEmptied(other);
      }
    } catch (IOException | IllegalStateException e) {
      LOG.debug(Printable.line(other + " was not removed"), e);
    }
  }

  private static boolean emptyIfUnlocked(Path other) throws IOException {
    try (FileChannel lock =
        FileChannel.open(
            other.resolve(LOCK), StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS)) {
      boolean free = lock.tryLock() != null;
      if (free) {
        deleteContent(other);
      }
      return free;
    }
  }

  /** The lock stays to the last, so that the next process finishes a removal that was cut off. */
  private static void deleteContent(Path folder) throws IOException {
    if (Files.notExists(folder)) {
      return;
    }
    try (DirectoryStream<Path> content = Files.newDirectoryStream(folder, f -> !f.endsWith(LOCK))) {
      for (Path file : content) {
        Files.deleteIfExists(file);
      }
    }
  }

  private static void deleteEmptied(Path folder) throws IOException {
    Files.deleteIfExists(folder.resolve(LOCK));
    Files.deleteIfExists(folder);
  }

  private static String process() {
    ProcessHandle self = ProcessHandle.current();
    return self.pid() + "-" + self.info().startInstant().map(Instant::toEpochMilli).orElse(0L);
  }
}

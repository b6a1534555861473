package io.clusterrecovery.backup.internal.store;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.backup.BackupStore;
import io.clusterrecovery.internal.shared.files.OwnerOnly;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A draft in a folder: the hidden file {@code .NAME.ID.part}, until it gets its name. */
public final class PartFile implements BackupStore.Draft {
  private static final Logger LOG = LoggerFactory.getLogger(PartFile.class);
  private static final Pattern NAME = Pattern.compile("\\.(.+)\\.[0-9a-f]{16}\\.part");

  /** The JDK copies each write to a native buffer of the same length. */
  private static final int LONGEST_WRITE = 1 << 20;

  private final Path folder;
  private final String name;
  private final Path part;
  private final FileChannel channel;
  private final OutputStream stream = new Content();

  /** False after a failed write too, since the content then has a gap. */
  private boolean writable = true;

  private PartFile(Path folder, String name) throws IOException {
    this.folder = folder;
    this.name = name;
    this.part = path(folder, name, ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE));
    this.channel = FileChannel.open(part, Set.of(CREATE_NEW, WRITE), OwnerOnly.file(folder));
  }

  /** {@return a new draft} Creates the folder if it is missing. */
  public static PartFile create(Path folder, String name) {
    if (Files.exists(folder.resolve(name), NOFOLLOW_LINKS)) {
      throw StoreNames.taken(folder, name);
    }
    try {
      createFolder(folder);
      return new PartFile(folder, name);
    } catch (IOException e) {
      throw FolderFailures.unwritable(folder, e);
    }
  }

  /** {@return the name that a part file is meant to get; empty for other files} */
  public static Optional<String> finalName(Path file) {
    Matcher parts = NAME.matcher(file.getFileName().toString());
    return parts.matches() ? Optional.of(parts.group(1)) : Optional.empty();
  }

  @Override
  public OutputStream stream() {
    return stream;
  }

  @Override
  public void publish() {
    requireWritable();
    writable = false;
    try {
      channel.force(true);
      channel.close();
      giveName();
      Files.deleteIfExists(part);
      syncFolder(folder);
    } catch (FileAlreadyExistsException e) {
      throw StoreNames.taken(folder, name);
    } catch (IOException e) {
      throw FolderFailures.unwritable(folder, e);
    }
  }

  @Override
  public void close() {
    writable = false;
    try {
      try {
        channel.close();
      } finally {
        Files.deleteIfExists(part);
      }
    } catch (IOException e) {
      LOG.warn("The unfinished file {} may be left: {}", part, FailureText.of(e, part));
    }
  }

  /** Unlike rename(2), link(2) fails if the name is taken. */
  private void giveName() throws IOException {
    try {
      Files.createLink(folder.resolve(name), part);
    } catch (FileAlreadyExistsException e) {
      throw e;
    } catch (UnsupportedOperationException | FileSystemException e) {
      renameWithoutReplacing(folder, part, name);
    }
  }

  /**
   * For file systems without hard links. {@link Files#move} looks for the target and then renames,
   * so writers of the same name exclude each other by a claim. The claim is a part file too: if a
   * crash leaves it, it is listed and can be deleted.
   */
  static void renameWithoutReplacing(Path folder, Path part, String name) throws IOException {
    Path claim = Files.createFile(path(folder, name, 0));
    try {
      Files.move(part, folder.resolve(name));
    } finally {
      Files.deleteIfExists(claim);
    }
  }

  private void requireWritable() {
    if (!writable) {
      throw new IllegalStateException("the draft '%s' has failed or ended".formatted(name));
    }
  }

  private static Path path(Path folder, String name, long id) {
    return folder.resolve(".%s.%s.part".formatted(name, HexFormat.of().toHexDigits(id)));
  }

  private static void createFolder(Path folder) throws IOException {
    Path parent = folder.getParent();
    if (parent == null || Files.isDirectory(folder)) {
      return;
    }
    createFolder(parent);
    try {
      Files.createDirectories(folder, OwnerOnly.folder(folder));
    } catch (FileAlreadyExistsException e) {
      throw new NotDirectoryException(folder.toString());
    }
    syncFolder(parent);
  }

  /** A file system that cannot sync folders answers EINVAL; see fsync(2). */
  private static void syncFolder(Path folder) throws IOException {
    try (FileChannel entries = FileChannel.open(folder, READ)) {
      entries.force(true);
    } catch (IOException e) {
      if (!FailureText.of(e).matches(".*(Invalid argument|not supported).*")) {
        throw e;
      }
    }
  }

  private final class Content extends OutputStream {
    @Override
    public void write(int value) {
      write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
      requireWritable();
      try {
        for (int done = 0; done < length; ) {
          int next = Math.min(length - done, LONGEST_WRITE);
          done += channel.write(ByteBuffer.wrap(bytes, offset + done, next));
        }
      } catch (IOException e) {
        writable = false;
        throw FolderFailures.unwritable(folder, e);
      }
    }
  }
}

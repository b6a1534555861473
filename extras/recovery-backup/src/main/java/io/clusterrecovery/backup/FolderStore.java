package io.clusterrecovery.backup;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.backup.internal.store.FolderFailures;
import io.clusterrecovery.backup.internal.store.PartFile;
import io.clusterrecovery.backup.internal.store.StoreNames;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Keeps backups in a folder of this machine, such as a mounted share.
 *
 * <p>A draft is a hidden file of mode 0600. The first {@link #create} makes the folder. Until then
 * the other calls refuse, so that a share that is not mounted does not look like a store without
 * backups. Subfolders and other hidden files are ignored. A name with a slash, {@code ..} or a
 * leading dot causes an {@link IllegalArgumentException}. Thread-safe.
 */
public final class FolderStore implements BackupStore {
  private final Path folder;

  private final boolean ofSegments;

  private FolderStore(Path folder, boolean ofSegments) {
    this.folder = folder;
    this.ofSegments = ofSegments;
  }

  /** {@return the store in that folder} Does not look at the folder yet. */
  public static FolderStore at(Path folder) {
    return new FolderStore(requireNonNull(folder, "folder").toAbsolutePath(), false);
  }

  @Override
  public List<Entry> list() {
    return listFrom("");
  }

  @Override
  public List<Entry> listFrom(String first) {
    return files().stream()
        .filter(file -> nameOf(file).compareTo(first) >= 0)
        .flatMap(file -> entry(file).stream())
        .toList();
  }

  /** {@return the subfolder {@code changes}} It counts as empty until it is made. */
  @Override
  public BackupStore changes() {
    return new FolderStore(folder.resolve(StoreNames.CHANGES), true);
  }

  @Override
  public InputStream read(String name) {
    Path file = folder.resolve(StoreNames.require(name));
    if (entry(file).isEmpty()) {
      throw Files.isDirectory(folder)
          ? StoreNames.missing(this, name)
          : FolderFailures.missingFolder(folder);
    }
    try {
      return Files.newInputStream(file);
    } catch (IOException e) {
      throw FolderFailures.unreadable(file, e);
    }
  }

  @Override
  public Draft create(String name) {
    // Segments without their backup, as on a share that is not mounted, would leave a gap.
    if (ofSegments && !Files.isDirectory(requireNonNull(folder.getParent()))) {
      throw FolderFailures.missingFolder(requireNonNull(folder.getParent()));
    }
    return PartFile.create(folder, StoreNames.require(name));
  }

  @Override
  public void delete(Entry file) {
    String name = StoreNames.require(file.name());
    if (!Files.isDirectory(folder)) {
      throw FolderFailures.missingFolder(folder);
    }
    try {
      for (Path each : file.unfinished() ? files() : List.of(folder.resolve(name))) {
        boolean meant = !file.unfinished() || PartFile.finalName(each).equals(Optional.of(name));
        if (meant && Files.isRegularFile(each)) {
          Files.deleteIfExists(each);
        }
      }
    } catch (IOException e) {
      throw FolderFailures.unwritable(folder, e);
    }
  }

  @Override
  public String toString() {
    return folder.toString();
  }

  boolean exists() {
    return Files.exists(folder);
  }

  private List<Path> files() {
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder)) {
      List<Path> files = new ArrayList<>();
      entries.forEach(files::add);
      return List.copyOf(files);
    } catch (NoSuchFileException e) {
      if (ofSegments && Files.isDirectory(requireNonNull(folder.getParent()))) {
        return List.of();
      }
      throw FolderFailures.missingFolder(folder);
    } catch (IOException e) {
      throw FolderFailures.unreadable(folder, e);
    } catch (DirectoryIteratorException e) {
      throw FolderFailures.unreadable(folder, requireNonNull(e.getCause()));
    }
  }

  private static String nameOf(Path file) {
    return PartFile.finalName(file).orElse(file.getFileName().toString());
  }

  private static Optional<Entry> entry(Path file) {
    String name = nameOf(file);
    if (!StoreNames.isValid(name)) {
      return Optional.empty();
    }
    try {
      BasicFileAttributes seen = Files.readAttributes(file, BasicFileAttributes.class);
      return seen.isRegularFile()
          ? Optional.of(new Entry(name, seen.size(), PartFile.finalName(file).isPresent()))
          : Optional.empty();
    } catch (IOException e) {
      // The file was deleted meanwhile, or is a link that leads nowhere.
      if (e instanceof NoSuchFileException || Files.isSymbolicLink(file)) {
        return Optional.empty();
      }
      throw FolderFailures.unreadable(file, e);
    }
  }
}

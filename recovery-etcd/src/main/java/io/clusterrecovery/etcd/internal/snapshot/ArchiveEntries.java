package io.clusterrecovery.etcd.internal.snapshot;

import java.io.IOException;
import java.io.InputStream;
import org.apache.commons.compress.archivers.ArchiveEntry;
import org.apache.commons.compress.archivers.ArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.zip.ZipArchiveInputStream;

/** Reads the files of tar and zip archives, within limits for all archives together. */
public final class ArchiveEntries {
  private static final int MOST_ENTRIES = 50_000;
  private static final int MOST_SKIPPED_GIB = 8;
  private static final int TAR_HEADERS_MIB = 1;

  /** The directory at the end of a zip archive is read in one call. */
  private static final int ZIP_HEADERS_MIB = 16;

  private final byte[] buffer = new byte[64 << 10];
  private int entries;
  private long skipped;

  /** Takes the files of an archive. */
  @FunctionalInterface
  public interface Visitor {
    /** Reads as much of a file as it needs. */
    void file(String name, InputStream content) throws IOException;

    /** Hears of a file that cannot be read. */
    default void encrypted(String name) {}
  }

  /** Reads a tar archive, and leaves the stream open. */
  public void readTar(InputStream in, Visitor visitor) throws IOException {
    RationedInput input = new RationedInput(in, TAR_HEADERS_MIB);
    read(new TarArchiveInputStream(input), input, visitor);
  }

  void readZip(InputStream in, Visitor visitor) throws IOException {
    RationedInput input = new RationedInput(in, ZIP_HEADERS_MIB);
    read(new ZipArchiveInputStream(input), input, visitor);
  }

  private void read(ArchiveInputStream<?> archive, RationedInput input, Visitor visitor)
      throws IOException {
    try (InputStream content = input.through(archive)) {
      for (ArchiveEntry entry = archive.getNextEntry();
          entry != null;
          entry = archive.getNextEntry()) {
        count(entry);
        if (!archive.canReadEntryData(entry)) {
          visitor.encrypted(entry.getName());
          input.lift();
          continue;
        }
        if (!entry.isDirectory()) {
          visitor.file(entry.getName(), content);
        }
        skipRest(content);
      }
    }
  }

  private void count(ArchiveEntry entry) throws OverLimitException {
    if (++entries > MOST_ENTRIES) {
      throw new OverLimitException("has more than " + MOST_ENTRIES + " files in it");
    }
    // Global headers add up from entry to entry.
    if (entry instanceof TarArchiveEntry tar && headerSize(tar) > TAR_HEADERS_MIB << 20) {
      throw new OverLimitException("has more than " + TAR_HEADERS_MIB + " MiB of tar headers");
    }
  }

  private static long headerSize(TarArchiveEntry entry) {
    return entry.getExtraPaxHeaders().entrySet().stream()
        .mapToLong(header -> header.getKey().length() + (long) header.getValue().length())
        .sum();
  }

  private void skipRest(InputStream content) throws IOException {
    for (int count = content.read(buffer); count >= 0; count = content.read(buffer)) {
      skipped += count;
      if (skipped > (long) MOST_SKIPPED_GIB << 30) {
        throw new OverLimitException(
            "has more than " + MOST_SKIPPED_GIB + " GiB of other files in it");
      }
    }
  }
}

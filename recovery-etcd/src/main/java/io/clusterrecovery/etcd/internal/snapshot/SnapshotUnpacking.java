package io.clusterrecovery.etcd.internal.snapshot;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.etcd.internal.storage.BoltMeta;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.commons.compress.MemoryLimitException;
import org.apache.commons.compress.compressors.CompressorStreamFactory;

/**
 * Looks through a packed file, and through packed files in it, for a database of etcd. Writes the
 * first one to a file.
 */
final class SnapshotUnpacking {
  /** As zstd words it, in {@code lib/common/error_private.c}. */
  private static final String ZSTD_WINDOW_TOO_LARGE = "Frame requires too much memory for decoding";

  /** Such as a tar file in gzip, in a tar file of all backups. */
  private static final int DEEPEST = 5;

  /** {@code xz -9} needs 65 MiB (xz(1), "DecMem"), which the decoder takes from the heap. */
  private static final int XZ_MIB = 72;

  private static final int MOST_XZ_LAYERS = 2;

  /** The library's own limit, outside the heap ({@code ZSTD_WINDOWLOG_LIMIT_DEFAULT}, zstd.h). */
  private static final int ZSTD_MIB = 128;

  /** A block of bzip2, the largest that any of these decoders takes at once, has under 1 MiB. */
  private static final int RATION_MIB = 4;

  private static final int LONGEST_NAME = 300;

  private static final CompressorStreamFactory COMPRESSORS =
      new CompressorStreamFactory(true, XZ_MIB << 10);

  private final Path target;
  private final ArchiveEntries archives = new ArchiveEntries();
  private final List<String> snapshots = new ArrayList<>();
  private final List<String> others = new ArrayList<>();
  private int xzLayers;

  SnapshotUnpacking(Path target) {
    this.target = target;
  }

  /** {@return the names of all databases of etcd that were found} */
  List<String> snapshots() {
    return snapshots;
  }

  /** {@return the names of all other files} */
  List<String> others() {
    return others;
  }

  /**
   * Reads a packed file.
   *
   * @throws OverLimitException if it needs more than a limit allows
   */
  void read(InputStream in, String name) throws IOException {
    try {
      read(in, name, 0);
    } catch (IOException e) {
      throw limitBehind(e).orElse(e);
    } catch (RuntimeException e) {
      // Decoders throw all kinds of unchecked exceptions for damaged input.
      throw new IOException(e);
    }
  }

  /** The stream stays open: it may be a part of an archive. */
  private void read(InputStream in, String name, int depth) throws IOException {
    BufferedInputStream content = new BufferedInputStream(in);
    content.mark(PackedFile.HEAD);
    byte[] head = content.readNBytes(PackedFile.HEAD);
    content.reset();
    Optional<PackedFile> format = PackedFile.of(head);
    if (BoltMeta.isDatabase(ByteBuffer.wrap(head).order(ByteOrder.LITTLE_ENDIAN))) {
      take(content, name);
    } else if (format.isEmpty() || format.get().kind() == PackedFile.Kind.CLOSED) {
      others.add(name);
    } else if (depth == DEEPEST) {
      others.add("%s (packed in more than %s layers, which is the limit)".formatted(name, DEEPEST));
    } else if (format.get() == PackedFile.TAR) {
      archives.readTar(content, visitor(depth + 1));
    } else if (format.get() == PackedFile.ZIP) {
      archives.readZip(content, visitor(depth + 1));
    } else {
      decompress(content, format.get(), name, depth + 1);
    }
  }

  private ArchiveEntries.Visitor visitor(int depth) {
    return new ArchiveEntries.Visitor() {
      @Override
      public void file(String name, InputStream content) throws IOException {
        read(content, shortened(name), depth);
      }

      @Override
      public void encrypted(String name) {
        others.add(shortened(name) + " (encrypted)");
      }
    };
  }

  private void decompress(InputStream content, PackedFile format, String name, int depth)
      throws IOException {
    int layer = format == PackedFile.XZ ? 1 : 0;
    xzLayers += layer;
    if (xzLayers > MOST_XZ_LAYERS) {
      throw new OverLimitException("has more than " + MOST_XZ_LAYERS + " layers of xz");
    }
    RationedInput input = new RationedInput(content, RATION_MIB);
    try (InputStream plain =
        input.through(COMPRESSORS.createCompressorInputStream(format.reader(), input))) {
      read(plain, name, depth);
    }
    xzLayers -= layer;
  }

  private void take(InputStream content, String name) throws IOException {
    snapshots.add(name);
    if (snapshots.size() == 1) {
      DatabaseCopy.write(content, target);
    }
  }

  private static String shortened(String name) {
    return name.length() <= LONGEST_NAME ? name : name.substring(0, LONGEST_NAME) + "…";
  }

  /** Decoders wrap the failures of their input. */
  private static Optional<IOException> limitBehind(IOException failure) {
    for (Throwable each = failure; each != null; each = each.getCause()) {
      if (each instanceof OverLimitException over) {
        return Optional.of(over);
      } else if (each instanceof MemoryLimitException) {
        return Optional.of(needsMemory("xz", XZ_MIB));
      } else if (FailureText.of(each).contains(ZSTD_WINDOW_TOO_LARGE)) {
        return Optional.of(needsMemory("zstd", ZSTD_MIB));
      }
    }
    return Optional.empty();
  }

  private static IOException needsMemory(String format, int mebibytes) {
    return new OverLimitException(
        "needs more memory than the limit of %s MiB for %s".formatted(mebibytes, format));
  }
}

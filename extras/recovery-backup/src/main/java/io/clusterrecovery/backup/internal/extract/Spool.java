package io.clusterrecovery.backup.internal.extract;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.backup.internal.archive.ScratchFile;
import io.clusterrecovery.internal.shared.files.OwnerOnly;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Collects the parts of a file on disk, and writes them sorted. */
final class Spool implements AutoCloseable {

  private final Path scratch;
  private final List<Part> parts = new ArrayList<>();
  private @Nullable FileChannel channel;

  private record Part(int rank, String name, long start, int length) {}

  /** Keeps the parts in a file, which the first part creates. */
  Spool(Path scratch) {
    this.scratch = scratch;
  }

  private static FileChannel create(Path file) throws IOException {
    return FileChannel.open(
        file,
        Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.READ, StandardOpenOption.WRITE),
        OwnerOnly.file(file));
  }

  private FileChannel openOnce() throws IOException {
    if (channel == null) {
      channel = create(scratch);
    }
    return channel;
  }

  void add(int rank, String name, String text) {
    byte[] bytes = text.getBytes(UTF_8);
    try {
      parts.add(new Part(rank, name, openOnce().position(), bytes.length));
      Channels.newOutputStream(openOnce()).write(bytes);
    } catch (IOException e) {
      throw ScratchFile.unwritable(e);
    }
  }

  boolean isEmpty() {
    return parts.isEmpty();
  }

  /** Writes a new file of mode 0600, by rank and name, and deletes it after a failure. */
  Path writeTo(Path file) throws IOException {
    parts.sort(Comparator.comparingInt(Part::rank).thenComparing(Part::name));
    OutputStream out = new BufferedOutputStream(Channels.newOutputStream(create(file)));
    try (out) {
      for (Part part : parts) {
        out.write(
            Channels.newInputStream(openOnce().position(part.start())).readNBytes(part.length()));
      }
    } catch (IOException e) {
      Files.deleteIfExists(file);
      throw e;
    }
    return file;
  }

  @Override
  public void close() throws IOException {
    if (channel != null) {
      channel.close();
    }
  }
}

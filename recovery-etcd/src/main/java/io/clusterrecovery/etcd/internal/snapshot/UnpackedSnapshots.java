package io.clusterrecovery.etcd.internal.snapshot;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;
import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.internal.shared.files.PrivateFolder;
import io.clusterrecovery.internal.shared.text.ShortList;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ref.WeakReference;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Snapshots out of packed files. All who inspect the same file share one copy in a {@link
 * PrivateFolder}. The copy is deleted when the last of them releases it, or when the process ends.
 */
public final class UnpackedSnapshots {
  private static final Logger LOG = LoggerFactory.getLogger(UnpackedSnapshots.class);
  private static final String BY_HAND =
      "Unpack it on a disk with enough room, then give the snapshot that was in it.";
  private static final String IF_TRUSTED =
      "Use another backup. If you trust this file, unpack it yourself, then give the snapshot that was in it.";
  private static final int SHOWN = 5;

  /** One file is unpacked at a time, so the decoders' memory does not add up. */
  private static final Object UNPACKING = new Object();

  /** Guards the copies' counts too. */
  private static final List<Copy> COPIES = new ArrayList<>();

  /** A file as it was when it was unpacked. */
  private record Packed(Path file, FileState state) {}

  /** An unpacked snapshot and its users. */
  private static final class Copy {
    final Packed source;
    final PrivateFolder folder;
    final Path file;

    /** By identity: equal snapshots are released one by one. */
    final List<WeakReference<Snapshot>> holders = new ArrayList<>();

    int users = 1;

    Copy(Packed source, PrivateFolder folder) {
      this.source = source;
      this.folder = folder;
      this.file = folder.file("snapshot.db");
    }
  }

  /** Inspects a file that is not packed. */
  @FunctionalInterface
  interface Inspector {
    InspectedSnapshot inspect(Path plain) throws IOException;
  }

  private UnpackedSnapshots() {}

  /**
   * Inspects the snapshot in a packed file, or the file itself if it is not packed.
   *
   * @throws RefusedException if only a person can open the file, if it is over a limit, or if it
   *     does not hold exactly one snapshot
   */
  static InspectedSnapshot inspect(Path file, Inspector inspector) throws IOException {
    PrivateFolder.removeAbandoned();
    Optional<PackedFile> format = PackedFile.of(head(file));
    if (format.isEmpty()) {
      return inspector.inspect(file);
    }
    if (format.get().kind() == PackedFile.Kind.CLOSED) {
      String found = "The file %s %s.".formatted(file, format.get().found());
      throw refused(Code.SNAPSHOT_NOT_ETCD, found, format.get().next(), null);
    }
    Copy copy = use(file);
    try {
      InspectedSnapshot inspected = inspector.inspect(copy.file);
      synchronized (COPIES) {
        copy.holders.removeIf(holder -> holder.refersTo(null));
        copy.holders.add(new WeakReference<>(inspected.snapshot()));
        copy.users++;
      }
      return inspected;
    } finally {
      leave(copy);
    }
  }

  /** Ends this snapshot's use of its copy. Does nothing if it has none, or was released before. */
  public static void release(Snapshot snapshot) {
    synchronized (COPIES) {
      for (Copy copy : List.copyOf(COPIES)) {
        if (copy.holders.removeIf(holder -> holder.refersTo(snapshot))) {
          leave(copy);
        }
      }
    }
  }

  private static void leave(Copy copy) {
    synchronized (COPIES) {
      if (--copy.users > 0) {
        return;
      }
      COPIES.remove(copy);
    }
    try {
      copy.folder.close();
    } catch (IOException e) {
      LOG.warn("The unpacked snapshot " + copy.file + " could not be deleted.", e);
    }
  }

  private static byte[] head(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return in.readNBytes(PackedFile.HEAD);
    }
  }

  private static Copy use(Path file) throws IOException {
    synchronized (UNPACKING) {
      Packed packed = new Packed(file.toAbsolutePath(), FileState.of(file));
      synchronized (COPIES) {
        for (Copy known : COPIES) {
          if (known.source.equals(packed) && Files.exists(known.file)) {
            known.users++;
            return known;
          }
        }
      }
      return unpacked(file, new Copy(packed, PrivateFolder.create()));
    }
  }

  private static Copy unpacked(Path file, Copy copy) throws IOException {
    boolean whole = false;
    try {
      PrivateFolder.setOrigin(copy.file, unpack(file, copy.file));
      whole = true;
    } finally {
      if (!whole) {
        leave(copy);
      }
    }
    synchronized (COPIES) {
      COPIES.add(copy);
    }
    return copy;
  }

  /** {@return how to call the snapshot} */
  private static String unpack(Path file, Path to) throws IOException {
    SnapshotUnpacking unpacking = new SnapshotUnpacking(to);
    String name = requireNonNull(file.getFileName()).toString();
    try (InputStream in = Files.newInputStream(file)) {
      unpacking.read(in, name);
    } catch (ClosedByInterruptException e) {
      throw e;
    } catch (OverLimitException e) {
      String found = "The file %s %s.".formatted(file, FailureText.of(e));
      throw refused(e.code(), found, e.code() == Code.DISK_FULL ? BY_HAND : IF_TRUSTED, e);
    } catch (EOFException e) {
      throw refused(
          Code.SNAPSHOT_TRUNCATED,
          "The file %s is incomplete.".formatted(file),
          "Copy it again, or use another one.",
          e);
    } catch (IOException e) {
      String found =
          "The file %s could not be unpacked: %s.".formatted(file, FailureText.of(e, file));
      throw refused(Code.SNAPSHOT_UNREADABLE, found, BY_HAND, e);
    }
    List<String> snapshots = unpacking.snapshots();
    if (snapshots.size() == 1) {
      String inside = snapshots.get(0);
      return inside.equals(name) ? file.toString() : "%s in %s".formatted(inside, file);
    }
    throw snapshots.isEmpty()
        ? refused(
            Code.SNAPSHOT_NOT_ETCD,
            "The file %s has no snapshot of etcd in it, only: %s."
                .formatted(file, shown(unpacking.others())),
            "Give the file with the snapshot.",
            null)
        : refused(
            Code.SNAPSHOT_NOT_ETCD,
            "The file %s has %s snapshots in it: %s."
                .formatted(file, snapshots.size(), shown(snapshots)),
            "Unpack it, then give one of the snapshots.",
            null);
  }

  private static String shown(List<String> names) {
    return names.isEmpty() ? "nothing" : ShortList.of(names, SHOWN);
  }
}

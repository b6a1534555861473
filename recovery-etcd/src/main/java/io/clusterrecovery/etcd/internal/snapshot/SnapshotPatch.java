package io.clusterrecovery.etcd.internal.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.internal.storage.BoltFormatException;
import io.clusterrecovery.internal.shared.files.OwnerOnly;
import io.clusterrecovery.internal.shared.files.Sha256;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;

/**
 * Copies a snapshot, and gives some keys other values of the same length. No page of bbolt changes
 * its layout then, and only the meta pages have checksums. So each tool restores the copy.
 */
public final class SnapshotPatch {
  private static final int CHECKSUM = 32;

  private SnapshotPatch() {}

  /** Gives a key's new value. */
  @FunctionalInterface
  public interface Change {
    byte[] apply(String key, byte[] value) throws IOException;
  }

  /** {@return the copy, in a new file} Keys that the snapshot lacks are passed over. */
  public static Snapshot write(Snapshot from, Set<String> changed, Change change, Path to)
      throws IOException {
    Files.createFile(to, OwnerOnly.file(to));
    try (SnapshotKeys keys = SnapshotKeys.open(from);
        FileChannel copy = FileChannel.open(to, StandardOpenOption.WRITE)) {
      // What is signed anew must be what was inspected.
      MessageDigest read = Sha256.newDigest();
      Files.copy(from.file(), new DigestOutputStream(Channels.newOutputStream(copy), read));
      if (!HexFormat.of().formatHex(read.digest()).equals(from.sha256())) {
        throw new IOException("the snapshot has changed since its inspection");
      }
      for (Map.Entry<String, Long> key : findValues(keys, changed).entrySet()) {
        byte[] old = keys.read(key.getValue());
        ByteBuffer value = ByteBuffer.wrap(change.apply(key.getKey(), old));
        if (value.remaining() != old.length) {
          throw new IllegalArgumentException("the new value has another length: " + key.getKey());
        }
        while (value.hasRemaining()) {
          copy.write(value, SnapshotKeys.positionOf(key.getValue()) + value.position());
        }
      }
      copy.truncate(from.size() - (from.checksum() == Snapshot.Checksum.ABSENT ? 0 : CHECKSUM));
    } catch (BoltFormatException e) {
      throw new IOException(FailureText.of(e), e);
    }
    return withChecksum(from, to);
  }

  private static Map<String, Long> findValues(SnapshotKeys keys, Set<String> wanted)
      throws IOException {
    Map<String, Long> extents = new HashMap<>();
    keys.forEach((page, stored, deletes) -> {
      String key = UTF_8.decode(page.slice(stored.keyAt(), stored.keySize())).toString();
      if (deletes) {
        extents.remove(key);
      } else if (wanted.contains(key)) {
        extents.put(key, keys.extent(page, stored.valueAt(), stored.valueSize()));
      }
    });
    return extents;
  }

  private static Snapshot withChecksum(Snapshot from, Path file) throws IOException {
    SnapshotCopy.appendChecksum(file);
    Snapshot copy = Snapshot.inspectWithoutAge(file);
    return new Snapshot(file, copy.size(), copy.sha256(), copy.checksum(), from.contents());
  }
}

package io.clusterrecovery.etcd.internal.snapshot;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.etcd.ClusterIdentity;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.SnapshotEntry;
import io.clusterrecovery.etcd.internal.storage.BoltFormatException;
import io.clusterrecovery.internal.shared.files.PrivateFolder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.ClosedByInterruptException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/**
 * Visits the newest value of each key. One pass finds where keys and values are; a value is read
 * only on demand.
 */
public final class SnapshotEntries {

  private final Snapshot snapshot;
  private final int slots;

  public SnapshotEntries(Snapshot snapshot) {
    this(snapshot, SnapshotComparison.SLOTS);
  }

  SnapshotEntries(Snapshot snapshot, int slots) {
    this.snapshot = snapshot;
    this.slots = slots;
  }

  private record Entry(
      String key, String kind, String name, Supplier<byte[]> stored, OptionalLong comparedPrint)
      implements SnapshotEntry {
    @Override
    public byte[] value() {
      return stored.get();
    }

    @Override
    public boolean isUnchanged() {
      return comparedPrint.isPresent() && comparedPrint.getAsLong() == fingerprint(stored.get());
    }
  }

  public void visit(Optional<Snapshot> other, Consumer<SnapshotEntry> visitor) {
    String prefix =
        snapshot.contents().kubernetes().identity().map(ClusterIdentity::prefix).orElse("");
    try (SnapshotKeys keys = SnapshotKeys.open(snapshot)) {
      Optional<LiveKeys> next = Optional.of(LiveKeys.first(slots));
      while (next.isPresent()) {
        LiveKeys compared = next.get();
        if (other.isPresent()) {
          try (SnapshotKeys others = SnapshotKeys.open(other.get())) {
            SnapshotComparison.filled(compared, others);
          }
        }
        next = visitRange(keys, compared, prefix, visitor).next();
      }
    } catch (IOException | BoltFormatException e) {
      throw unreadable(e);
    }
  }

  /**
   * {@return a table of the range that was visited} It can be less than the range of the compared
   * table.
   */
  private LiveKeys visitRange(
      SnapshotKeys keys, LiveKeys compared, String prefix, Consumer<SnapshotEntry> visitor)
      throws IOException {
    // Both tables get the same keys, so they keep the same range.
    LiveKeys keyExtents = compared.sameRange();
    LiveKeys valueExtents = compared.sameRange();
    keys.forEach((page, stored, deletes) -> {
      long print = stored.fingerprint(page);
      if (deletes) {
        keyExtents.remove(print);
        valueExtents.remove(print);
      } else {
        keyExtents.put(print, keys.extent(page, stored.keyAt(), stored.keySize()));
        valueExtents.put(print, keys.extent(page, stored.valueAt(), stored.valueSize()));
      }
    });
    LongStream.Builder extents = LongStream.builder();
    keyExtents.forEachValue(extents);
    for (long extent : extents.build().sorted().toArray()) {
      byte[] bytes = keys.read(extent);
      long print = fingerprint(bytes);
      String key = new String(bytes, UTF_8);
      ObjectKey object = ObjectKey.of(key, prefix);
      visitor.accept(
          new Entry(
              key,
              object.kind(),
              object.name(),
              () -> readValue(keys, valueExtents.get(print)),
              compared.contains(print)
                  ? OptionalLong.of(compared.get(print))
                  : OptionalLong.empty()));
    }
    return keyExtents;
  }

  private byte[] readValue(SnapshotKeys keys, long extent) {
    try {
      return keys.read(extent);
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  /** Uses the byte order of a page. */
  private static long fingerprint(byte[] bytes) {
    return KeyFingerprint.of(
        ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN), 0, bytes.length);
  }

  private RefusedException unreadable(Exception e) {
    return e instanceof ClosedByInterruptException
        ? refused(
            Code.INTERRUPTED,
            "Reading the snapshot was interrupted.",
            "Run it again when you are ready.",
            e)
        : refused(
            Code.SNAPSHOT_UNREADABLE,
            "The keys of the snapshot %s cannot be read: %s."
                .formatted(PrivateFolder.origin(snapshot.file()), FailureText.of(e)),
            "Inspect the snapshot again: its file has changed.",
            e);
  }
}

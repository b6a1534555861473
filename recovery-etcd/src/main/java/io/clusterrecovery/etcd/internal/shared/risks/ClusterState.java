package io.clusterrecovery.etcd.internal.shared.risks;

import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.SnapshotEntry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The objects of one moment that {@link RiskRules} reads. Immutable. */
public final class ClusterState {
  private final Map<ObjectRef, Item> items = new HashMap<>();
  private final Map<Resource, List<Item>> byResource = new EnumMap<>(Resource.class);

  public ClusterState(Collection<Item> all) {
    all.stream()
        .sorted(Comparator.comparing(item -> item.ref().name()))
        .forEachOrdered(item -> {
          items.put(item.ref(), item);
          byResource.computeIfAbsent(item.ref().resource(), _ -> new ArrayList<>()).add(item);
        });
  }

  /**
   * Reads a snapshot.
   *
   * @param value gives an entry's value, decrypted if the caller can do that
   */
  public static ClusterState read(Snapshot snapshot, Function<SnapshotEntry, byte[]> value) {
    List<Item> all = new ArrayList<>();
    snapshot.forEachEntry(
        entry -> refOf(entry).ifPresent(ref -> all.add(Item.of(ref, value.apply(entry)))));
    return new ClusterState(all);
  }

  private static Optional<ObjectRef> refOf(SnapshotEntry entry) {
    return Resource.of(entry.kind(), entry.name())
        .filter(resource -> entry.key().endsWith(resource.folder() + entry.name()))
        .map(resource -> {
          int end = entry.key().length() - resource.folder().length() - entry.name().length();
          return new ObjectRef(entry.key().substring(0, end), resource, entry.name());
        });
  }

  /** {@return the prefixes of its clusters} */
  public List<String> prefixes() {
    return items.keySet().stream().map(ObjectRef::prefix).distinct().sorted().toList();
  }

  Optional<Item> find(ObjectRef ref) {
    return Optional.ofNullable(items.get(ref));
  }

  boolean has(ObjectRef ref) {
    return items.containsKey(ref);
  }

  /** {@return whether it has that very object, and not just one of its name} */
  boolean hasSame(Item other) {
    return find(other.ref()).filter(own -> own.uid().equals(other.uid())).isPresent();
  }

  /** {@return them by name} */
  List<Item> all(Resource resource) {
    return byResource.getOrDefault(resource, List.of());
  }
}

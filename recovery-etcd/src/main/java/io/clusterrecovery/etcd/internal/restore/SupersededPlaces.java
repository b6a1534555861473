package io.clusterrecovery.etcd.internal.restore;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunId;
import io.clusterrecovery.Secret;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.JsonText;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.history.PastRestore;
import io.clusterrecovery.etcd.internal.host.HostFile;
import io.clusterrecovery.etcd.internal.members.Place;
import io.clusterrecovery.etcd.internal.members.Places;
import io.clusterrecovery.internal.shared.host.Reading;
import io.clusterrecovery.internal.shared.host.RunFolder;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.internal.shared.threads.UnreadNotes;
import java.io.IOException;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The members that the restores on one host have dropped. They can return at any time, when no
 * member list and no site file has them any more. So a restore leaves its list of places in {@code
 * RUN/superseded-places}. The survivor may be lost next, so each new member inherits that list.
 *
 * @param ids those of all dropped members; earlier releases have recorded no more than that
 * @param damaged each such file that cannot be understood, with its host
 */
public record SupersededPlaces(List<Entry> entries, Set<String> ids, List<String> damaged) {
  static final SupersededPlaces NONE = new SupersededPlaces(List.of(), Set.of(), List.of());

  /**
   * One item of the stored list.
   *
   * @param clusterId that of the member's cluster; null if the restore or its release did not know
   *     it
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Entry(
      String id,
      String name,
      List<URI> peerUrls,
      List<URI> clientUrls,
      EtcdMember.Role role,
      @Nullable String clusterId) {
    Entry {
      peerUrls = List.copyOf(peerUrls);
      clientUrls = List.copyOf(clientUrls);
    }

    static Entry of(EtcdMember old, @Nullable String clusterId) {
      return new Entry(
          old.id(), old.name(), old.peerUrls(), old.clientUrls(), old.role(), clusterId);
    }

    boolean hasPlace() {
      return !peerUrls.isEmpty() || !clientUrls.isEmpty();
    }

    EtcdMember member() {
      return new EtcdMember(id, name, peerUrls, clientUrls, role);
    }
  }

  /** A later version may know more of them. */
  private static final ObjectMapper JSON =
      new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

  private static final String INHERITED = RunFolder.ROOT + "/inherited-places";

  /** {@return the records on a host of any member} A failure to read them becomes a note. */
  public static Optional<SupersededPlaces> find(RemoteHost host) {
    return Reading.of(() -> read(host, RestoreMarker.on(host))).orNote(subject(host));
  }

  private static String subject(RemoteHost host) {
    return "which members a restore on %s has dropped".formatted(labelOf(host));
  }

  /**
   * {@return the records on the survivor and on the other members' hosts} The last restore may have
   * been on any of them.
   */
  static SupersededPlaces read(
      RemoteHost survivor, List<RestoreMarker> markers, List<RemoteHost> others) {
    Supplier<List<Optional<SupersededPlaces>>> elsewhere =
        Concurrently.supply(() -> Concurrently.map(others, SupersededPlaces::find));
    return merge(
        Stream.concat(
                Stream.of(read(survivor, markers)),
                elsewhere.get().stream().flatMap(Optional::stream))
            .toList());
  }

  public static SupersededPlaces merge(List<SupersededPlaces> all) {
    return new SupersededPlaces(
        all.stream().flatMap(one -> one.entries().stream()).distinct().toList(),
        all.stream().flatMap(one -> one.ids().stream()).collect(Collectors.toSet()),
        all.stream().flatMap(one -> one.damaged().stream()).distinct().toList());
  }

  /** Reads the records of these restores, unless they were rolled back. */
  static SupersededPlaces read(RemoteHost host, List<RestoreMarker> markers) {
    List<RunId> runs =
        markers.stream()
            .filter(marker -> marker.undoing() != RestoreMarker.Undoing.DONE)
            .map(RestoreMarker::run)
            .toList();
    Supplier<List<List<String>>> ids =
        Concurrently.supply(() -> Concurrently.map(runs, run -> PastRestore.readIds(host, run)));
    List<String> files =
        Stream.concat(runs.stream().map(SupersededPlaces::path), Stream.of(INHERITED)).toList();
    SupersededPlaces stored = merge(Concurrently.map(files, file -> readFile(host, file)));
    return new SupersededPlaces(
        stored.entries(),
        Stream.concat(ids.get().stream().flatMap(List::stream), stored.ids().stream())
            .collect(Collectors.toSet()),
        stored.damaged());
  }

  private static SupersededPlaces readFile(RemoteHost host, String path) {
    Optional<byte[]> content = host.read(path);
    try {
      List<Entry> all =
          content.isEmpty() ? List.of() : List.of(JSON.readValue(content.get(), Entry[].class));
      return new SupersededPlaces(
          all.stream().filter(Entry::hasPlace).toList(),
          all.stream()
              .filter(entry -> !entry.hasPlace())
              .map(Entry::id)
              .collect(Collectors.toSet()),
          List.of());
    } catch (IOException e) {
      UnreadNotes.add(subject(host), path + " is damaged.");
      return new SupersededPlaces(List.of(), Set.of(), List.of(path + " on " + labelOf(host)));
    }
  }

  static void write(RemoteHost host, RunId run, Places places) {
    if (!places.all().isEmpty()) {
      List<Entry> entries =
          places.all().stream()
              .map(Place::member)
              .map(member -> Entry.of(member, places.marks().clusterIds().get(member.id())))
              .toList();
      HostFile.write(host, path(run), Secret.of(JsonText.of(JSON, entries)));
    }
  }

  /** A fenced member has no place to ask, but its id links an older snapshot to this cluster. */
  void handOnTo(RemoteHost newMember) {
    Stream<Entry> fenced =
        ids.stream()
            .filter(id -> entries.stream().noneMatch(entry -> entry.id().equals(id)))
            .sorted()
            .map(id -> new Entry(id, "", List.of(), List.of(), EtcdMember.Role.VOTER, null));
    List<Entry> all = Stream.concat(entries.stream(), fenced).toList();
    HostFile.write(newMember, INHERITED, Secret.of(JsonText.of(JSON, all)));
  }

  private static String path(RunId run) {
    return RunFolder.of(run) + "/superseded-places";
  }

  /** {@return the ids of all dropped members, with a place or without} */
  Set<String> allIds() {
    return Stream.concat(ids.stream(), entries.stream().map(Entry::id)).collect(Collectors.toSet());
  }

  public boolean isEmpty() {
    return entries.isEmpty();
  }

  /**
   * {@return the cluster's id by the ids of members} A founder's id can recur in a later cluster,
   * so all its entries must agree.
   */
  public Map<String, String> clusterIds() {
    Map<String, String> known = new HashMap<>();
    for (Entry entry : entries) {
      String cluster = entry.clusterId();
      if (cluster != null
          && entries.stream()
              .allMatch(
                  other -> !other.id().equals(entry.id()) || cluster.equals(other.clusterId()))) {
        known.put(entry.id(), cluster);
      }
    }
    return known;
  }

  public List<Place> places() {
    return entries.stream()
        .map(Entry::member)
        .distinct()
        .map(old -> new Place(Place.Kind.DROPPED, MemberName.label(old), old, Optional.empty()))
        .toList();
  }
}

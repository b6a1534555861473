package io.clusterrecovery.etcd.internal.restore;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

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
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The members that the restores on one host have dropped. They can return at any time, when no
 * member list and no site file has them any more. So a restore leaves its list of places in {@code
 * RUN/superseded-places}. The survivor may be lost next, so each new member inherits that list.
 *
 * @param ids those of all dropped members; earlier releases have recorded no more than that
 * @param damaged each such file that cannot be understood, with its host
 */
public record SupersededPlaces(List<EtcdMember> members, Set<String> ids, List<String> damaged) {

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
        all.stream().flatMap(one -> one.members().stream()).distinct().toList(),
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
        stored.members(),
        ids.get().stream().flatMap(List::stream).collect(Collectors.toSet()),
        stored.damaged());
  }

  private static SupersededPlaces readFile(RemoteHost host, String path) {
    Optional<byte[]> content = host.read(path);
    try {
      return new SupersededPlaces(
          content.isEmpty()
              ? List.of()
              : List.of(JSON.readValue(content.get(), EtcdMember[].class)),
          Set.of(),
          List.of());
    } catch (IOException e) {
      UnreadNotes.add(subject(host), path + " is damaged.");
      return new SupersededPlaces(List.of(), Set.of(), List.of(path + " on " + labelOf(host)));
    }
  }

  static void write(RemoteHost host, RunId run, Places places) {
    if (!places.all().isEmpty()) {
      List<EtcdMember> members = places.all().stream().map(Place::member).toList();
      HostFile.write(host, path(run), Secret.of(JsonText.of(JSON, members)));
    }
  }

  void handOnTo(RemoteHost newMember) {
    HostFile.write(newMember, INHERITED, Secret.of(JsonText.of(JSON, members)));
  }

  private static String path(RunId run) {
    return RunFolder.of(run) + "/superseded-places";
  }

  public List<Place> places() {
    return members.stream()
        .map(old -> new Place(Place.Kind.DROPPED, MemberName.label(old), old, Optional.empty()))
        .toList();
  }
}

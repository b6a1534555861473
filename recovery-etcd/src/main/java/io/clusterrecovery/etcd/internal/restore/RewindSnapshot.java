package io.clusterrecovery.etcd.internal.restore;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;

import io.clusterrecovery.Code;
import io.clusterrecovery.Poll;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.etcd.SafetySnapshot;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.memberdata.LaterWrites;
import io.clusterrecovery.etcd.internal.members.MemberEvidence;
import io.clusterrecovery.etcd.internal.members.QuorumObservation;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The way back from a rewind: a snapshot with every write that the cluster has acknowledged.
 *
 * <p>A member sends its own database without asking the leader (etcd, {@code Snapshot} in
 * server/etcdserver/api/v3rpc/maintenance.go). So it has to pass a linearizable read first.
 */
final class RewindSnapshot {
  private static final Wait READ =
      Wait.named("a read with quorum before the snapshot", Duration.ofSeconds(30));

  private static final Wait COMPARED =
      Wait.named("the search for writes after the snapshot", Duration.ofMinutes(15));

  /** In the journal, with the number of the attempt: revision, raft index and file. */
  private static final String SAVED = "way-back-";

  private static final String REQUIRED = "way-back-required";
  private static final String WORDS = "the cluster before the rewind";

  private final RestoreSettings settings;
  private final SafetySnapshots files;
  private final RunContext run;

  private record Saved(long revision, long index, Path file) {
    static Saved parse(String text) {
      String[] parts = text.split(" ", 3);
      return new Saved(Long.parseLong(parts[0]), Long.parseLong(parts[1]), Path.of(parts[2]));
    }
  }

  RewindSnapshot(RestoreSettings settings, RunContext run) {
    this.settings = settings;
    this.files = new SafetySnapshots(settings, true);
    this.run = run;
  }

  /** Marks a new run. One that cc16eef2 began may have fenced members without any snapshot. */
  void begin() {
    if (isRequired()) {
      run.once(REQUIRED, () -> "yes");
    }
  }

  private boolean isRequired() {
    return !settings.forces(Setting.WITHOUT_SAFETY_SNAPSHOTS)
        && (RestoreCheckpoint.of(run).isEmpty() || run.remembered(REQUIRED).isPresent());
  }

  List<Refusal> refusals(QuorumObservation seen, Supplier<Set<String>> givenUp) {
    if (!isRequired() || saves().size() > 0 || !readers(seen, givenUp).isEmpty()) {
      return List.of();
    }
    return List.of(
        new Refusal(
            Code.ETCD_UNREACHABLE,
            "A rewind first saves the present state, but no member of the survivor's cluster answers a read with quorum. So a snapshot could lack acknowledged writes.",
            "Bring quorum back; 'recover diagnose' tells how. To rewind without the snapshot that lets you undo it, use %s."
                .formatted(Setting.WITHOUT_SAFETY_SNAPSHOTS)));
  }

  /** Saves the present state while there is quorum. Otherwise the earlier snapshot stays. */
  void renew(QuorumObservation seen, Supplier<Set<String>> givenUp) {
    List<URI> readers = readers(seen, givenUp);
    if (settings.forces(Setting.WITHOUT_SAFETY_SNAPSHOTS) || readers.isEmpty()) {
      return;
    }
    Map.Entry<URI, Long> source = run.await(READ, () -> source(readers));
    Optional<Saved> newer = last().filter(saved -> saved.revision() > source.getValue());
    if (newer.isPresent()) {
      throw refused(
          Code.PLAN_DRIFTED,
          "etcd is at revision %s, but this run has saved revision %s in %s. So the data was replaced meanwhile."
              .formatted(source.getValue(), newer.get().revision(), newer.get().file()),
          "Keep that file, roll this run back, and plan the rewind again.");
    }
    Snapshot saved =
        files.replaceBefore(
            EtcdEndpoints.of(settings.etcd()).preferring(List.of(source.getKey())).asCluster(),
            run);
    OldDataWatch.recordUpTo(saved.contents().revision(), run);
    Path kept = files.protect(saved.file());
    saves()
        .add(
            "%s %s %s"
                .formatted(saved.contents().revision(), saved.contents().consistentIndex(), kept));
  }

  /** A member of a second cluster passes the read too. */
  private List<URI> readers(QuorumObservation seen, Supplier<Set<String>> givenUp) {
    return seen.members().stream()
        .filter(m -> m.client() == MemberEvidence.ClientAnswer.READ_SUCCEEDED)
        .filter(m -> givenUp.get().stream().noneMatch(name -> MemberName.means(name, m.member())))
        .flatMap(m ->
            m.standing() == MemberEvidence.Standing.SURVIVOR
                ? Stream.of(EtcdEndpoints.of(settings.etcd()).first())
                : m.member().clientUrls().stream())
        .distinct()
        .toList();
  }

  /** Prefers the survivor, whose endpoint the caller has given, unless nobody has written to it. */
  private Poll<Map.Entry<URI, Long>> source(List<URI> readers) {
    URI survivor = EtcdEndpoints.of(settings.etcd()).first();
    List<Map.Entry<URI, Long>> revisions =
        Concurrently.map(readers, this::read).stream().flatMap(Optional::stream).toList();
    return revisions.stream()
        .filter(one -> one.getKey().equals(survivor) && one.getValue() > 1)
        .findFirst()
        .or(() -> revisions.stream().max(Map.Entry.comparingByValue()))
        .map(Poll::done)
        .orElseGet(() -> Poll.notYet("the read fails at " + readers));
  }

  private Optional<Map.Entry<URI, Long>> read(URI endpoint) {
    try (EtcdClient client = EtcdEndpoints.of(settings.etcd()).connect(endpoint)) {
      client.linearizableRead();
      return Optional.of(Map.entry(endpoint, client.status().revision()));
    } catch (EtcdCallException e) {
      return Optional.empty();
    }
  }

  /** Names the snapshot, and any writes that it lacks. All members are fenced by now. */
  void report() {
    if (settings.forces(Setting.WITHOUT_SAFETY_SNAPSHOTS)) {
      return;
    }
    SafetySnapshot saved = result();
    List<String> tasks = new ArrayList<>();
    saved
        .file()
        .ifPresent(file ->
            tasks.add(
                "Keep the snapshot from before the rewind (revision %s) as long as you may want to go back: %s"
                    .formatted(saved.revision(), file)));
    // A later attempt may find the data moved aside, so the run remembers what it has found.
    String key = SAVED + saves().size() + "-lacks";
    String later =
        run.remembered(key)
            .or(() -> last().map(one -> run.await(COMPARED, () -> Poll.done(laterWrites(one)))))
            .orElse(saved.file().isPresent() ? "an earlier release saved it without a check" : "");
    if (!later.isEmpty()) {
      run.once(key, () -> later);
      tasks.add(
          "Keep the members' old data too. The snapshot from before the rewind may lack acknowledged writes: %s."
              .formatted(later));
    }
    run.remainsFor("way back from the rewind", tasks);
  }

  private String laterWrites(Saved saved) {
    Map<String, RemoteHost> hosts = new TreeMap<>(settings.memberHosts());
    hosts.put(settings.memberName(), settings.survivor());
    return Concurrently.map(
            List.copyOf(hosts.entrySet()),
            host ->
                LaterWrites.on(host.getValue(), settings.method(), saved.revision(), saved.index())
                    .map(found -> host.getKey() + " " + found))
        .stream()
        .flatMap(Optional::stream)
        .collect(Collectors.joining("; "));
  }

  /** {@return the newest snapshot of any attempt} */
  SafetySnapshot result() {
    return last()
        .map(saved -> new SafetySnapshot(Optional.of(saved.file()), saved.revision(), WORDS))
        .orElseGet(() -> files.keptBefore(run, WORDS));
  }

  private Optional<Saved> last() {
    return saves().last().map(Saved::parse);
  }

  private JournalSeries saves() {
    return new JournalSeries(run, SAVED);
  }
}

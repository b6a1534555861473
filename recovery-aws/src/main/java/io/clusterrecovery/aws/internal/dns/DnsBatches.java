package io.clusterrecovery.aws.internal.dns;

import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunHistory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The batches that this run handed in for these records, kept in its journal: after a crash the
 * zone holds what is wanted, but the name servers may not, nor may resolvers have forgotten.
 */
public final class DnsBatches {
  private static final Pattern INTENT = Pattern.compile("/edits \\d+ of (\\S+) for ");

  /** The API reference of ChangeResourceRecordSets: "generally … within 60 seconds". */
  private static final Duration USUAL_SYNC = Duration.ofSeconds(60);

  private final RunContext run;
  private final String records;

  /**
   * @param records tells this update from others, and is the same in each attempt
   */
  DnsBatches(RunContext run, String zoneId, List<?> records) {
    this.run = run;
    byte[] names = records.toString().getBytes(StandardCharsets.UTF_8);
    this.records =
        " of %s for %s records %s".formatted(zoneId, records.size(), UUID.nameUUIDFromBytes(names));
  }

  static DnsBatches of(RunContext run, String zoneId, DnsSettings settings, DnsDecision decision) {
    // The records that a replacement finds can differ from attempt to attempt.
    Map<String, String> replacements = settings.leaving().replacements();
    return new DnsBatches(
        run,
        zoneId,
        replacements.isEmpty()
            ? decision.held().stream().map(DnsDecision.Held::id).toList()
            : List.of(replacements, settings.records()));
  }

  /**
   * One batch.
   *
   * @param id what Route 53 calls it
   * @param oldTtl the longest TTL, in seconds, of the records it replaced
   */
  record Batch(String id, long oldTtl) {
    private static Batch of(String kept) {
      String[] part = kept.split(" ", -1);
      return new Batch(part[0], Long.parseLong(part[1]));
    }

    private String kept() {
      return id + " " + oldTtl;
    }
  }

  /** Every batch so far, the first one first. */
  List<Batch> all() {
    return numbered(this::key).stream().map(Batch::of).toList();
  }

  /** Keeps what is about to be handed in, so that it can be undone however the run goes on. */
  void intend(List<DnsEdit> edits) {
    String _ = run.once(intent(numbered(this::intent).size() + 1), () -> RecordText.of(edits));
  }

  /**
   * This run's last edit of each record. To be asked once all records are known to be as wanted: an
   * intent alone does not say that it was carried out.
   */
  List<DnsEdit> edits() {
    Map<RecordId, DnsEdit> last = new LinkedHashMap<>();
    numbered(this::intent)
        .forEach(text -> RecordText.parse(text).forEach(edit -> last.put(edit.id(), edit)));
    return List.copyOf(last.values());
  }

  /** {@return the edits of another run in a zone, each from its first value to its last} */
  public static List<DnsEdit> editsOf(RunHistory other, String zoneId) {

    Map<RecordId, DnsEdit> whole = new LinkedHashMap<>();
    other.remembered().entrySet().stream()
        .filter(value -> zoneIn(value.getKey()).anyMatch(zoneId::equals))
        .flatMap(value -> RecordText.parse(value.getValue()).stream())
        .forEach(edit ->
            whole.merge(
                edit.id(),
                edit,
                (first, last) -> new DnsEdit(first.id(), first.before(), last.after())));
    return List.copyOf(whole.values());
  }

  /** {@return the ids of the zones in which another run has edited only names of that domain} */
  public static List<String> zonesOf(RunHistory other, String domain) {
    return other.remembered().keySet().stream()
        .flatMap(DnsBatches::zoneIn)
        .distinct()
        .filter(id ->
            editsOf(other, id).stream()
                .allMatch(edit -> DnsNames.within(domain, edit.id().name()).isPresent()))
        .toList();
  }

  private static Stream<String> zoneIn(String key) {
    return INTENT.matcher(key).results().map(found -> found.group(1));
  }

  private List<String> numbered(IntFunction<String> key) {
    return IntStream.iterate(1, n -> n + 1)
        .mapToObj(n -> run.remembered(key.apply(n)))
        .takeWhile(Optional::isPresent)
        .flatMap(Optional::stream)
        .toList();
  }

  /** Keeps the batch that was handed in, as the last one. */
  void add(Batch batch) {
    String _ = run.once(key(all().size() + 1), batch::kept);
  }

  boolean inSync(Batch batch) {
    return run.remembered(syncKey(batch)).isPresent();
  }

  /** Keeps the time of a look that has found the batch in sync before a step waits for it. */
  void noteSync(Batch batch) {
    String _ = run.once(noteKey(batch), this::now);
  }

  /** Until when resolvers may give the old answers: from when it was first seen in sync. */
  Instant staleUntil(Batch batch) {
    String synced =
        run.once(syncKey(batch), () -> run.remembered(noteKey(batch)).orElseGet(this::now));
    return Instant.parse(synced).plusSeconds(batch.oldTtl());
  }

  /**
   * The same for intended edits that are in the zone without a batch to ask about: the answer got
   * lost, or a person has made them. Empty if the run has intended none.
   */
  Optional<Instant> staleUntilWithoutAnswer() {
    return edits().stream()
        .map(edit -> edit.before().map(RecordSeen::ttl).orElse(0L))
        .max(Comparator.naturalOrder())
        .map(ttl ->
            Instant.parse(run.once("found applied" + records, this::now))
                .plus(USUAL_SYNC)
                .plusSeconds(ttl));
  }

  private String intent(int number) {
    return "edits " + number + records;
  }

  private String key(int number) {
    return "batch " + number + records;
  }

  private String now() {
    return run.clock().now().toString();
  }

  private static String noteKey(Batch batch) {
    return "first seen in sync " + batch.id();
  }

  private static String syncKey(Batch batch) {
    return "in sync " + batch.id();
  }
}

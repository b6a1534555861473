package io.clusterrecovery.backup;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;

import io.clusterrecovery.Clock;
import io.clusterrecovery.Code;
import io.clusterrecovery.Printable;
import io.clusterrecovery.backup.internal.archive.Segment;
import io.clusterrecovery.backup.internal.archive.SegmentBody;
import io.clusterrecovery.backup.internal.archive.SegmentHeader;
import io.clusterrecovery.backup.internal.archive.SigningKey;
import io.clusterrecovery.etcd.internal.shared.ChangeFeed;
import io.clusterrecovery.etcd.internal.snapshot.KeyChange;
import io.clusterrecovery.internal.shared.files.Sha256;
import java.io.IOException;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Cuts one member's changes into segments that lead on from a chain's end. Each call throws a
 * {@link ChainEnd.ReachedException} if they cannot, and a refusal if the member fails. Not
 * thread-safe.
 */
final class SegmentCutter implements AutoCloseable {
  /**
   * A segment ends after the revision that fills so much, which bounds the memory of all readers.
   */
  private static final int FULL = 8 << 20;

  /** A member that has a revision sends it within a moment. */
  private static final Duration STALLED = Duration.ofSeconds(15);

  /**
   * The first point waits for the backup's last revision, so that the chain knows its history from
   * the start. That may never come: a restore raises the revision without a change.
   */
  private static final Duration REPEATED = Duration.ofSeconds(2);

  private static final String OTHER_HISTORY = "etcd has another history now, as after a restore";

  private final ChangeFeed feed;
  private final List<String> recipients;
  private final SigningKey key;
  private final Clock clock;
  private final Sink sink;
  private final MessageDigest ofRevision = Sha256.newDigest();
  private ChainEnd end;
  private SegmentBody.@Nullable Writer body;
  private boolean hasEncrypted;

  /** The last revision that has come whole. */
  private long revision;

  private byte @Nullable [] lastChanges;
  private boolean withinRevision;

  /** Whether the chain's last revision has come again, or has been passed. */
  private boolean joined;

  /** Stores segments. */
  interface Sink {
    /** Is told whether the segment has a value that an API server has encrypted. */
    void save(Segment segment, boolean hasEncrypted) throws IOException;

    /** Hears of a key that the backup is not known to hold. The chain ends before its value. */
    void meet(String encryptionKey);
  }

  /** Begins with the chain's last revision once more, to see that etcd has the same history. */
  SegmentCutter(
      ChangeFeed feed,
      ChainEnd end,
      List<String> recipients,
      SigningKey key,
      Clock clock,
      Sink sink) {
    this.feed = feed;
    this.end = end;
    this.recipients = recipients;
    this.key = key;
    this.clock = clock;
    this.sink = sink;
    this.revision = end.revision();
    feed.beginAt(revision);
  }

  /** Waits for the first change, unless {@link #reach} will. Call this before all else. */
  void join() throws IOException {
    Optional<ChangeFeed.Fed> first = awaitsProof() ? Optional.empty() : next(REPEATED);
    if (first.isPresent()) {
      take(first.get());
    }
  }

  /** Takes the changes that come in this time. */
  void collect(Duration time) throws IOException {
    Duration until = clock.elapsed().plus(time);
    for (Duration left = time; left.isPositive(); left = until.minus(clock.elapsed())) {
      Optional<ChangeFeed.Fed> fed = next(left);
      if (fed.isPresent()) {
        take(fed.get());
      }
    }
  }

  /**
   * Takes the changes up to a position that was asked for after the last call.
   *
   * @return whether there are any that no point has yet
   */
  boolean reach(ChangeFeed.Position wanted) throws IOException {
    if (wanted.revision() < end.revision()) {
      throw new ChainEnd.ReachedException(OTHER_HISTORY);
    }
    while (revision < wanted.revision() || withinRevision || awaitsProof()) {
      take(
          next(STALLED)
              .orElseThrow(() ->
                  awaitsProof()
                      ? new ChainEnd.ReachedException(
                          "etcd does not send its last saved revision again")
                      : refused(
                          Code.ETCD_UNREACHABLE,
                          "etcd has sent no change for %s seconds, although it has later ones."
                              .formatted(STALLED.toSeconds()),
                          "Look at etcd's log.")));
    }
    return body != null;
  }

  private boolean awaitsProof() {
    return !joined && !end.lastChanges().isEmpty();
  }

  private Optional<ChangeFeed.Fed> next(Duration limit) {
    try {
      return feed.next(limit);
    } catch (ChangeFeed.CompactedException e) {
      throw new ChainEnd.ReachedException(
          "etcd has compacted the changes after revision " + revision);
    }
  }

  private void take(ChangeFeed.Fed fed) throws IOException {
    KeyChange change = fed.change();
    boolean again = !joined && change.revision() == revision;
    if (!again && (awaitsProof() || change.revision() != revision + 1)) {
      throw new ChainEnd.ReachedException(OTHER_HISTORY);
    }
    // On the backup itself, that revision is saved too, and a restore compares it with the
    // snapshot.
    if (!awaitsProof()) {
      add(change, again);
    }
    ofRevision.update((byte) (change.deletes() ? 1 : 0));
    ofRevision.update(change.keyValue());
    withinRevision = !fed.endsRevision();
    if (fed.endsRevision()) {
      lastChanges = ofRevision.digest();
      if (awaitsProof() && !key.fingerprint(lastChanges).equals(end.lastChanges())) {
        throw new ChainEnd.ReachedException(OTHER_HISTORY);
      }
      joined = true;
      revision = change.revision();
    }
  }

  private void add(KeyChange change, boolean inBackup) throws IOException {
    Optional<String> needed = change.encryptionKey().filter(_ -> !inBackup);
    if (needed.isPresent() && !end.encryptionKeys().contains(needed.get())) {
      sink.meet(needed.get());
      throw new ChainEnd.ReachedException(
          "it is not known to have the encryption key " + Printable.line(needed.get()));
    }
    // Only now is it sure that this segment is not the last of its period.
    if (!withinRevision && body != null && body.plainLength() >= FULL) {
      cut(0, clock.now(), false);
    }
    hasEncrypted |= needed.isPresent();
    SegmentBody.Writer open = open();
    open.add(change);
    if (open.sealedLength() > Segment.LARGEST - FULL) {
      throw new ChainEnd.ReachedException(
          "revision %s is too large for a segment".formatted(change.revision()));
    }
  }

  private SegmentBody.Writer open() throws IOException {
    if (body == null) {
      body = new SegmentBody.Writer(recipients);
    }
    return body;
  }

  /** Saves the point that {@link #reach} has reached. That position was known at this time. */
  void savePoint(ChangeFeed.Position reached, Instant asked) throws IOException {
    cut(reached.raftIndex(), asked, true);
  }

  private void cut(long raftIndex, Instant asked, boolean whole) throws IOException {
    SegmentHeader header =
        new SegmentHeader(
            end.backup().name(),
            end.digest(),
            Collections.max(List.of(asked, end.backup().time()))
                .truncatedTo(ChronoUnit.SECONDS)
                .plusSeconds(1),
            revision,
            raftIndex,
            whole,
            lastChanges == null ? end.lastChanges() : key.fingerprint(lastChanges),
            end.encryptionKeys());
    SegmentBody.Writer full = open();
    Segment segment = full.finish(header, feed.findSeconds(full.leases()), key);
    body = null;
    sink.save(segment, hasEncrypted);
    hasEncrypted = false;
    end = end.after(segment);
  }

  @Override
  public void close() throws IOException {
    if (body != null) {
      body.close();
    }
  }
}

package io.clusterrecovery.backup;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;
import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.backup.internal.archive.Segment;
import io.clusterrecovery.backup.internal.archive.SegmentName;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.internal.shared.threads.DaemonThreads;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.ObjLongConsumer;

/**
 * Reads the segments of a path, the newest first, and proves each before it hands it on. Only the
 * first needs its signature checked, by the backup's signer: each names the digest of the next.
 */
record ChainReader(BackupStore store, Chain chain, RunContext run) {
  private static final int MOST_AT_ONCE = 32;
  private static final long MEMORY = 32 << 20;

  /** A segment's file, or what is wrong with it. */
  private record Fetched(Optional<Segment> segment, String fault) {}

  /**
   * {@return the chain with a further fault; empty if the whole path is sound}
   *
   * @param receiver gets each segment, and the revision that its predecessor ends with
   * @throws RefusedException if the store does not give a file that it has
   */
  Optional<Chain> findFault(List<SegmentName> path, ObjLongConsumer<Segment> receiver) {
    LongSummaryStatistics lengths = path.stream().mapToLong(this::lengthOf).summaryStatistics();
    int atOnce = Math.clamp(MEMORY / Math.max(1, lengths.getMax()), 2, MOST_AT_ONCE);
    PercentReporter meter =
        new PercentReporter(run, "the changes", "this machine", lengths.getSum());
    Deque<CompletableFuture<Fetched>> coming = new ArrayDeque<>();
    String wanted = "";
    long done = 0;
    try (ExecutorService threads =
        Executors.newFixedThreadPool(atOnce, DaemonThreads.named("segments"))) {
      for (int i = 0; i < path.size(); i++) {
        while (coming.size() < Math.min(atOnce, path.size() - i)) {
          SegmentName later = path.get(i + coming.size());
          coming.add(CompletableFuture.supplyAsync(() -> fetch(later), threads));
        }
        Fetched fetched = Concurrently.join(coming.remove());
        Optional<String> fault = judge(fetched, wanted, i + 1 == path.size());
        if (fault.isPresent()) {
          return Optional.of(chain.with(path.get(i), fault.get()));
        }
        Segment segment = fetched.segment().orElseThrow();
        receiver.accept(
            segment, i + 1 < path.size() ? path.get(i + 1).revision() : chain.base().revision());
        wanted = segment.header().previous();
        done += lengthOf(path.get(i));
        meter.accept(done);
      }
    }
    return Optional.empty();
  }

  /** {@return the chain with all faults that lie on the way to that limit} Decrypts nothing. */
  Chain prove(Instant limit) {
    Chain known = chain;
    for (Optional<Chain> worse = Optional.of(known); worse.isPresent(); ) {
      known = worse.get();
      worse = new ChainReader(store, known, run).findFault(known.pathTo(limit), (_, _) -> {});
    }
    return known;
  }

  /** {@return the chain with the faults at its end} Reads back only to the last sound point. */
  Chain proveEnd() {
    Chain known = chain;
    for (List<SegmentName> path = known.pathTo(Instant.MAX);
        !path.isEmpty();
        path = known.pathTo(Instant.MAX)) {
      Optional<String> fault = judge(fetch(path.getFirst()), "", false);
      if (fault.isEmpty()) {
        break;
      }
      known = known.with(path.getFirst(), fault.get());
    }
    return known;
  }

  /** {@return a segment, if the backup's signer has signed it} Does not read its predecessors. */
  Optional<Segment> findSigned(SegmentName name) {
    Fetched fetched = fetch(name);
    return judge(fetched, "", false).isEmpty() ? fetched.segment() : Optional.empty();
  }

  private Optional<String> judge(Fetched fetched, String wanted, boolean oldest) {
    if (fetched.segment().isEmpty()) {
      return Optional.of(fetched.fault());
    }
    Segment segment = fetched.segment().get();
    if (wanted.isEmpty()
        ? !segment.isSignedBy(chain.base().signer())
        : !segment.digest().equals(wanted)) {
      return Optional.of("is not signed by the backup's signer");
    }
    return oldest && !segment.header().previous().equals(chain.base().sha256())
        ? Optional.of("belongs to another backup")
        : Optional.empty();
  }

  private long lengthOf(SegmentName name) {
    return requireNonNull(chain.lengths().get(name));
  }

  private Fetched fetch(SegmentName name) {
    if (lengthOf(name) > Segment.LARGEST) {
      return new Fetched(Optional.empty(), "is larger than a segment can be");
    }
    byte[] file;
    try (InputStream in = store.read(name.toString())) {
      file = in.readNBytes((int) lengthOf(name));
    } catch (IOException e) {
      throw unread(name, StoredBackup.unreadable(store, name.toString(), e));
    } catch (RefusedException e) {
      if (e.code() == Code.BACKUP_MISSING) {
        return new Fetched(Optional.empty(), "is gone");
      }
      throw unread(name, e);
    }
    try {
      return new Fetched(Optional.of(Segment.parse(name, file)), "");
    } catch (IllegalArgumentException e) {
      return new Fetched(Optional.empty(), "is damaged: " + FailureText.of(e));
    }
  }

  /** A segment that could not be read may be sound, so it does not end the chain. */
  private RefusedException unread(SegmentName name, RefusedException e) {
    return StoredBackup.isOfOneFile(e)
        ? refused(e.code(), e.found(), e.next() + " " + doWithout(name, chain), e)
        : e;
  }

  /** {@return the advice that leaves a segment and all later ones out} */
  static String doWithout(SegmentName name, Chain chain) {
    Instant before = Collections.max(List.of(name.time().minusSeconds(1), chain.base().time()));
    return "To do without the changes from there on, use %s."
        .formatted(Setting.AT.with(before.toString()));
  }
}

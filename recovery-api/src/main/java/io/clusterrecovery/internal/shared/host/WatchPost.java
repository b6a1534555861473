package io.clusterrecovery.internal.shared.host;

import static io.clusterrecovery.internal.shared.host.PortRecord.longer;

import io.clusterrecovery.internal.shared.host.Lookout.Outcome;
import io.clusterrecovery.internal.shared.host.PortProbe.Place;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The attempts of a {@link PortWatch} from one lookout, and their records. Thread-safe. */
final class WatchPost {
  private static final Logger LOG = LoggerFactory.getLogger(PortWatch.class);

  /** A routine attempt begins shortly before the last one ends. */
  private static final Duration PACE = Duration.ofMillis(2500);

  private static final int MOST_ROUTINE_AT_ONCE = 2;

  /** The routine ends when nobody has asked for so long, as at a forgotten prompt. */
  private static final Duration IDLE_LIMIT = Duration.ofMinutes(10);

  /** Where each attempt is quicker than this, a record would save no time. */
  private static final Duration QUICK = Duration.ofMillis(500);

  /** The threads of one look ask within this time. They share a command: sshd allows only few. */
  private static final Duration GATHERING = Duration.ofMillis(40);

  private final PortWatch watch;
  private final Lookout lookout;
  private final Map<Place, PortRecord> records = new HashMap<>();
  private final Semaphore routineSlots = new Semaphore(MOST_ROUTINE_AT_ONCE);
  private @Nullable Gathering gathering;
  private @Nullable Duration roundTrip;
  private Duration lastAsked = Duration.ZERO;
  private Duration sleptBefore = Duration.ZERO;
  private boolean slow;
  private boolean routine;

  /** The questions that share the next attempt. */
  private static final class Gathering {
    private final Set<Place> ports = new LinkedHashSet<>();
    private final CompletableFuture<Boolean> made = new CompletableFuture<>();
    private Duration time = Duration.ZERO;
  }

  WatchPost(PortWatch watch, Lookout lookout) {
    this.watch = watch;
    this.lookout = lookout;
  }

  /** See {@link PortWatch#ask}. After a gap, the second attempt takes the whole limit. */
  Map<Place, Outcome> ask(List<Place> ports, Duration limit) {
    Duration asked = watch.now();
    Duration grace = watch.grace();
    Map<Place, Outcome> answers = new HashMap<>();
    List<Place> open = new ArrayList<>(new LinkedHashSet<>(ports));
    Duration time = longer(grace, left(open, limit));
    while (!open.isEmpty()) {
      share(open, time);
      open.forEach(port ->
          find(port)
              .filter(record -> record.answers(asked, limit, grace))
              .ifPresent(record -> answers.put(port, record.outcome())));
      open.removeAll(answers.keySet());
      time = longer(longer(grace, limit), PortProbe.SILENCE);
    }
    return answers;
  }

  /** Begins to watch those ports that the routine does not try yet. */
  synchronized void begin(List<Place> ports) {
    List<Place> fresh =
        ports.stream()
            .filter(port -> find(port).filter(record -> record.outcome() != Outcome.OPEN).isEmpty())
            .toList();
    lastAsked = watch.now();
    if (!fresh.isEmpty()) {
      watch.start(() -> attemptUnasked(fresh));
    }
  }

  synchronized Optional<PortRecord> find(Place port) {
    return Optional.ofNullable(records.get(port));
  }

  /** {@return the time of a command without its wait, if an attempt has shown that} */
  synchronized Optional<Duration> roundTrip() {
    return Optional.ofNullable(roundTrip);
  }

  private synchronized Duration left(List<Place> ports, Duration limit) {
    lastAsked = watch.now();
    forgetAfterSleep();
    return ports.stream()
        .map(port -> find(port).map(record -> record.left(lastAsked, limit)).orElse(limit))
        .reduce(Duration.ZERO, PortRecord::longer);
  }

  /** The first asker makes the attempt. If that fails, each other one makes its own. */
  private void share(List<Place> ports, Duration time) {
    Gathering shared;
    boolean first;
    boolean waits;
    synchronized (this) {
      waits = slow;
      first = gathering == null;
      shared = gathering == null ? new Gathering() : gathering;
      shared.ports.addAll(ports);
      shared.time = longer(shared.time, time);
      gathering = waits ? shared : null;
    }
    if (!first) {
      if (!Concurrently.join(shared.made)) {
        attempt(ports, time);
      }
      return;
    }
    try {
      if (waits) {
        gather();
      }
      attempt(List.copyOf(shared.ports), shared.time);
      shared.made.complete(true);
    } finally {
      shared.made.complete(false);
    }
  }

  private void gather() {
    try {
      watch.pause(GATHERING);
    } finally {
      synchronized (this) {
        gathering = null;
      }
    }
  }

  private void attempt(List<Place> ports, Duration time) {
    // Not every host's timeout(1) takes fractions.
    int seconds = Math.toIntExact(Math.ceilDiv(time.toMillis(), 1000));
    Duration begun = watch.now();
    Duration slept = watch.slept();
    try {
      Lookout.Attempt made = lookout.tryPorts(ports, seconds);
      Duration ended = watch.now();
      LOG.debug("{} has tried for {} s: {}", lookout, seconds, made);
      if (watch.slept().equals(slept)) {
        record(made, begun, Duration.ofSeconds(seconds), ended);
      } else {
        forget();
      }
    } catch (RuntimeException e) {
      forget();
      throw e;
    }
  }

  private synchronized void forgetAfterSleep() {
    if (!watch.slept().equals(sleptBefore)) {
      sleptBefore = watch.slept();
      forget();
    }
  }

  /** After a gap all starts from zero. The routine rests, so that it repeats no failed login. */
  private synchronized void forget() {
    records.values().removeIf(PortRecord::isSilent);
  }

  private synchronized void record(
      Lookout.Attempt made, Duration begun, Duration waited, Duration ended) {
    forgetAfterSleep();
    made.outcomes()
        .forEach((port, outcome) ->
            records.merge(port, PortRecord.of(outcome, begun, waited, ended), PortRecord::then));
    Duration extra = made.took().minus(waited);
    if (made.outcomes().containsValue(Outcome.LATE)
        && (roundTrip == null || extra.compareTo(roundTrip) < 0)) {
      roundTrip = extra;
    }
    slow |= made.took().compareTo(QUICK) >= 0 && hasSilentPort();
    if (slow && !routine && hasSilentPort()) {
      routine = true;
      watch.start(this::keepWatch);
    }
  }

  private synchronized boolean hasSilentPort() {
    return records.values().stream().anyMatch(PortRecord::isSilent);
  }

  private void keepWatch() {
    for (List<Place> ports = due(); !ports.isEmpty(); ports = due()) {
      List<Place> tried = ports;
      if (routineSlots.tryAcquire()) {
        watch.start(() -> {
          try {
            attemptUnasked(tried);
          } finally {
            routineSlots.release();
          }
        });
      }
      watch.pause(PACE);
    }
  }

  /**
   * {@return the ports for a routine attempt; none if the routine ends} An open port is left alone:
   * sshd punishes connections without a login (PerSourcePenalties in sshd_config(5)).
   */
  private synchronized List<Place> due() {
    routine = hasSilentPort() && watch.now().minus(lastAsked).compareTo(IDLE_LIMIT) < 0;
    return records.entrySet().stream()
        .filter(one -> routine && one.getValue().outcome() != Outcome.OPEN)
        .map(Map.Entry::getKey)
        .toList();
  }

  /** If the failure lasts, the next question meets it too, and tells it. */
  private void attemptUnasked(List<Place> ports) {
    try {
      attempt(ports, PortProbe.SILENCE);
    } catch (RuntimeException e) {
      LOG.debug("the watch has a gap", e);
    }
  }
}

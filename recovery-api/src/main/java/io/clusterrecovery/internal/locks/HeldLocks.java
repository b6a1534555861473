package io.clusterrecovery.internal.locks;

import io.clusterrecovery.Change;
import io.clusterrecovery.Clock;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.preflight.FleetResult;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.host.Labeled;
import io.clusterrecovery.internal.shared.host.LockProof;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The locks that one attempt of a run holds, and the proof that it still does. Thread-safe.
 *
 * <p>Hosts are locked in the order of their names, if they can be reached. Before each change, the
 * run reads its locks, and at least one host must answer, except for the undo of a failed change.
 * If a lock is missing, taken over, or renewed by a resume elsewhere, the run fails, and undoes
 * nothing.
 *
 * <p>Each command as root also proves its own host's lock. After more than 15 s without a proof, as
 * on a laptop that has slept, the next command reads the other locks first. A command on a thread
 * of the caller's own pool carries no proof, and one that has passed its proof is not stopped.
 *
 * <p>A takeover also ends the other run's locks on masters that the new run does not change. A
 * discard, a renewal, and a change of masters on OpenShift 4.12 or later take only the locks of
 * their own hosts.
 */
final class HeldLocks implements LockProof.Locks {
  /** Shorter than a person needs to notice a stalled run and take it over. */
  private static final Duration LONG_PAUSE = Duration.ofSeconds(15);

  private final Clock clock;
  private final AtomicReference<Instant> lastProof;
  private final String token = UUID.randomUUID().toString();
  private final Map<String, Held> held = new ConcurrentSkipListMap<>();

  /** The hosts that have not answered a proof. A dead host must not delay each later change. */
  private final Set<String> silent = ConcurrentHashMap.newKeySet();

  /** Operations by themselves that share a context share its locks, until the last one ends. */
  private final AtomicInteger operations = new AtomicInteger();

  private volatile @Nullable Supplier<RecoveryException> loss;

  private record Held(HostLock lock, String text) {}

  HeldLocks(Clock clock) {
    this.clock = clock;
    this.lastProof = new AtomicReference<>(clock.now());
  }

  String token() {
    return token;
  }

  void add(HostLock lock, String text) {
    if (held.isEmpty()) {
      lastProof.set(clock.now());
    }
    held.put(lock.host().name(), new Held(lock, text));
  }

  /** Leaves a lock on its host, and returns whether it was held. */
  boolean forget(String host) {
    silent.remove(host);
    return held.remove(host) != null;
  }

  void forgetAll() {
    held.keySet().forEach(this::forget);
  }

  /** {@return whether this attempt, or an earlier one, has locked the host} */
  boolean has(String host) {
    return held.containsKey(host);
  }

  /** {@return the text of a lock that this very attempt has set} */
  Optional<String> ownText(String host) {
    return Optional.ofNullable(held.get(host)).map(Held::text).filter(text -> text.contains(token));
  }

  void beginOperation() {
    if (operations.getAndIncrement() == 0) {
      loss = null;
    }
  }

  /** {@return whether it was the last one} */
  boolean endOperation() {
    return operations.decrementAndGet() == 0;
  }

  @Override
  public Optional<LockProof> proofFor(String transport) {
    requireNoneLost();
    Optional<RemoteHost> there =
        held.values().stream()
            .map(Held::lock)
            .filter(lock -> lock.transport().equals(Optional.of(transport)))
            .findFirst()
            .map(HostLock::host);
    there.map(RemoteHost::name).ifPresent(this::proveAfterPause);
    return there.map(host -> proofOn(Labeled.labelOf(host)));
  }

  /**
   * A takeover cannot end the lock of a host that it does not reach or know. So that lock alone
   * proves nothing to a run that may have slept. The time of day counts, because Linux stops the
   * monotonic clock while a laptop is suspended (clock_gettime(2)).
   */
  private void proveAfterPause(String host) {
    Instant now = clock.now();
    if (lastProof.getAndSet(now).plus(LONG_PAUSE).isBefore(now)) {
      proveBesides(host);
    }
  }

  /**
   * Reads the locks, unless the change is declared to be made by commands, and their transport
   * carries the proof.
   *
   * @param afterFailure whether the step's last change has failed. The death of the only locked
   *     host must not prevent the undo of that change
   */
  void prove(Change change, boolean byCommands, boolean afterFailure) {
    requireNoneLost();
    Held there = held.get(change.on());
    if (byCommands && there != null && there.lock().transport().isPresent()) {
      return;
    }
    lastProof.set(clock.now());
    List<String> own = held.keySet().stream().filter(host -> ownText(host).isPresent()).toList();
    FleetResult<String> seen =
        read(host ->
            own.contains(host)
                && (!silent.contains(host) || host.equals(change.on()) || silent.containsAll(own)));
    seen.results().forEach(this::requireOwn);
    if (!afterFailure && seen.results().isEmpty() && !seen.failures().isEmpty()) {
      RecoveryException why = seen.failures().values().iterator().next();
      throw Refusals.refused(
          why.code(),
          "The run cannot prove that it still owns any of its locks. " + why.found(),
          why.next(),
          why);
    }
  }

  void proveBesides(String changed) {
    read(host -> !host.equals(changed) && ownText(host).isPresent() && !silent.contains(host))
        .results()
        .forEach(this::requireOwn);
  }

  /** The script that has set the lock has the last word: a caller's stub may have no files. */
  private void requireOwn(String host, String seen) {
    Held own = held.get(host);
    if (own != null && !seen.contains(token)) {
      own.lock()
          .set(own.text(), own.text())
          .ifPresent(proofOn(Labeled.labelOf(own.lock().host()))::requireIn);
    }
  }

  private FleetResult<String> read(Predicate<String> which) {
    FleetResult<String> seen =
        HostLock.readAll(
            held.values().stream()
                .map(one -> one.lock().host())
                .filter(host -> which.test(host.name()))
                .toList());
    silent.removeAll(seen.results().keySet());
    silent.addAll(seen.failures().keySet());
    return seen;
  }

  private LockProof proofOn(String host) {
    return new LockProof(
        token,
        found -> {
          loss = () -> LockProof.lossOf(host, found);
          return LockProof.lossOf(host, found);
        });
  }

  /** One lost lock ends all work, also on the other hosts. */
  void requireNoneLost() {
    Supplier<RecoveryException> known = loss;
    if (known != null) {
      throw known.get();
    }
  }

  /** Removes all locks, and returns the failures by host. Another run's lock stays. */
  Map<String, RecoveryException> release() {
    Map<String, RecoveryException> failures = new TreeMap<>(read(silent::contains).failures());
    failures.keySet().forEach(this::forget);
    held.keySet().forEach(host -> giveBack(host, "").ifPresent(e -> failures.put(host, e)));
    return failures;
  }

  /** Replaces a lock by this text, or removes it for an empty one. Returns the failure, if any. */
  Optional<RecoveryException> giveBack(String host, String text) {
    try {
      Optional.ofNullable(held.remove(host)).ifPresent(own -> own.lock().set(own.text(), text));
      return Optional.empty();
    } catch (RecoveryException e) {
      return Optional.of(e);
    }
  }
}

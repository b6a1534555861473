package io.clusterrecovery.internal.locks;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Change;
import io.clusterrecovery.Clock;
import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunId;
import io.clusterrecovery.internal.journal.PermissionLog;
import io.clusterrecovery.internal.preflight.FleetResult;
import io.clusterrecovery.internal.shared.failure.StillRunning;
import io.clusterrecovery.internal.shared.host.HostWrites;
import io.clusterrecovery.internal.shared.host.LockEntry;
import io.clusterrecovery.internal.shared.host.LockProof;
import io.clusterrecovery.internal.shared.plan.Claims;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Unseen;
import io.clusterrecovery.internal.shared.threads.ReadOnlyWork;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The locks that a run holds on hosts, so that nobody else changes them meanwhile, from wherever.
 *
 * <p>They are looked at for each plan and taken before the first change, in the order of the hosts'
 * names, so that of two operators who want the same hosts one gets them. A host that cannot be
 * reached has no lock, which is told. {@link HeldLocks} proves them for each change.
 */
public final class HostLocks {

  private static final int TRIES = 5;

  /** A lost master must not delay a takeover. The plan has logged in to the other hosts already. */
  private static final Duration FURTHER_LOCKS_LIMIT = Duration.ofSeconds(3);

  private static final Set<Code> AWAY =
      Set.of(
          Code.HOST_UNREACHABLE,
          Code.JUMP_HOST_UNREACHABLE,
          Code.CONNECTION_LOST,
          Code.WAIT_TIMED_OUT);

  /** The runs that this process is at work on. */
  private static final Set<String> AT_WORK = ConcurrentHashMap.newKeySet();

  /**
   * The settings of a run's locks.
   *
   * @param owner who runs it, or null for the user of this process
   * @param takeOver whose locks may be taken by force, or null
   * @param journal the run's journal, or null
   * @param undone the journal of a run whose locks may be taken once nothing is at work under them,
   *     or null
   */
  public record Terms(
      @Nullable String owner,
      @Nullable String takeOver,
      @Nullable String journal,
      @Nullable String undone) {
    public static final Terms NONE = new Terms(null, null, null, null);
  }

  private final RunId run;
  private final @Nullable RunId follows;
  private final Terms terms;
  private final Clock clock;
  private final RunOwner operator;
  private final LockRules rules;
  private final Map<String, RemoteHost> unseen = new LinkedHashMap<>();
  private final Map<String, RemoteHost> wanted = new LinkedHashMap<>();
  private final Map<String, String> labels = new ConcurrentHashMap<>();
  private final HeldLocks held;
  private final PermissionLog log;

  /** The wanted hosts' locks at the last look, where those can be taken. */
  private final Map<String, String> expected = new HashMap<>();

  /** The hosts that did not answer when they were to be locked. */
  private final Map<String, RemoteHost> missed = new HashMap<>();

  /**
   * Checks are planned at the same time as their step. If one of them took its hosts, chance would
   * decide the order of the plan's lines, and so the fingerprint.
   */
  private final Map<String, Map<String, RemoteHost>> knownBySteps = new HashMap<>();

  private final Set<String> probed = new HashSet<>();
  private final Set<String> abandoned = new HashSet<>();
  private @Nullable String runbook;
  private @Nullable String restore;
  private @Nullable String scope;

  /**
   * The locks of a run that may follow another one in its journal.
   *
   * @param follows that run, or null; it cannot write its journal any more, so its locks are free
   */
  public HostLocks(
      RunId run, @Nullable RunId follows, Terms terms, Clock clock, PermissionLog log) {
    this(run, follows, terms, clock, log, new HeldLocks(clock));
  }

  private HostLocks(
      RunId run,
      @Nullable RunId follows,
      Terms terms,
      Clock clock,
      PermissionLog log,
      HeldLocks held) {
    this.log = log;
    this.held = held;
    this.follows = follows;
    this.run = run;
    this.terms = terms;
    this.clock = clock;
    this.operator = RunOwner.here(terms.owner());
    this.rules =
        new LockRules(
            run, follows, operator.owner(), terms.takeOver(), terms.undone(), this::leftBehind);
  }

  /** {@return the locks of one operation of the same run, for {@link #during}} */
  public HostLocks another() {
    return new HostLocks(run, follows, terms, clock, log, held);
  }

  /** Sets the name by which the locks tell others of the run. */
  public synchronized void named(String runbook) {
    this.runbook = runbook;
  }

  /** Has these hosts looked at with the first plan, and locked before the first change. */
  public synchronized HostLocks lockAlso(Collection<? extends RemoteHost> hosts) {
    hosts.forEach(host -> unseen.putIfAbsent(host.name(), host));
    hosts.forEach(host -> labels.putIfAbsent(host.name(), labelOf(host)));
    return this;
  }

  /**
   * Has these hosts locked with the step's next plan, if an earlier attempt has locked them, or a
   * run that this one takes over.
   */
  public synchronized void addKnown(String step, Collection<RemoteHost> hosts) {
    Map<String, RemoteHost> known =
        knownBySteps.computeIfAbsent(step, any -> new LinkedHashMap<>());
    hosts.forEach(host -> known.putIfAbsent(host.name(), host));
  }

  /**
   * Earlier releases have listed further hosts only for a restore. Otherwise the locks themselves
   * tell.
   */
  private List<RemoteHost> findLockedBefore(Collection<RemoteHost> known, Claims claims) {
    if (log.hasUnlistedLocks() && claims.restore().isEmpty()) {
      HostLock.readAll(known)
          .results()
          .forEach((host, seen) -> {
            if (rules.decide(host, seen) instanceof LockAction.Keep) {
              log.addLocked(host);
            }
          });
    }
    return known.stream().filter(host -> log.hasLocked(host.name())).toList();
  }

  /**
   * A takeover ends all locks of the other run, which could otherwise wake and go on where it still
   * has one. So does the next run in a journal, since nobody can resume the last one. A host that
   * cannot take a new lock is left out, because this run does not need it.
   */
  private List<RemoteHost> findTakenOver(Collection<RemoteHost> known) {
    if (terms.takeOver() == null && follows == null) {
      return List.of();
    }
    List<RemoteHost> further =
        known.stream().filter(host -> !unseen.containsKey(host.name())).toList();
    Map<String, Boolean> taken =
        HostLock.askAll(further, "reading the lock", FURTHER_LOCKS_LIMIT, this::canTakeOver)
            .results();
    return further.stream().filter(host -> taken.getOrDefault(host.name(), false)).toList();
  }

  private boolean canTakeOver(RemoteHost host) {
    String seen = new HostLock(host).seen();
    return (rules.decide(host.name(), seen) instanceof LockAction.TakeOver
            || LockEntry.parse(seen).filter(rules::isOfLastRun).isPresent())
        && ReadOnlyWork.run(() -> HostWrites.refusal(host)).isEmpty();
  }

  /** {@return the hosts that plans have named so far} */
  public synchronized List<RemoteHost> hosts() {
    return List.copyOf(wanted.values());
  }

  /** {@return a step's plan, with what the locks of those hosts have to say} */
  public synchronized Plan shownIn(String step, Plan plan, List<RemoteHost> hosts) {
    lockAlso(hosts);
    Claims claims = Claims.of(plan);
    abandoned.addAll(claims.abandoned());
    Collection<RemoteHost> known =
        Optional.ofNullable(knownBySteps.remove(step)).orElse(Map.of()).values();
    lockAlso(findLockedBefore(known, claims));
    lockAlso(findTakenOver(known));
    if (unseen.isEmpty() || cannotBeReached(plan) || Thread.currentThread().isInterrupted()) {
      return plan;
    }
    FleetResult<String> looks =
        HostLock.readAll(
            unseen.values().stream().filter(host -> held.ownText(host.name()).isEmpty()).toList());
    wanted.putAll(unseen);
    Map<String, LockAction> actions = new LinkedHashMap<>();
    unseen.forEach((name, host) ->
        held.ownText(name)
            .or(() -> Optional.ofNullable(looks.results().get(name)))
            .ifPresent(seen -> actions.put(name, judge(host, seen))));
    findRevocations(
        unseen.values().stream()
            .filter(host -> actions.containsKey(host.name()) && !held.has(host.name()))
            .toList());
    unseen.clear();
    Plan.Builder shown =
        Plan.of(plan.operation(), plan.target())
            .addAll(LockShown.in(plan, actions, looks.failures(), this::label));
    if (plan.satisfied()) {
      seeAgain(actions);
      actions.forEach(this::adoptUndone);
      looks.failures().forEach((host, why) -> tellUnfreed(host, why, shown));
    }
    return shown.build();
  }

  /** A rollback without changes reads each lock only once. Its step tells of a host that is off. */
  private void tellUnfreed(String host, RecoveryException why, Plan.Builder plan) {
    if (terms.undone() != null
        && (why.code() == Code.CONNECTION_LOST || !AWAY.contains(why.code()))) {
      plan.remains(
          "When %s answers again, repeat this rollback: the SDK could not read its lock."
              .formatted(label(host)));
    }
  }

  /**
   * {@return the plan from {@link #shownIn}, with a refusal for each host that could not take its
   * lock} A step that acts at once needs no such forecast: {@link #take} refuses in the same way.
   */
  public synchronized Plan withUnwritable(Plan plan) {
    if (plan.changes().isEmpty() || !plan.refusals().isEmpty()) {
      return plan;
    }
    List<RemoteHost> hosts =
        wanted.values().stream()
            .filter(host -> expected.containsKey(host.name()) && !probed.contains(host.name()))
            .toList();
    if (hosts.isEmpty()) {
      return plan;
    }
    hosts.forEach(host -> probed.add(host.name()));
    FleetResult<Optional<Refusal>> found =
        ReadOnlyWork.run(() -> HostLock.askAll(hosts, "checking the disk", HostWrites::refusal));
    Plan.Builder shown = plan.toBuilder();
    found.results().values().forEach(refusal -> refusal.ifPresent(shown::refuse));
    found
        .failures()
        .forEach((host, why) ->
            shown.add(
                new Unseen(
                    "The SDK cannot tell whether %s can be written to. %s"
                        .formatted(label(host), why.found()))));
    return shown.build();
  }

  /** A read that fails here is repeated before the host is locked. */
  private void findRevocations(List<RemoteHost> withoutOwnLock) {
    if (log.revocations().arePossible()) {
      HostLock.askAll(
              withoutOwnLock,
              "reading whether the run was abandoned",
              host -> new HostLock(host).abandonmentOf(run))
          .results()
          .values()
          .forEach(found -> found.ifPresent(log.revocations()::add));
    }
  }

  /** This run gives back the lock of an earlier attempt, also if it has nothing left to change. */
  private LockAction judge(RemoteHost host, String seen) {
    LockAction action = decide(labelOf(host), seen);
    if (action instanceof LockAction.Keep && !held.has(host.name())) {
      held.add(new HostLock(host), seen);
    }
    if (!(action instanceof LockAction.Refuse)) {
      expected.put(host.name(), seen);
    }
    return action;
  }

  private LockAction decide(String host, String seen) {
    return isAbandoned(seen) ? new LockAction.Abandon() : rules.decide(host, seen);
  }

  private boolean isAbandoned(String seen) {
    return LockEntry.parse(seen).map(LockEntry::run).filter(abandoned::contains).isPresent();
  }

  /** A rollback frees the hosts of its run, also if it has nothing else to change. */
  private void adoptUndone(String host, LockAction action) {
    RemoteHost there = wanted.get(host);
    if (action instanceof LockAction.TakeOver over
        && there != null
        && terms.undone() != null
        && terms.undone().equals(LockEntry.of(over.seen()).journal())) {
      held.add(new HostLock(there), over.seen());
    }
  }

  /** Whoever has nothing to change is not refused for another's lock; the next one may be. */
  private void seeAgain(Map<String, LockAction> actions) {
    wanted.forEach((host, there) -> {
      if (actions.get(host) instanceof LockAction.Refuse) {
        unseen.put(host, there);
      }
    });
  }

  /** Nothing will be done then, and looking once more would only take time. */
  private static boolean cannotBeReached(Plan plan) {
    return plan.refusals().stream().anyMatch(refusal -> AWAY.contains(refusal.code()));
  }

  /**
   * Takes what was looked at and is not held yet; all of it, or nothing. For a plan without
   * changes, it only takes the locks of an earlier attempt, which may be frozen and not dead, and
   * those of a run that it abandons.
   *
   * @param tell hears what is worth telling
   * @throws RefusedException if another has one of them; what this call had taken is given back
   */
  public synchronized void take(Plan plan, Consumer<String> tell) {
    log.revocations().requireNone();
    AT_WORK.add(run.value());
    runbook = runbook == null ? plan.operation() : runbook;
    Claims claims = Claims.of(plan);
    restore = claims.restore().orElse(restore);
    scope = claims.scope().orElse(scope);
    List<RemoteHost> left =
        wanted.values().stream()
            .filter(host -> held.ownText(host.name()).isEmpty())
            .filter(host ->
                !plan.changes().isEmpty()
                    || held.has(host.name())
                    || isAbandoned(expected.getOrDefault(host.name(), "")))
            .sorted(Comparator.comparing(RemoteHost::name))
            .toList();
    Map<String, String> replaced = new LinkedHashMap<>();
    try {
      for (RemoteHost host : left) {
        takeIfReached(host, tell).ifPresent(was -> replaced.put(host.name(), was));
      }
    } catch (RuntimeException e) {
      replaced.forEach(
          (host, was) -> held.giveBack(host, was).ifPresent(why -> tell.accept(stays(host, why))));
      throw e;
    } finally {
      left.forEach(host -> wanted.remove(host.name()));
    }
  }

  /** {@return the text that the lock had before; empty if the host does not answer} */
  private Optional<String> takeIfReached(RemoteHost host, Consumer<String> tell) {
    try {
      return Optional.of(takeOn(host, tell));
    } catch (RecoveryException e) {
      if (!AWAY.contains(e.code())) {
        throw e instanceof RefusedException ? e : refused(e.code(), e.found(), e.next(), e);
      }
      missed.put(host.name(), host);
      tell.accept(LockShown.unlocked(labelOf(host), e));
      return Optional.empty();
    }
  }

  /** The lock can change between the read and the write, and is then judged anew. */
  private String takeOn(RemoteHost host, Consumer<String> tell) {
    HostLock lock = new HostLock(host);
    String seen = Optional.ofNullable(expected.remove(host.name())).orElseGet(lock::seen);
    for (int i = 0; i < TRIES; i++) {
      LockAction action = decide(labelOf(host), seen);
      if (action instanceof LockAction.Refuse refuse) {
        throw new RefusedException(refuse.why(), null);
      }
      if (log.revocations().arePossible() && !(action instanceof LockAction.Keep)) {
        lock.abandonmentOf(run).ifPresent(log.revocations()::add);
        log.revocations().requireNone();
      }
      log.addLocked(host.name());
      String mine = entry(action, seen).text();
      Optional<String> instead = lock.set(seen, mine, revokedBy(action));
      if (instead.isEmpty()) {
        held.add(lock, mine);
        missed.remove(host.name());
        LockShown.taken(labelOf(host), action).ifPresent(tell);
        return seen;
      }
      seen = instead.get();
    }
    String found =
        "The lock on %s was changed by other runs %s times in the meantime."
            .formatted(labelOf(host), TRIES);
    String next = "Find out who else works on this host, then run the step again.";
    throw refused(Code.HOST_LOCKED, found, next);
  }

  /**
   * {@return the runs that need a record on the host} A rollback marks its run's journal instead.
   */
  private Set<String> revokedBy(LockAction action) {
    Set<String> runs = new TreeSet<>(abandoned);
    if (action instanceof LockAction.TakeOver over) {
      LockEntry lock = LockEntry.of(over.seen());
      if (lock.journal() != null && !lock.journal().equals(terms.undone())) {
        runs.add(lock.run());
      }
    }
    return runs;
  }

  private LockEntry entry(LockAction action, String seen) {
    Optional<LockEntry> earlier =
        action instanceof LockAction.Keep ? LockEntry.parse(seen) : Optional.empty();
    String from =
        action instanceof LockAction.TakeOver over
            ? over.from()
            : earlier.map(LockEntry::tookOverFrom).orElse(null);
    return new LockEntry(
        run.value(),
        operator.owner(),
        operator.machine(),
        operator.process(),
        earlier.map(LockEntry::since).orElseGet(clock::now),
        terms.journal(),
        from,
        held.token(),
        runbook,
        restore,
        scope);
  }

  /** Lets a step act. Its commands prove the locks, and a lost lock outweighs any other end. */
  public <R> R proving(Supplier<R> act) {
    R result;
    try {
      result = LockProof.during(held, act);
    } catch (RuntimeException e) {
      held.requireNoneLost();
      throw e;
    }
    held.requireNoneLost();
    return result;
  }

  /**
   * Throws unless the run still owns its locks. Locks the change's host if that was away at first.
   *
   * @param byCommands whether the change's own commands carry the proof
   */
  public void prove(
      Change change, boolean byCommands, boolean afterFailure, Consumer<String> tell) {
    held.requireNoneLost();
    lockIfMissed(change, byCommands, tell);
    held.prove(change, byCommands, afterFailure);
  }

  /** Throws if another run has taken the lock of any other host. */
  public void proveBesides(String host) {
    held.proveBesides(host);
  }

  /**
   * A member or Node can have the name of its dead host, so only a change on the host itself must
   * reach it.
   */
  private synchronized void lockIfMissed(Change change, boolean byCommands, Consumer<String> tell) {
    RemoteHost host = missed.get(change.on());
    if (host == null) {
      return;
    }
    if (byCommands || change.id().endsWith("@" + host.name())) {
      takeOn(host, tell);
    } else {
      takeIfReached(host, tell);
    }
  }

  /** Throws if a proof has failed. Asks no host. */
  public void requireNoneLost() {
    held.requireNoneLost();
  }

  /**
   * Does something that nobody will resume: the locks are given back however it ends. They stay
   * only after an {@link Error}, like a crash, and on hosts where a command still runs.
   */
  public <R> R during(Supplier<R> work, Consumer<String> tell) {
    held.beginOperation();
    boolean crashed = true;
    try {
      R result = work.get();
      crashed = false;
      return result;
    } catch (RuntimeException e) {
      crashed = false;
      keepWhereRunning(e, tell);
      throw e;
    } finally {
      if (held.endOperation()) {
        if (crashed) {
          held.forgetAll();
        }
        try {
          release(tell);
        } finally {
          leave();
        }
      }
    }
  }

  /** Leaves the lock on each host where this failure has left a command running. */
  public synchronized void keepWhereRunning(@Nullable Throwable failure, Consumer<String> tell) {
    for (String host : StillRunning.hostsIn(failure)) {
      if (held.forget(host)) {
        tell.accept(
            "%s stays locked by %s, because a command may still run there."
                .formatted(label(host), operator.owner()));
      }
    }
  }

  /** Gives all of them back; what cannot be given back is told. */
  public synchronized void release(Consumer<String> tell) {
    boolean interrupted = Thread.interrupted(); // it would end these calls too
    try {
      held.release().forEach((host, why) -> tell.accept(stays(host, why)));
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Ends the work under these locks, whether they were given back or not. */
  public void leave() {
    AT_WORK.remove(run.value());
  }

  private String stays(String host, RecoveryException why) {
    return "The lock on %s could not be removed: %s The lock remains there and belongs to %s."
        .formatted(label(host), why.found(), operator.owner());
  }

  private boolean leftBehind(LockEntry lock) {
    return operator.isOfThisProcess(lock)
        ? !AT_WORK.contains(lock.run())
        : operator.knowsEnded(lock);
  }

  private String label(String host) {
    return labels.getOrDefault(host, host);
  }
}

package io.clusterrecovery.testkit.memory.internal.etcd;

import io.clusterrecovery.Clock;
import io.clusterrecovery.Code;
import io.clusterrecovery.Event;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.Report;
import io.clusterrecovery.RunId;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.RunbookPlan;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullUnmarked;

/** One start of the program in a {@link Story}: it plans, shows the plan, and runs that plan. */
@NullUnmarked
final class Attempt {
  enum Kind {
    RUN,
    RESUME,
    ROLLBACK
  }

  /** Like the end of the process, it leaves locks and journal as they are. */
  private static final class Kill extends Error {
    private static final long serialVersionUID = 1;
  }

  /** A wait that runs to its limit would otherwise look at all hosts hundreds of times. */
  private record CoarseClock(Clock exact) implements Clock {
    @Override
    public Instant now() {
      return exact.now();
    }

    @Override
    public Duration elapsed() {
      return exact.elapsed();
    }

    @Override
    public void pause(Duration time) throws InterruptedException {
      exact.pause(time.multipliedBy(10));
    }
  }

  private static final Set<Code> NOT_COVERED = Set.of(Code.PLAN_DRIFTED, Code.RUN_ENDED);

  final TypedCommand command;
  final Kind kind;

  final Map<Machine, HostRecord> before;
  final Set<String> writtenBefore;
  final CommandOracle oracle;

  /** Null unless the run has begun, and has come to its end. */
  Report report;

  RecoveryException failure;
  int changes;
  boolean struck;
  boolean hasMissedRead;

  /** Whether somebody else has acted while it was frozen. */
  boolean overtaken;

  private final StorySite site;
  private final World world;
  private final Step step;
  private final List<Attempt> earlier;
  private final int faultsBefore;
  private final Optional<RunId> runBefore;
  private final Predicate<Attempt> freeze;

  /** The keys that clients had written when its plan was accepted, or when its rewind ended. */
  private Set<String> writtenForPlan;

  /** The plan that was accepted for this very attempt; null without one. */
  private RunbookPlan accepted;

  /** The step gives the fault within this attempt. */
  Attempt(
      StorySite site,
      TypedCommand command,
      Kind kind,
      Step step,
      List<Attempt> earlier,
      Predicate<Attempt> freeze) {
    this.freeze = freeze;
    this.site = site;
    this.world = site.world;
    this.command = command;
    this.kind = kind;
    this.step = step;
    this.earlier = earlier;
    command.step().hosts().forEach(world::machine);
    command.step().hosts("new").forEach(world::machine);
    this.before = HostRecord.ofAll(world);
    this.writtenBefore = world.written();
    this.faultsBefore = site.faults.size();
    this.runBefore = command.run();
    this.oracle = new CommandOracle(site, this);
  }

  /**
   * {@return the hosts at which it has stopped as its plan has warned, because an earlier run has
   * taken their names}
   */
  List<Machine> displaced() {
    return site.displaced().stream()
        .filter(at ->
            failure != null
                && failure.getMessage().contains("NAME_RESOLUTION: On %s,".formatted(at.name())))
        .filter(at ->
            acceptedPlans()
                .flatMap(plan -> plan.warnings().stream())
                .anyMatch(line -> line.contains("does not lead to %s,".formatted(at.name()))))
        .toList();
  }

  boolean isDone() {
    return report != null && failure == null;
  }

  /** {@return the first attempt at this command's run} A resume can begin a new run. */
  Attempt first() {
    Optional<RunId> run = command.run();
    return ofCommand()
        .filter(one -> one.runBefore.isPresent() && !one.runBefore.equals(run))
        .reduce((older, newer) -> newer)
        .orElseGet(() -> ofCommand().findFirst().orElseThrow());
  }

  Stream<RunbookPlan> acceptedPlans() {
    return ofCommand().filter(this::hasSameGoal).map(one -> one.accepted).filter(Objects::nonNull);
  }

  /** {@return the keys that were written after the last attempt whose plan was accepted} */
  Set<String> writtenSinceAcceptance() {
    Set<String> keys = new HashSet<>(world.written());
    ofCommand()
        .filter(one -> hasSameGoal(one) && one.accepted != null)
        .forEach(one -> keys.removeAll(one.writtenForPlan));
    if (Excuse.REWIND_UNDER_LOAD.when(command.step().is("rewind"))) {
      keys.retainAll(writtenBefore);
    }
    return keys;
  }

  /** {@return whether a command after the first attempt has discarded a host's data} */
  boolean wasDiscarded(Machine at) {
    return earlier.stream()
        .dropWhile(one -> !one.command.equals(command))
        .filter(Attempt::isDone)
        .map(one -> one.command.step())
        .anyMatch(typed -> typed.is("discard") && typed.hosts().contains(at.name()));
  }

  boolean wasOvertaken() {
    return ofCommand().anyMatch(one -> one.overtaken);
  }

  private Stream<Attempt> ofCommand() {
    return Stream.concat(earlier.stream(), Stream.of(this))
        .filter(one -> one.command.equals(command));
  }

  private boolean hasSameGoal(Attempt other) {
    return other.command.equals(command)
        && (other.kind == Kind.ROLLBACK) == (kind == Kind.ROLLBACK);
  }

  /** {@return the attempts at this goal since anything else has acted, the newest first} */
  List<Attempt> series() {
    List<Attempt> all = new ArrayList<>(earlier);
    all.add(this);
    Collections.reverse(all);
    return all.stream()
        .takeWhile(one -> hasSameGoal(one) || (one.changes == 0 && !one.isDone()))
        .filter(this::hasSameGoal)
        .toList();
  }

  /** {@return whether it works under an accepted plan, with no fault since but a kill} */
  boolean mustSucceed() {
    return !hasMissedRead
        && series().stream().noneMatch(one -> one.overtaken)
        && (accepted != null || kind == Kind.RESUME)
        && series().stream()
            .anyMatch(one -> one.accepted != null && one.faultsBefore == site.faults.size());
  }

  /**
   * {@return whether it only repeats the report of a success that another command or a fault has
   * followed}
   */
  boolean followsOtherWork() {
    return Excuse.REPORT_OF_THE_PAST.when(changes == 0)
        && earlier.stream()
            .anyMatch(one ->
                hasSameGoal(one)
                    && one.isDone()
                    && (!series().contains(one)
                        || (kind == Kind.RESUME && one.faultsBefore < faultsBefore)));
  }

  /** {@return whether a fault has wiped or forced a host's data since this attempt began} */
  boolean hasLostData(Machine at) {
    return hasSuffered(at, "wipe", "force");
  }

  boolean hasSuffered(Machine at, String... faults) {
    return site.faults.stream()
        .skip(faultsBefore)
        .anyMatch(fault -> fault.is(faults) && fault.hosts().contains(at.name()));
  }

  void carryOut() {
    try {
      Runbook book = look(this::build);
      if (kind != Kind.RESUME || resumeNeedsPlan(book)) {
        runAccepted(book);
      }
    } catch (RecoveryException e) {
      failure = e;
      show(e);
    } catch (IllegalArgumentException e) {
      // The file's other masters have left, or the command changes the master that it keeps.
      if (!String.valueOf(e.getMessage()).endsWith(" master has to stay as it is")) {
        throw e;
      }
      world.tell("wrong usage: " + e.getMessage());
    } catch (Kill e) {
      world.tell("killed");
    }
    world.scheduler().pass(Outage.SETTLING);
    if (failure != null) {
      world.tell((changes == 0 ? "refused: " : "failed: ") + failure.getMessage());
    } else if (isDone()) {
      world.tell("done: " + report.remaining());
      world.tell(report.summary());
    }
    hasMissedRead |= world.failingReads.hasFailed();
    if (Excuse.REWIND_UNDER_LOAD.when(command.step().is("rewind"))) {
      writtenForPlan = world.written();
    }
    oracle.judge();
  }

  private <T> T look(Supplier<T> look) {
    return world.failingReads.record(() -> world.scheduler().runAtOnce(look));
  }

  private Runbook build() {
    return (kind == Kind.ROLLBACK ? rollback() : command.runbook(site))
        .clock(new CoarseClock(world.scheduler()))
        .listener(this::hear)
        .build();
  }

  private Runbook.Builder rollback() {
    return step.option("by").isEmpty() && !site.orphans.contains(command)
        ? command.rollback(site)
        : command.rollbackElsewhere(
            site, step.option("by").isEmpty() ? "carol" : step.option("by"));
  }

  /** As {@code recover resume} does, first goes on with the plan that was accepted. */
  private boolean resumeNeedsPlan(Runbook book) {
    oracle.acceptPlan();
    run(book::resume);
    return failure instanceof RefusedException && NOT_COVERED.contains(failure.code());
  }

  private void runAccepted(Runbook book) {
    RunbookPlan plan = look(() -> book.isBegun() ? book.planResume() : book.plan());
    world.tell(plan.toString());
    show(plan);
    if (!plan.refusals().isEmpty()) {
      throw new RefusedException(plan.refusals());
    }
    if (site.takeBackNamesake(plan)) {
      return;
    }
    accepted = plan;
    writtenForPlan = world.written();
    failure = null;
    report = null;
    oracle.acceptPlan();
    strike();
    run(() -> book.isBegun() ? book.resume(plan) : book.run(plan));
  }

  private void run(Supplier<Report> run) {
    report = world.scheduler().runAtOnce(run);
    failure = report.failure();
    show(report);
  }

  private synchronized void hear(Event event) {
    if (event instanceof Event.ChangeStarted started) {
      changes++;
      site.hasBegunDnsChange |= started.change().id().startsWith("dns/");
      oracle.beginChange(started.change().id(), this::strike);
      world.tell("change %s: %s".formatted(changes, started.change().id()));
    }
  }

  private void strike() {
    step.faultAt(changes)
        .ifPresent(fault -> {
          struck = true;
          if (fault.is("die")) {
            site.orphans.add(command);
          }
          if (fault.is("kill", "die")) {
            throw new Kill();
          }
          world.tell("meanwhile: " + fault);
          // The next fault of a read ends the record of this one.
          hasMissedRead |= world.failingReads.hasFailed();
          if (fault.is("freeze")) {
            overtaken = freeze.test(this);
            oracle.wake();
          } else {
            oracle.strike(fault);
          }
        });
  }

  /** A single call is no command of {@code recover}, so its advice may be Java. */
  private void show(Object screen) {
    if (!command.isSingleCall()) {
      site.screens.show(typed(), screen);
    }
  }

  /** {@return the command of {@code recover} that makes this attempt} */
  private String typed() {
    if (kind != Kind.RUN) {
      return kind.name().toLowerCase(Locale.ROOT);
    }
    return command.step().is("own", "copy", "restore")
        ? "run"
        : command.step().verb().replace("discard", "remove");
  }

  /** A host that a finished rollback has left fenced can count as a former master afterwards. */
  boolean followsRollbackWithTask(String start) {
    return earlier.stream()
        .filter(one -> one.kind == Kind.ROLLBACK && one.report != null)
        .flatMap(one -> one.report.remaining().stream())
        .anyMatch(task -> task.startsWith(start));
  }

  /** {@return the first attempt of the same call} Repeating a call has the goal of that one. */
  Attempt firstCall() {
    return earlier.stream()
        .filter(one -> command.isSingleCall() && one.command.isSingleCall())
        .filter(one ->
            one.command.step().verb().equals(command.step().verb())
                && one.command.step().hosts().equals(command.step().hosts()))
        .findFirst()
        .orElseGet(this::first);
  }
}

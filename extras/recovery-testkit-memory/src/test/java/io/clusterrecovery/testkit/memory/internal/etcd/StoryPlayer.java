package io.clusterrecovery.testkit.memory.internal.etcd;

import io.clusterrecovery.EventListener;
import io.clusterrecovery.Report;
import io.clusterrecovery.RunHistory;
import io.clusterrecovery.RunId;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.aws.DnsUpdater;
import io.clusterrecovery.internal.shared.host.LockEntry;
import io.clusterrecovery.site.ClusterOperations;
import io.clusterrecovery.testkit.memory.internal.aws.ModelZone;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullUnmarked;

/** Plays the steps of a {@link Story}, up to the first violation. */
@NullUnmarked
final class StoryPlayer {
  final StorySite site;
  final List<Step> played = new ArrayList<>();
  final List<Attempt> attempts = new ArrayList<>();

  /** The commands that have begun a run, the newest first. */
  final List<TypedCommand> runs = new ArrayList<>();

  /** Plays the steps between a freeze and its end. */
  Runnable meanwhile = () -> {};

  /** Null unless a command is frozen. */
  private Attempt frozen;

  /** The command that was typed last; null before the first. */
  private TypedCommand typed;

  private StoryPlayer(StorySite site) {
    this.site = site;
  }

  /** {@return the world after the steps that the author plays} */
  static World play(List<MemberState> states, Consumer<StoryPlayer> author) {
    World world = new World(new Random(0), 100, Set.of());
    Histories.inFolder(folder -> {
      StorySite site = new StorySite(world, states, folder);

      try {
        author.accept(new StoryPlayer(site));
      } catch (RuntimeException e) {
        world.violated(
            "an error without a code: %s at %s"
                .formatted(e, Stream.of(e.getStackTrace()).limit(5).toList()));
      }
    });
    return world;
  }

  void playAll(Iterator<Step> steps) {
    meanwhile =
        () -> {
          boolean awake = false;
          while (!awake && steps.hasNext()) {
            Step step = steps.next();
            play(step);
            awake = step.is("wake");
          }
        };
    while (steps.hasNext()) {
      play(steps.next());
    }
  }

  boolean isFrozen() {
    return frozen != null;
  }

  /** {@return whether another command has acted, or a lock is gone, before the attempt wakes} */
  private boolean freeze(Attempt attempt) {
    int earlier = attempts.size();
    List<String> locked = readLocks();
    site.world.scheduler().pass(Outage.SETTLING);
    site.world.failingReads.end();
    frozen = attempt;
    meanwhile.run();
    frozen = null;
    return attempts.stream().skip(earlier).anyMatch(one -> one.changes > 0)
        || !readLocks().containsAll(locked);
  }

  private List<String> readLocks() {
    return site.world.machines().stream()
        .flatMap(at -> Stream.ofNullable(at.files.get(LockEntry.FILE)).map(at.name()::concat))
        .toList();
  }

  void play(Step step) {
    if (!site.world.violations().isEmpty()) {
      return;
    }
    played.add(step);
    site.world.tell("%s%n> %s".formatted(site.world.machines(), step));
    switch (step.verb()) {
      case "own", "copy", "restore", "rewind", "replace", "add", "remove", "discard" ->
          Optional.of(TypedCommand.of(step, site, Optional.empty()))
              .filter(TypedCommand::isWellFormed)
              .ifPresent(command -> attempt(command, Attempt.Kind.RUN, step));
      case "again" -> {
        // To keep the cluster of a lost master is wrong usage, which has its own test.
        if (typed != null && !typed.step().hosts("lost").contains(step.option("keep"))) {
          attempt(typed.again(step, site), Attempt.Kind.RUN, step);
        }
      }
      case "obey" -> {
        if (!attempts.isEmpty()) {
          new ScreenFollower(this, step).obey(attempts.getLast());
        }
      }
      case "resume" ->
          runOf(step)
              .filter(run -> !site.orphans.contains(run))
              .ifPresent(run -> attempt(run, Attempt.Kind.RESUME, step));
      case "rollback" ->
          runOf(step)
              .filter(run -> run.step().restores())
              .ifPresent(run -> attempt(run, Attempt.Kind.ROLLBACK, step));
      case "diagnose" -> new ScreenFollower(this, step).diagnose();
      case "follow" -> new ScreenFollower(this, step).follow();
      case "finish" -> new ScreenFollower(this, step).finish();
      case "abandon" -> site.anyLock().map(LockEntry::run).ifPresent(this::abandon);
      case "wake" -> {}
      default -> {
        if (isFrozen()) {
          frozen.oracle.strike(step);
        } else {
          site.strike(step);
        }
        return;
      }
    }
    site.world.neighbour.requireUnchanged();
    site.world.failingReads.end();
  }

  private Optional<TypedCommand> runOf(Step step) {
    return runs.stream().skip(Integer.parseInt("0" + step.option("back"))).findFirst();
  }

  Attempt attempt(TypedCommand command, Attempt.Kind kind, Step step) {
    Attempt attempt = new Attempt(site, command, kind, step, List.copyOf(attempts), this::freeze);
    attempts.add(attempt);
    if (kind == Attempt.Kind.RUN) {
      typed = command;
    }
    attempt.carryOut();
    if (attempt.changes > 0) {
      command.step().hosts("lost").stream().map(site.world::machine).forEach(site.vouched::add);
    }
    if (kind == Attempt.Kind.RUN && command.run().isPresent()) {
      runs.add(0, command);
    }
    if (kind == Attempt.Kind.ROLLBACK && attempt.isDone() && attempt.changes > 0) {
      rollBackDns(command);
    }
    site.updateSiteFile();
    if (command.isSingleCall() && attempt.changes > 0) {
      command.step().hosts().stream()
          .map(site.world::machine)
          .filter(at -> !site.masters.contains(at) && !site.isSuperseded(at))
          .forEach(site.masters::add);
    }
    if (kind == Attempt.Kind.RUN
        && attempt.failure != null
        && attempt.changes > 0
        && !attempt.struck
        && !site.world.failingReads.hasFailed()
        && (site.isHindered() || !attempt.displaced().isEmpty())) {
      site.returnNames(attempt.displaced());
      cureAndResume(command);
    }
    if (attempt.isDone() && kind != Attempt.Kind.ROLLBACK && site.world.backup.isPresent()) {
      // A run ends with a backup, if the site has a store.
      site.strike(new Step("backup"));
    }
    return attempt;
  }

  /** Gives a run up without its journal. That must change no data, and leave no lock. */
  void abandon(String run) {
    World world = site.world;
    Map<Machine, HostRecord> before = HostRecord.ofAll(world);
    int serving = site.serving().size();
    Runbook.Builder book =
        Runbook.named("abandon")
            .owner("carol")
            .clock(world.scheduler())
            .listener(EventListener.NONE);
    book.step(
        "abandon", ClusterOperations.of(site.describe(site.masters)).abandoning(new RunId(run)));
    world.rewinding = false;
    site.faults.add(new Step("abandon"));
    Report report = world.scheduler().runAtOnce(book.build()::run);
    world.scheduler().pass(Outage.SETTLING);
    world.tell(report.toString());
    site.screens.show("rollback", report);
    before.forEach((at, was) ->
        world.require(
            was.data() == null || was.isStillOn(at), "abandoning has changed data: " + at.name()));
    world.require(
        site.serving().size() <= Math.max(1, serving), "abandoning has started a second cluster");
    world.require(
        world.failingReads.hasFailed()
            || site.names(at ->
                    world.isReached(at) && at.files.getOrDefault(LockEntry.FILE, "").contains(run))
                .isEmpty(),
        "abandoning has left a lock");
  }

  /** A run that has stopped at a host that is cut off, or has its port taken, must finish then. */
  private void cureAndResume(TypedCommand command) {
    site.world.failingReads.end();
    site.strike(new Step("heal"));
    if (!attempt(command, Attempt.Kind.RESUME, new Step("resume")).isDone()) {
      site.world.violated("the run does not finish after the cure");
    }
  }

  /** After a rollback, {@code recover} prints the command for this. */
  private void rollBackDns(TypedCommand command) {
    DnsUpdater.on(site.world.zone)
        .zone(ModelZone.ID)
        .undoingRun(RunHistory.read(command.journal()))
        .ifPresent(undo -> {
          Runbook.Builder book =
              Runbook.named("roll back").clock(site.world.scheduler()).listener(EventListener.NONE);
          book.step("put the old records back", undo);
          site.world.tell(site.world.scheduler().runAtOnce(book.build()::run).summary());
        });
  }

  /** {@return whether the story has removed a master on purpose} The site file still lists it. */
  boolean hasRemoved(Machine at) {
    return at.fenced
        && played.stream()
            .anyMatch(step -> step.is("remove", "replace") && step.hosts().contains(at.name()));
  }
}

package io.clusterrecovery.testkit.memory.internal.etcd;

import io.clusterrecovery.EventListener;
import io.clusterrecovery.RunHistory;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.aws.DnsUpdater;
import io.clusterrecovery.testkit.memory.internal.aws.ModelZone;
import java.util.ArrayList;
import java.util.List;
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

  private StoryPlayer(StorySite site) {
    this.site = site;
  }

  /** {@return the world after the steps that the author plays} */
  static World play(List<MemberState> states, Consumer<StoryPlayer> author) {
    World world = new World(new Random(0), 100, Set.of());
    Histories.inFolder(
        folder -> {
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

  void play(Step step) {
    if (!site.world.violations().isEmpty()) {
      return;
    }
    played.add(step);
    site.world.tell("%s%n> %s".formatted(site.world.machines(), step));
    switch (step.verb()) {
      case "own", "copy", "restore", "rewind", "replace", "add", "remove" ->
          Optional.of(TypedCommand.of(step, site, Optional.empty()))
              .filter(TypedCommand::isWellFormed)
              .ifPresent(command -> attempt(command, Attempt.Kind.RUN, step));
      case "resume" -> runOf(step).ifPresent(run -> attempt(run, Attempt.Kind.RESUME, step));
      case "rollback" ->
          runOf(step)
              .filter(run -> run.step().restores())
              .ifPresent(run -> attempt(run, Attempt.Kind.ROLLBACK, step));
      case "diagnose" -> new ScreenFollower(this, step).diagnose();
      case "follow" -> new ScreenFollower(this, step).follow();
      case "finish" -> new ScreenFollower(this, step).finish();
      default -> {
        site.strike(step);
        return;
      }
    }
    site.world.failingReads.end();
  }

  private Optional<TypedCommand> runOf(Step step) {
    return runs.stream().skip(Integer.parseInt("0" + step.option("back"))).findFirst();
  }

  Attempt attempt(TypedCommand command, Attempt.Kind kind, Step step) {
    Attempt attempt = new Attempt(site, command, kind, step, List.copyOf(attempts));
    attempts.add(attempt);
    attempt.carryOut();
    if (kind == Attempt.Kind.RUN && command.run().isPresent()) {
      runs.add(0, command);
    }
    if (kind == Attempt.Kind.ROLLBACK && attempt.isDone() && attempt.changes > 0) {
      rollBackDns(command);
    }
    site.updateSiteFile();
    if (kind == Attempt.Kind.RUN
        && attempt.failure != null
        && attempt.changes > 0
        && !attempt.struck
        && !site.world.failingReads.hasFailed()
        && site.isHindered()) {
      cureAndResume(command);
    }
    if (attempt.isDone() && kind != Attempt.Kind.ROLLBACK && site.world.backup.isPresent()) {
      // A run ends with a backup, if the site has a store.
      site.strike(new Step("backup"));
    }
    return attempt;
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
        .ifPresent(
            undo -> {
              Runbook.Builder book =
                  Runbook.named("roll back")
                      .clock(site.world.scheduler())
                      .listener(EventListener.NONE);
              book.step("put the old records back", undo);
              site.world.tell(site.world.scheduler().runAtOnce(book.build()::run).summary());
            });
  }
}

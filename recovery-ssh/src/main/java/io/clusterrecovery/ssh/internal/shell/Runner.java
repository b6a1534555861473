package io.clusterrecovery.ssh.internal.shell;

import io.clusterrecovery.Clock;
import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.PrintedLine;
import io.clusterrecovery.PrintedLine.Stream;
import io.clusterrecovery.Secret;
import io.clusterrecovery.TimedOutException;
import io.clusterrecovery.internal.shared.failure.StillRunning;
import io.clusterrecovery.internal.shared.host.LockProof;
import io.clusterrecovery.internal.shared.host.PortWatch;
import io.clusterrecovery.internal.shared.threads.QuickObservation;
import io.clusterrecovery.internal.shared.threads.ReadOnlyWork;
import io.clusterrecovery.internal.shared.threads.Traffic;
import io.clusterrecovery.ssh.internal.Failures;
import io.clusterrecovery.ssh.internal.SessionSlots;
import io.clusterrecovery.ssh.internal.shell.ReadShells.Started;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs commands and waits for their end. */
public final class Runner {
  /** Bounds nothing: who starts a command without waiting for it has limits of their own. */
  private static final Duration UNUSED = Duration.ofDays(1);

  private final Starter starter;
  private final Optional<ReadShells> readShells;
  private final Clock clock;
  private final Failures failures;

  public Runner(Starter starter, Clock clock, Failures failures) {
    this.starter = starter;
    this.readShells = starter.sessions().map(slots -> new ReadShells(starter, slots));
    this.clock = clock;
    this.failures = failures;
  }

  private interface Starting {
    Started start(Task task) throws InterruptedException;
  }

  private interface Awaiting {
    boolean ended(Exec exec, Duration limit) throws InterruptedException;
  }

  /** {@return the user that commands run as} */
  public String login() {
    return starter.login();
  }

  public Clock clock() {
    return clock;
  }

  /** Readies this process for much that is about to go to the host. */
  public void expectMuch() {
    starter.expectMuch();
  }

  public CommandExit run(Command command) {
    return run(Task.of(command), this::start, Exec::await);
  }

  /** Runs a command, and tells each line in this thread, soon after it was printed. */
  public CommandExit run(Command command, Consumer<PrintedLine> lines) {
    LineQueue queue = new LineQueue();
    Tail out = queue.tail(Stream.OUT);
    Tail err = queue.tail(Stream.ERR);
    return run(
        Task.of(command),
        task -> start(task, out, err),
        (exec, limit) -> queue.tellUntilEnd(limit, clock, lines) && exec.await(limit));
  }

  /** Runs as root whatever the login is. */
  CommandExit runAsRoot(
      String what, List<String> arguments, byte @Nullable [] stdin, Duration limit) {
    Task task = Task.asRoot(what, arguments, stdin, limit);
    return run(task, this::start, Exec::await);
  }

  /** Starts a command as root that reads nothing. */
  public Exec startAsRoot(String what, List<String> arguments, OutputStream out) {
    return starter.start(Task.asRoot(what, arguments, null, UNUSED), out, new Tail());
  }

  /** Starts a command as root whose standard input is written to {@link Exec#stdin()}. */
  public Exec feedAsRoot(String what, List<String> arguments, OutputStream out) {
    return starter.start(Task.asRoot(what, arguments, new byte[0], UNUSED), out, new Tail());
  }

  /** Starts a command whose standard input is written to {@link Exec#stdin()}. */
  public Exec feed(String what, Command command, OutputStream out) {
    return starter.start(new Task(what, command, true), out, new Tail());
  }

  /** Throws unless a command that has ended had begun, and how it ended is known. */
  public void requireEnd(Exec exec) {
    starter.requireEnd(exec);
  }

  /** Ends the shells that were kept open for reads. */
  public void closeIdleShells() {
    readShells.ifPresent(ReadShells::closeIdle);
  }

  /** Each change keeps its own command, so that sudo's log shows it. */
  private Started start(Task task) throws InterruptedException {
    if (readShells.isPresent() && ReadOnlyWork.isActive() && ReadShells.canRun(task.command())) {
      Traffic.logRead(failures.host(), () -> Script.nameOf(task.command()));
      return readShells.get().start(task);
    }
    return start(task, new Tail(), new Tail());
  }

  private Started start(Task task, Tail out, Tail err) {
    Exec exec = starter.start(task, out, err);
    Secret stdin = task.command().stdin();
    if (stdin != null) {
      exec.feed(stdin.reveal());
    }
    return new Started(exec, out, err);
  }

  private CommandExit run(Task task, Starting starting, Awaiting awaiting) {
    if (PortWatch.isRoutine() && starter.sessions().filter(SessionSlots::areScarce).isPresent()) {
      // Each of the run's own commands would wait for seconds behind it.
      throw failures.refused(
          Code.COMMAND_FAILED,
          "it has no session to spare for the watch.",
          "Raise MaxSessions.",
          null);
    }
    Optional<LockProof> proof = LockProof.of(failures.host(), task.command());
    Task sent = proof.map(task::proving).orElse(task);
    CommandExit finished =
        QuickObservation.runCommand(
            failures.host(), task.command().limit(), limit -> run(sent, starting, awaiting, limit));
    proof.ifPresent(lock -> lock.requirePassed(finished.status(), finished.err()::text));
    return finished;
  }

  private CommandExit run(Task task, Starting starting, Awaiting awaiting, Duration limit) {
    Duration start = clock.elapsed();
    ReadOnlyCommand reading = ReadOnlyWork.isActive() ? new ReadOnlyCommand(task) : null;
    Started started = null;
    try {
      started = starting.start(reading == null ? task : reading.marked());
      Exec exec = started.exec();

      if (!awaiting.ended(exec, limit)) {
        throw timedOut(exec, limit, reading);
      }
    } catch (InterruptedException e) {
      if (reading == null) {
        throw failures.leftRunning(task.what(), e);
      }
      reading.end(starter);
      throw failures.interrupted(task.what(), "nothing", e);
    } finally {
      if (started != null) {
        started.exec().abandon();
      }
    }
    Exec exec = started.exec();
    Tail out = started.out();
    Tail err = started.err();
    requireEnd(exec);
    Duration took = clock.elapsed().minus(start);
    long dropped = out.dropped() + err.dropped();
    return new CommandExit(exec.status(), exec.signal(), out.bytes(), err.bytes(), dropped, took);
  }

  private TimedOutException timedOut(Exec exec, Duration limit, @Nullable ReadOnlyCommand reading) {
    String what =
        exec.begun()
            ? exec.task().what()
            : "sudo or the login shell to start " + exec.task().what();
    String next = exec.begun() ? "Find out why the command takes so long." : Starter.SLOW_SUDO;
    // Some screens quote only this part.
    String seen = "a command on %s has not ended in time".formatted(failures.host());
    if (reading != null) {
      reading.end(starter);
      return failures.timedOut(what, limit, seen, next);
    }
    next += " The command may still be running on the host.";
    return StillRunning.on(failures.host(), failures.timedOut(what, limit, seen, next));
  }
}

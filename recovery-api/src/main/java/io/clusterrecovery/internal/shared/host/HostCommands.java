package io.clusterrecovery.internal.shared.host;

import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.StepFailedException;
import io.clusterrecovery.TimedOutException;
import io.clusterrecovery.internal.shared.threads.PendingCalls;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The one way to run a command on a host. A failure names the action, such as "copying etcd's
 * data", because the first line of a script tells the operator nothing.
 */
public final class HostCommands {
  /** The advice for a program that cannot run. */
  public static final String MAKE_IT_RUN =
      "Make sure that the program is installed, executable and built for that host, and that neither a mount with noexec nor a security policy forbids it. Then run the step again.";

  /** A shell's statuses for "not executable", "not found", and an illegal instruction (SIGILL). */
  private static final Set<Integer> NOT_RUN = Set.of(126, 127, 128 + 4);

  /** The status of {@code timeout} when it has ended its command (GNU coreutils). */
  private static final int TIMED_OUT = 124;

  private HostCommands() {}

  /** {@return whether a command failed because its program, or one in its script, cannot run} */
  public static boolean couldNotRun(CommandResult result) {
    return NOT_RUN.contains(result.exitStatus());
  }

  /** Runs a script with {@code sh} as root, and checks it as {@link #runChecked} does. */
  public static CommandResult runScript(
      RemoteHost host, String action, String script, String... arguments) {
    return runChecked(host, action, HostScripts.sh(script, arguments).asRoot());
  }

  /**
   * Runs a command.
   *
   * @param action a phrase that fits into "On the host, … failed"
   * @return a result with exit status 0 and the complete output
   */
  public static CommandResult runChecked(RemoteHost host, String action, Command command) {
    CommandResult result = run(host, action, command);
    if (!result.succeeded()) {
      throw failed(host, action, result);
    }
    if (result.dropped() > 0) {
      throw new StepFailedException(
          Code.FILE_TOO_LARGE,
          "On %s, %s printed %s bytes more than the SDK keeps, so its output is incomplete."
              .formatted(labelOf(host), action, result.dropped()),
          List.of(),
          "nothing",
          "Find out on that host why the command prints so much, then run the step again.",
          null);
    }
    return result;
  }

  /**
   * {@return whether a test such as {@code test -e} succeeds} A test that was killed or could not
   * run has not said no, and fails.
   */
  public static boolean holds(RemoteHost host, String action, Command test) {
    CommandResult result = ask(host, action, test);
    if (couldNotRun(result)) {
      throw failed(host, action, result);
    }
    return result.succeeded();
  }

  /**
   * {@return the whole output of a command that changes nothing}
   *
   * @param absent the exit statuses by which the program says that there is no such thing
   */
  public static Reading<String> read(
      RemoteHost host, String action, Command command, int... absent) {
    return Reading.find(() -> {
      CommandResult result = run(host, action, command);
      if (IntStream.of(absent).anyMatch(status -> status == result.exitStatus())) {
        return Optional.empty();
      }
      if (!result.succeeded()) {
        throw failed(host, action, withoutOutput(result));
      }
      return Optional.of(result.wholeOut());
    });
  }

  /**
   * Runs a command whose exit status is its answer. One that a signal or {@code timeout} has ended
   * has not answered, and fails.
   */
  public static CommandResult ask(RemoteHost host, String action, Command command) {
    CommandResult result = run(host, action, command);
    if (result.exitStatus() == TIMED_OUT || (result.exitStatus() > 128 && !couldNotRun(result))) {
      throw failed(host, action, withoutOutput(result));
    }
    return result;
  }

  /** Half an answer tells no reason, and may hold secrets. */
  private static CommandResult withoutOutput(CommandResult result) {
    return new CommandResult(
        result.exitStatus(), result.signal(), "", result.err(), 0, result.took());
  }

  /** {@return whether all these files exist} Fails as {@link #holds} does. */
  public static boolean hasFiles(RemoteHost host, List<String> paths) {
    String[] arguments = Stream.concat(Stream.of("--"), paths.stream()).toArray(String[]::new);
    return holds(
        host, "looking for " + String.join(", ", paths), Command.of("ls", arguments).asRoot());
  }

  /** {@return the failure of an action whose command ended with this result} */
  public static StepFailedException failed(RemoteHost host, String action, CommandResult result) {
    if (couldNotRun(result)) {
      return new StepFailedException(
          Code.TOOL_MISSING,
          "On %s, %s failed because a program cannot run: %s."
              .formatted(labelOf(host), action, result.summary()),
          List.of(),
          action,
          MAKE_IT_RUN,
          null);
    }
    return new StepFailedException(
        Code.COMMAND_FAILED,
        "On %s, %s failed with %s.".formatted(labelOf(host), action, result.summary()),
        List.of(),
        action,
        "Correct the cause on that host, then run the step again.",
        null);
  }

  /**
   * A host knows only the command. Where its failure quotes the command, the action replaces it.
   */
  private static CommandResult run(RemoteHost host, String action, Command command) {
    try {
      CommandResult result =
          PendingCalls.run(labelOf(host) + ": " + action, () -> host.run(command));
      if (result.succeeded()) {
        NameLookup.noteFailures(host, result);
      }
      return result;
    } catch (StepFailedException e) {
      String found = e.found().replace(command.toString(), action);
      throw found.equals(e.found())
          ? e
          : new StepFailedException(e.code(), found, e.changed(), e.unknown(), e.next(), e);
    } catch (TimedOutException e) {
      String awaited = e.waitingFor().replace(command.toString(), action);
      throw awaited.equals(e.waitingFor())
          ? e
          : new TimedOutException(
              awaited, e.limit(), e.found(), e.changed(), e.unknown(), e.next(), e);
    }
  }
}

package io.clusterrecovery.ssh.internal.shell;

import io.clusterrecovery.Command;
import io.clusterrecovery.Secret;
import io.clusterrecovery.internal.shared.threads.DaemonThreads;
import io.clusterrecovery.ssh.internal.SessionSlots;
import java.time.Duration;
import java.util.Base64;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The open root shells of a host, for commands that only read. Reads at the same time get a shell
 * each, so a read that hangs costs only its own. An idle shell gives its session to any command
 * that needs it. Thread-safe.
 */
final class ReadShells {
  /** A root shell does not stay open while a person reads a plan. */
  private static final Duration IDLE_LIMIT = Duration.ofSeconds(20);

  /** After this, the host may be gone. A new session tells that apart from a command that hangs. */
  private static final Duration BEGIN_LIMIT = Duration.ofSeconds(2);

  /** More bytes could not reach a distant host within {@link #BEGIN_LIMIT}. */
  private static final int LONGEST_INPUT = 256 << 10;

  private static final CommandLine AS_ROOT = new CommandLine("root", false);

  /** With more reads at a time, a shell that gets free is usually there sooner than a new one. */
  private static final int USUAL_SHELLS = 4;

  private static final Duration FREE_SHELL_LIMIT = Duration.ofMillis(500);

  private final Semaphore turns = new Semaphore(USUAL_SHELLS, true);
  private final Starter starter;
  private final SessionSlots slots;
  private final Deque<Idle> idle = new ConcurrentLinkedDeque<>();

  ReadShells(Starter starter, SessionSlots slots) {
    this.starter = starter;
    this.slots = slots;
  }

  /** One pause of a shell. Whoever takes it from the queue owns the shell. */
  private final class Idle implements Runnable {
    private final ReadShell shell;

    Idle(ReadShell shell) {
      this.shell = shell;
    }

    @Override
    public void run() {
      slots.withdraw(this);
      if (idle.remove(this)) {
        shell.close();
      }
    }
  }

  /**
   * A command with its output. Each attempt has its own, because a shell that was given up may
   * still print.
   */
  record Started(Exec exec, Tail out, Tail err) {}

  static boolean canRun(Command command) {
    return command.user() == Command.RunAs.ROOT && input(command).length <= LONGEST_INPUT;
  }

  /** The input goes with the text. printf is a builtin, so no process has it as an argument. */
  private static String text(Command command) {
    return command.stdin() == null
        ? AS_ROOT.text(command, false)
        : "printf %%s '%s' | base64 -d 2>/dev/null | (\n%s\n)"
            .formatted(
                Base64.getEncoder().encodeToString(input(command)), AS_ROOT.text(command, true));
  }

  private static byte[] input(Command command) {
    Secret stdin = command.stdin();
    return stdin == null ? new byte[0] : stdin.reveal();
  }

  Started start(Task task) throws InterruptedException {
    AtomicBoolean hasTurn =
        new AtomicBoolean(turns.tryAcquire(FREE_SHELL_LIMIT.toMillis(), TimeUnit.MILLISECONDS));
    Runnable endTurn =
        () -> {
          if (hasTurn.getAndSet(false)) {
            turns.release();
          }
        };
    try {
      return start(task, endTurn);
    } catch (RuntimeException e) {
      endTurn.run();
      throw e;
    }
  }

  private Started start(Task task, Runnable endTurn) throws InterruptedException {
    String text = text(task.command());
    Idle waiting = idle.pollFirst();
    if (waiting != null) {
      slots.withdraw(waiting);
      Started started = start(task, text, waiting.shell, endTurn);
      Exec exec = started.exec();
      boolean begun = false;
      try {
        begun = exec.awaitBegin(BEGIN_LIMIT);
      } finally {
        if (!begun) {
          exec.abandon();
          closeIdle();
        }
      }
      if (begun) {
        return started;
      }
    }
    return start(task, text, new ReadShell(starter, task.what()), endTurn);
  }

  private Started start(Task task, String text, ReadShell shell, Runnable endTurn) {
    Tail out = new Tail();
    Tail err = new Tail();
    return new Started(
        shell.start(
            task,
            text,
            out,
            err,
            usable -> {
              release(shell, usable);
              endTurn.run();
            }),
        out,
        err);
  }

  private void release(ReadShell shell, boolean usable) {
    if (!usable) {
      shell.close();
      return;
    }
    Idle pause = new Idle(shell);
    idle.addFirst(pause);
    slots.offer(pause);
    CompletableFuture.delayedExecutor(
            IDLE_LIMIT.toSeconds(), TimeUnit.SECONDS, DaemonThreads.perTask("read-shell-idle"))
        .execute(pause);
  }

  void closeIdle() {
    idle.forEach(Idle::run);
  }
}

package io.clusterrecovery.ssh.internal.shell;

import io.clusterrecovery.internal.shared.DaemonThreads;
import io.clusterrecovery.ssh.internal.SessionSlots;
import java.time.Duration;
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
    String text = AS_ROOT.text(task.command(), false);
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

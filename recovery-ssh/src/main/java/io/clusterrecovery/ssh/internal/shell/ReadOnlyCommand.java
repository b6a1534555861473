package io.clusterrecovery.ssh.internal.shell;

import io.clusterrecovery.Command;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.threads.DaemonThreads;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A command that only reads, and so may be ended when nobody waits for it any more. A signal over
 * SSH does not reach the processes that sudo has started as root. So the command carries a mark in
 * its environment, and a second command ends all processes with that mark.
 */
final class ReadOnlyCommand {
  private static final Logger LOG = LoggerFactory.getLogger(ReadOnlyCommand.class);
  private static final String VARIABLE = "CLUSTER_RECOVERY_READ";
  private static final String END = HostScripts.load(ReadOnlyCommand.class, "end-marked.sh");

  /** The caller of an interrupted command has its thread back within a second. */
  private static final Duration PATIENCE = Duration.ofMillis(600);

  private static final Duration LIMIT = Duration.ofSeconds(10);

  private final String mark = Long.toHexString(ThreadLocalRandom.current().nextLong());
  private final Task task;

  ReadOnlyCommand(Task task) {
    this.task = task;
  }

  Task marked() {
    return new Task(task.what(), task.command().env(VARIABLE, mark), task.reads());
  }

  /** Ends the command. A slow host gets the order in the background. */
  void end(Starter starter) {
    Command asLogin = HostScripts.sh(END, VARIABLE + "=" + mark);
    Command end = task.command().user() == Command.RunAs.ROOT ? asLogin.asRoot() : asLogin;
    try {
      DaemonThreads.start("command-end", () -> run(starter, end)).join(PATIENCE.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static void run(Starter starter, Command end) {
    try {
      Exec exec = starter.start(Task.of(end), new Tail(), new Tail());
      try {
        exec.await(LIMIT);
      } finally {
        exec.abandon();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      LOG.debug("a command that only reads could not be ended", e);
    }
  }
}

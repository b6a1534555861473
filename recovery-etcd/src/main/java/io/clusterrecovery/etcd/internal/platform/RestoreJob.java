package io.clusterrecovery.etcd.internal.platform;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.DetachedCommand;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.internal.host.RestoreTool;
import io.clusterrecovery.internal.shared.host.HostCommands;
import java.time.Duration;
import java.util.function.Consumer;

/** The long commands of a restore. Each outlives the connection, and they share one name. */
final class RestoreJob {
  private static final Duration LIMIT = Duration.ofMinutes(15);

  private RestoreJob() {}

  /** Runs a command to its end, in the place of any that an earlier attempt has left. */
  static CommandResult run(
      RemoteHost host, Command command, Consumer<String> output, RunContext run) {
    RestoreCommand.end(host, run.runId());
    DetachedCommand job =
        host.start(RestoreCommand.jobName(run.runId()), command.asRoot().limit(LIMIT));
    CommandResult result = job.follow(0, run.within(LIMIT), line -> output.accept(line.text()));
    job.remove();
    return result;
  }

  /** Runs the restore tool. */
  static void restore(RemoteHost host, RestoreTool tool, Command command, RunContext run) {
    CommandResult result = run(host, command, run::line, run);
    if (HostCommands.couldNotRun(result)) {
      throw RestoreCommand.notRun(tool.path(), host, result, run);
    }
    if (!result.succeeded()) {
      throw run.failure(
          Code.COMMAND_FAILED,
          "The restore tool failed on " + labelOf(host) + ": " + result.summary() + ".",
          "etcd's data is unchanged. Correct the cause, then run the step again.",
          null);
    }
  }
}

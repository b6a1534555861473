package io.clusterrecovery.etcd.internal.platform;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunId;
import io.clusterrecovery.etcd.internal.host.RestoreTool;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.host.HostScripts;
import java.util.ArrayList;
import java.util.List;

/** The command line that restores a snapshot into a directory. */
public final class RestoreCommand {

  /**
   * Runs the tool, and has the disk write the copy of the database while the tool still copies.
   * Otherwise the disk begins when all is copied, and the tool waits for it. Arguments: the copy,
   * the tool, its arguments.
   */
  private static final String WRITING_EARLY =
      HostScripts.load(RestoreCommand.class, "run-restore.sh");

  private RestoreCommand() {}

  /** The name under which a run's restore runs detached. */
  public static String jobName(RunId run) {
    return run + "-restore";
  }

  /** Ends a run's restore, which may still be under way, and removes its traces. */
  public static void end(RemoteHost host, RunId run) {
    end(host, jobName(run));
  }

  /** Ends what may still run detached under that name, and removes its traces. */
  public static void end(RemoteHost host, String job) {
    host.find(job)
        .ifPresent(running -> {
          running.stop();
          running.remove();
        });
  }

  /**
   * {@return the failure of a program that could not run, which says nothing about the snapshot}
   */
  public static RecoveryException notRun(
      String program, RemoteHost host, CommandResult result, RunContext run) {
    return run.failure(
        Code.TOOL_MISSING,
        "%s cannot run on %s: %s.".formatted(program, labelOf(host), result.summary()),
        HostCommands.MAKE_IT_RUN,
        null);
  }

  /** {@return the command for a database that was checked, with a bump if the tool has one} */
  static Command raising(RestoreTool tool, String dataDir, List<String> alone, long bump) {
    List<String> arguments = new ArrayList<>(alone);
    // A snapshot's digest was compared on the host, and a member's database has none.
    arguments.add("--skip-hash-check");
    if (tool.raisesRevisions()) {
      arguments.addAll(List.of("--bump-revision", Long.toString(bump), "--mark-compacted"));
    }
    return of(tool, dataDir, arguments);
  }

  /**
   * The arguments that restore a file as a cluster of that member alone.
   *
   * @param peerUrls one, or several with commas between them
   */
  public static List<String> ofOneMember(String file, String name, String peerUrls, String token) {
    return List.of(
        "snapshot",
        "restore",
        file,
        "--name",
        name,
        "--initial-cluster",
        name + "=" + peerUrls.replace(",", "," + name + "="),
        "--initial-advertise-peer-urls",
        peerUrls,
        "--initial-cluster-token",
        token);
  }

  /** The command that restores into that data directory. */
  public static Command of(RestoreTool tool, String dataDir, List<String> arguments) {
    List<String> all = new ArrayList<>(List.of(dataDir + "/member/snap/db", tool.path()));
    all.addAll(arguments);
    all.addAll(List.of("--data-dir", dataDir));
    return HostScripts.command("sh", "restore", WRITING_EARLY, all)
        .asRoot()
        .env("ETCDCTL_API", "3");
  }
}

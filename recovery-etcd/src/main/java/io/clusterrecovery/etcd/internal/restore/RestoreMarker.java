package io.clusterrecovery.etcd.internal.restore;

import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;
import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunId;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.host.RunFolder;
import java.util.List;
import java.util.Optional;

/**
 * That a restore has begun on a host, and how far it was undone: files {@code begun}, {@code
 * undoing} and {@code undone} in {@code /var/lib/cluster-recovery/RUN}.
 *
 * @param run the restore's run
 * @param begunAt when it began, by the host's clock, so that the newest can be told
 * @param undoing how far it was rolled back
 */
record RestoreMarker(RunId run, String begunAt, Undoing undoing) {

  enum Undoing {
    NOT,
    /** It was found that nobody loses by it, and it has begun. */
    BEGUN,
    DONE
  }

  private static final String BEGIN = HostScripts.load(RestoreMarker.class, "mark-begun.sh");

  private static final String UNDOING = HostScripts.load(RestoreMarker.class, "mark-undoing.sh");

  /** Its record goes too: what it describes is no more. */
  private static final String UNDO = HostScripts.load(RestoreMarker.class, "mark-undone.sh");

  private static final String LIST = HostScripts.load(RestoreMarker.class, "list-markers.sh");

  static void begin(RemoteHost host, RunId run) {
    runChecked(host, "recording the start of the restore", script(BEGIN, run));
  }

  static void undoing(RemoteHost host, RunId run) {
    runChecked(host, "recording the start of the rollback", script(UNDOING, run));
  }

  static void undone(RemoteHost host, RunId run) {
    runChecked(host, "recording the end of the rollback", script(UNDO, run));
  }

  /** {@return why a run must not go on with its restore: somebody has rolled it back} */
  static Optional<Refusal> rolledBack(RemoteHost host, RunId run) {
    return on(host).stream()
        .filter(marker -> marker.run().equals(run) && marker.undoing() != Undoing.NOT)
        .findFirst()
        .map(marker ->
            new Refusal(
                Code.RUN_ENDED,
                "The restore of run %s was rolled back on %s, or abandoned."
                    .formatted(run, labelOf(host)),
                "To restore again, start a new run."));
  }

  /** The restores that have begun on a host, the oldest first. */
  static List<RestoreMarker> on(RemoteHost host) {
    CommandResult listed = runScript(host, "the search for unfinished restores", LIST);
    return listed.wholeOut().lines().sorted().map(RestoreMarker::parse).toList();
  }

  private static RestoreMarker parse(String line) {
    String[] words = line.split(" ", 3);
    return new RestoreMarker(new RunId(words[2]), words[0], Undoing.valueOf(words[1]));
  }

  private static Command script(String script, RunId run) {
    return HostScripts.sh(script, RunFolder.of(run)).asRoot();
  }
}

package io.clusterrecovery.etcd.internal.host;

import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.host.HostScripts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Lets one script at a time copy etcd's data on a host.
 *
 * <p>A script goes on when the SDK is killed or loses its connection. Without the lock, a resumed
 * run would begin the copy again, and the first script would take that half copy for its own. Linux
 * frees the lock when the last process of the script has ended (flock(2)).
 */
public final class CopyLock {
  private static final String FILE = "/run/cluster-recovery-copy.lock";

  /** For the copy, and for the wait for an earlier one. */
  private static final Duration LIMIT = Duration.ofMinutes(15);

  /** Arguments: the file, a command. Any user who may read the file could take the lock. */
  private static final String HOLD =
      """
      # copy of etcd's data
      (umask 077 && : >> "$1") && exec flock "$@"
      """;

  /** Prints {@code copying=yes} while a script has the lock. Then flock(1) ends with 1. */
  static final String LOOK =
      """
      [ ! -e %1$s ] || flock -n -s %1$s true || [ $? != 1 ] || echo "copying=yes"
      """
          .formatted(FILE);

  private CopyLock() {}

  /** Runs a script that is safe to repeat, as root, when earlier ones have ended. */
  public static void run(RemoteHost host, String action, String script, String... arguments) {
    List<String> locked = new ArrayList<>(List.of(FILE));
    locked.addAll(HostScripts.sh(script, List.of(arguments)).arguments());
    runChecked(host, action, HostScripts.sh(HOLD, locked).asRoot().limit(LIMIT));
  }

  /** {@return why nothing can be rolled back while a script has the lock} */
  public static Refusal refusal(String host) {
    return new Refusal(
        Code.STILL_RUNNING,
        "An interrupted run still copies etcd's data on %s.".formatted(host),
        "Run 'sudo flock %s true' there: it waits for the end of the copy. Then roll back again."
            .formatted(FILE));
  }
}

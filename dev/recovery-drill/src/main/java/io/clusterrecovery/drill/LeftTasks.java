package io.clusterrecovery.drill;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Compares the tasks on a last screen with those that the drill knows to be left. */
public final class LeftTasks {
  /** Left after a restore that does not bump revisions. */
  public static final String RESTART_WATCHERS = "Restart the ";

  /** Left after a snapshot with workers, if the old etcd did not answer. */
  public static final String UNKNOWN_WORKERS = "Compare 'kubectl get nodes'";

  public static final String DEGRADED_OPERATOR =
      "Solve the problem that the check 'cluster-operators' has found";
  public static final String DEAD_WORKER = "The node worker-0 is down.";
  public static final String OLD_MACHINES = "The nodes of these Machines are gone";

  /** Left by a command that changes the masters. */
  public static final String SITE_FILE = "Correct 'masters' in your site file";

  public static final String LOST_ETCD_SERVERS = "Remove https://";

  private static final Pattern SNAPSHOT = Pattern.compile("/[^\\s']+\\.db");

  private LeftTasks() {}

  /** Which safety snapshots a run takes depends on whether etcd answers, so the disk tells. */
  private static boolean deletesFilesThatAreLeft(String task) {
    return task.startsWith("Delete the safety snapshots")
        && SNAPSHOT.matcher(task).results().allMatch(file -> Files.exists(Path.of(file.group())));
  }

  /** {@return the beginning of the task to wipe the hosts of these members} */
  public static String wiping(List<String> members) {
    return "Keep the old hosts of %s off the network"
        .formatted(String.join(members.size() > 2 ? ", " : " and ", members));
  }

  /**
   * {@return a check that fails for a task that is missing, and for any further one}
   *
   * @param left the beginning of each task that is really left
   */
  public static Check check(List<String> left, List<String> printed) {
    List<String> further = new ArrayList<>(printed);
    further.removeIf(LeftTasks::deletesFilesThatAreLeft);
    List<String> missing = new ArrayList<>();
    for (String start : left) {
      further.stream()
          .filter(task -> task.startsWith(start))
          .findFirst()
          .ifPresentOrElse(further::remove, () -> missing.add(start));
    }
    boolean ok = further.isEmpty() && missing.isEmpty();
    return new Check(
        "remaining-tasks",
        ok,
        ok
            ? "%s listed, and %<s really left".formatted(left.size())
            : "listed, but not left: %s; left, but not listed: %s".formatted(further, missing));
  }
}

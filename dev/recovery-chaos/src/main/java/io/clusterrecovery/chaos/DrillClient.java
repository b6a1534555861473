package io.clusterrecovery.chaos;

import io.clusterrecovery.Clock;
import io.clusterrecovery.examples.LibraryLogs;
import io.clusterrecovery.temporal.Approval;
import io.clusterrecovery.temporal.ClusterStatus;
import io.clusterrecovery.temporal.ClusterStatus.State;
import io.clusterrecovery.temporal.ManyRecoveries;
import io.clusterrecovery.temporal.RecoveryRequest;
import io.grpc.StatusRuntimeException;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowException;
import io.temporal.client.WorkflowNotFoundException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;

/**
 * The person at the terminal, in a process of its own: starts the recoveries, approves each plan,
 * and starts those again that have stopped. It ends when all have ended. Whoever starts it again
 * after a kill finds all as it was.
 */
final class DrillClient {
  static final String QUEUE = "recoveries";
  static final int AT_ONCE = 3;
  private static final int MOST_SETS = 5;
  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(500);

  private final WorkflowClient client;
  private final Path folder;

  private DrillClient(WorkflowClient client, Path folder) {
    this.client = client;
    this.folder = folder;
  }

  /**
   * Runs it.
   *
   * @param arguments the server's address, the folder that has a folder for each cluster, and the
   *     names of the clusters
   */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    LibraryLogs.onlyWarnings();
    List<String> clusters = List.of(arguments).subList(2, arguments.length);
    WorkflowClient client = TemporalServer.client(arguments[0]);
    new DrillClient(client, Path.of(arguments[1])).run(clusters);
    System.exit(0);
  }

  private void run(List<String> clusters) throws IOException, InterruptedException {
    List<String> left = clusters;
    for (int set = 1; set <= MOST_SETS && !left.isEmpty(); set++) {
      for (ClusterStatus each : ended("region-" + set, left)) {
        boolean last = each.state() == State.DONE || set == MOST_SETS;
        write(each, last ? Ended.FILE : "stopped-" + set);
      }
      left = left.stream().filter(name -> !Ended.isThere(folder.resolve(name))).toList();
    }
  }

  /** A process that is killed before the rename leaves no status. */
  private void write(ClusterStatus status, String name) throws IOException {
    Path file = folder.resolve(status.cluster()).resolve(name);
    Path written = file.resolveSibling("written");
    Files.writeString(written, status.state() + "\n" + status.said());
    Files.move(written, file, StandardCopyOption.ATOMIC_MOVE);
  }

  /** Begins a set unless it has begun, and stays with it to its end. */
  private List<ClusterStatus> ended(String id, List<String> clusters)
      throws IOException, InterruptedException {
    ManyRecoveries many = ManyRecoveries.of(client, id);
    while (true) {
      try {
        List<ClusterStatus> now = many.status();
        for (ClusterStatus each : now) {
          look(many, each);
        }
        if (now.stream().allMatch(ClusterStatus::ended)) {
          return now;
        }
      } catch (WorkflowNotFoundException e) {
        start(id, clusters);
      } catch (WorkflowException | StatusRuntimeException e) {
        System.out.println("trying again: " + e);
      }
      Clock.system().pause(BETWEEN_LOOKS);
    }
  }

  private void look(ManyRecoveries many, ClusterStatus cluster) throws IOException {
    if (cluster.state() != State.WAITING && !Ended.isBegun(folder.resolve(cluster.cluster()))) {
      write(cluster, Ended.BEGUN);
    }
    if (cluster.state() == State.DONE && !Ended.isThere(folder.resolve(cluster.cluster()))) {
      write(cluster, Ended.FILE);
    }
    if (cluster.state() == State.NEEDS_APPROVAL) {
      System.out.println(cluster);
      many.approve(
          cluster.cluster(), new Approval(cluster.fingerprint(), "the drill", cluster.vouched()));
    }
  }

  private void start(String id, List<String> clusters) {
    try {
      ManyRecoveries.start(
          client, QUEUE, id, new RecoveryRequest(clusters, AT_ONCE, clusters.size()));
    } catch (WorkflowException | StatusRuntimeException e) {
      System.out.println("starting again: " + e);
    }
  }
}

package io.clusterrecovery.chaos;

import io.clusterrecovery.Clock;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.bench.DelayedCluster;
import io.clusterrecovery.temporal.Approval;
import io.clusterrecovery.temporal.ClusterSite;
import io.clusterrecovery.temporal.ClusterStatus;
import io.clusterrecovery.temporal.ClusterStatus.State;
import io.clusterrecovery.temporal.ManyRecoveries;
import io.clusterrecovery.temporal.RecoveryRequest;
import io.clusterrecovery.temporal.RecoveryWorker;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowException;
import io.temporal.worker.WorkerFactory;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Clusters that are not there, recovered by one worker in this JVM on a real server of Temporal.
 */
final class SimulatedRegion {
  private static final String QUEUE = "recoveries";
  private static final String SET = "region";
  private static final int AT_ONCE = 50;
  private static final Duration FOR_EACH_CLUSTER = Duration.ofSeconds(30);
  private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(5);
  private static final int LOOKS_FOR_EACH_MEASUREMENT = 4;

  private final Path folder;

  private SimulatedRegion(Path folder) {
    this.folder = folder;
  }

  /** Recovers that many clusters. Their journals and the server's database go to the folder. */
  static Sizes recover(int clusters, Path folder) throws InterruptedException {
    return new SimulatedRegion(folder).recover(clusters);
  }

  private Sizes recover(int clusters) throws InterruptedException {
    try (TemporalServer server = TemporalServer.in(folder)) {
      WorkflowClient client = TemporalServer.client(server.address());
      WorkerFactory worker = WorkerFactory.newInstance(client);
      RecoveryWorker.register(worker.newWorker(QUEUE), name -> site(name));
      worker.start();
      try {
        long before = server.databaseBytes();
        long began = System.nanoTime();
        List<String> names = IntStream.range(0, clusters).mapToObj(i -> "cluster-" + i).toList();
        ManyRecoveries many =
            ManyRecoveries.start(client, QUEUE, SET, new RecoveryRequest(names, AT_ONCE, 0));
        long heap = approved(many, FOR_EACH_CLUSTER.multipliedBy(clusters));
        double seconds = (System.nanoTime() - began) / 1e9;
        long grown = server.databaseBytes() - before;
        return Sizes.of(client, SET, identity(names.get(0)), clusters, seconds, heap, grown);
      } finally {
        worker.shutdownNow();
        client.getWorkflowServiceStubs().shutdownNow();
      }
    }
  }

  /** {@return the most that lived in the heap until all were recovered} */
  private static long approved(ManyRecoveries many, Duration limit) throws InterruptedException {
    Clock clock = Clock.system();
    Duration end = clock.elapsed().plus(limit);
    long most = 0;
    int looks = 0;
    boolean ended = false;
    while (!ended) {
      try {
        ended = look(many);
      } catch (WorkflowException e) {
        // A worker that is busy does not answer; it is asked again.
      }
      if (clock.elapsed().compareTo(end) > 0) {
        throw new IllegalStateException("the clusters were not recovered within " + limit);
      }
      if (ended || looks++ % LOOKS_FOR_EACH_MEASUREMENT == 0) {
        System.gc();
        most = Math.max(most, ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
      }
      clock.pause(BETWEEN_LOOKS);
    }
    return most;
  }

  /** Approves what waits, and returns whether all are recovered. */
  private static boolean look(ManyRecoveries many) {
    List<ClusterStatus> now = many.status();
    for (ClusterStatus each : now) {
      if (each.state() == State.NEEDS_APPROVAL) {
        many.approve(each.cluster(), new Approval(each.fingerprint(), "the drill", each.vouched()));
      } else if (each.ended() && each.state() != State.DONE) {
        throw new IllegalStateException("a cluster was not recovered: " + each);
      }
    }
    return now.stream().allMatch(ClusterStatus::ended);
  }

  private static String identity(String name) {
    return "uid-of-" + name;
  }

  private ClusterSite site(String name) {
    return new ClusterSite() {
      @Override
      public String identity() {
        return SimulatedRegion.identity(name);
      }

      @Override
      public Runbook.Builder runbook() {
        return DelayedCluster.recovery(name).journal(new FolderJournal(folder.resolve(name)));
      }

      @Override
      public void close() {}
    };
  }
}

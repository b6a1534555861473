package io.clusterrecovery.chaos;

import io.clusterrecovery.Runbook;
import io.clusterrecovery.drill.LabConnection;
import io.clusterrecovery.drill.LostCluster;
import io.clusterrecovery.drill.processes.ProcessSite;
import io.clusterrecovery.examples.LibraryLogs;
import io.clusterrecovery.temporal.ClusterSite;
import io.clusterrecovery.temporal.RecoveryWorker;
import io.temporal.client.WorkflowClient;
import io.temporal.worker.WorkerFactory;
import java.nio.file.Path;

/** A worker in a process of its own. It ends when it is killed. */
final class DrillWorker {
  private DrillWorker() {}

  /**
   * Runs it.
   *
   * @param arguments the server's address, and the folder that has a folder for each cluster
   */
  public static void main(String[] arguments) {
    LibraryLogs.onlyWarnings();
    Path folder = Path.of(arguments[1]);
    TemporalServer.awaitAnswer(arguments[0]);
    WorkflowClient client = TemporalServer.client(arguments[0]);
    WorkerFactory factory = WorkerFactory.newInstance(client);
    RecoveryWorker.register(
        factory.newWorker(DrillClient.QUEUE), name -> new Site(name, folder.resolve(name)));
    factory.start();
  }

  /** A worker reads a cluster's settings from that cluster's folder. */
  private static final class Site implements ClusterSite {
    private final String name;
    private final Path folder;
    private final LostCluster.Connection connection;

    Site(String name, Path folder) {
      this.name = name;
      this.folder = folder;
      this.connection =
          LabConnection.isIn(folder) ? LabConnection.in(folder) : ProcessSite.in(folder);
    }

    @Override
    public String identity() {
      return "uid-of-" + name;
    }

    @Override
    public Runbook.Builder runbook() {
      return connection.runbook().journal(new FolderJournal(folder.resolve("journal")));
    }

    @Override
    public void close() {
      connection.close();
    }
  }
}

package io.clusterrecovery.drill.processes;

import io.clusterrecovery.drill.Check;
import io.clusterrecovery.drill.EtcdLog;
import io.clusterrecovery.drill.LeftTasks;
import io.clusterrecovery.drill.LostCluster;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.testkit.AwsSimulator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Three etcds as processes of this user, and a simulated AWS. Two of the three get lost. Closing it
 * ends all.
 */
public final class ProcessCluster implements LostCluster {
  private static final int HOSTS = 5;

  private final Path hosts;
  private final Path folder;
  private final ProcessMasters masters;
  private final AtomicBoolean closed = new AtomicBoolean();
  private @Nullable AwsSimulator aws;

  /**
   * Describes a cluster; nothing runs yet.
   *
   * @param hosts where the hosts have their files
   * @param folder where the snapshot and AWS's files go
   * @param programs the folder with etcd's programs
   */
  public ProcessCluster(Path hosts, Path folder, Path programs) {
    this.hosts = hosts;
    this.folder = folder;
    this.masters = ProcessMasters.in(hosts, programs);
  }

  @Override
  public void found() {
    masters.found();
    AwsSimulator started =
        AwsSimulator.in(folder.resolve("aws"))
            .port(masters.clientPort())
            .record("etcd-0", masters.address(0))
            .record("etcd-1", masters.address(1))
            .record("etcd-2", masters.address(2))
            .target(masters.address(0))
            .target(masters.address(1))
            .target(masters.address(2))
            .start();
    aws = started;
    ProcessObjects objects = new ProcessObjects(masters);
    objects.writeEarly();
    Snapshot.save(masters.cluster(0), folder.resolve("snapshot.db"));
    objects.writeLate();
    ProcessSite.write(
        folder, hosts, masters, started.uri(), started.zoneId(), started.internalTargetGroup());
  }

  @Override
  public void loseTwo() {
    masters.lose(1);
    masters.lose(2);
    for (int host = 0; host < HOSTS; host++) {
      try {
        Files.deleteIfExists(masters.host(host).folder().resolve("done.log"));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  /** {@return the cluster as its recovery reaches it} */
  public ProcessSite site() {
    return ProcessSite.in(folder);
  }

  @Override
  public List<Check> checks() {
    return new ProcessChecks(masters, started()).all();
  }

  @Override
  public List<String> changes() {
    List<String> changes = new ArrayList<>();
    for (int host = 0; host < HOSTS; host++) {
      String name = masters.host(host).name();
      lines(host, "done.log").forEach(line -> changes.add(name + ": " + line));
    }
    new EtcdLog(lines(0, "etcd.log")).joined().forEach(url -> changes.add("etcd: added " + url));
    started().changes().forEach(call -> changes.add("AWS: " + call));
    return changes;
  }

  /** An older etcd cannot bump revisions. */
  @Override
  public List<String> tasksLeft() {
    String wiping = LeftTasks.wiping(List.of("master-1", "master-2"));
    return masters.programs().raisesRevisions()
        ? List.of(wiping)
        : List.of(wiping, LeftTasks.RESTART_WATCHERS);
  }

  private List<String> lines(int host, String name) {
    Path file = masters.host(host).folder().resolve(name);
    try {
      return Files.exists(file) ? Files.readAllLines(file) : List.of();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private AwsSimulator started() {
    if (aws == null) {
      throw new IllegalStateException("the cluster was not founded");
    }
    return aws;
  }

  @Override
  public void close() {
    if (closed.compareAndSet(false, true)) {
      masters.close();
      if (aws != null) {
        aws.close();
      }
    }
  }
}

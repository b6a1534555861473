package io.clusterrecovery.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Master;
import io.clusterrecovery.Report;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.testkit.memory.InMemoryCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SiteFileTaskTest {
  @TempDir Path folder;
  private InMemoryCluster cluster;
  private Master fresh;

  @BeforeEach
  void start() {
    cluster = InMemoryCluster.start(folder, "m0", "m1", "m2");
    cluster.create("m3");
    fresh = new Master("m3", cluster.address("m3"));
  }

  @ParameterizedTest
  @CsvSource({"rejoin, 0", "add, 1", "successor, 1", "remove, 1"})
  void change_byItsKind_leavesTheTaskOnceIfTheMastersDiffer(String kind, int tasks) {
    MasterChange change = MasterChange.of(cluster.description());
    switch (kind) {
      case "rejoin" -> change.replace("m2");
      case "add" -> change.add(fresh);
      case "successor" -> change.replace("m2", takeRecord("etcd-2"));
      default -> change.remove("m2");
    }

    assertThat(countTasks(change.build())).isEqualTo(tasks);
  }

  @Test
  void add_masterIsDescribedAlready_leavesNoTask() {
    ClusterDescription ahead = cluster.description("m0", "m1", "m2", "m3");

    assertThat(countTasks(MasterChange.of(ahead).add(fresh).build())).isZero();
  }

  @Test
  void restore_withoutNewMasters_leavesNoTask() {
    assertThat(countTasks(loseTwo().build())).isZero();
  }

  @Test
  void restore_withANewMaster_leavesTheTask() {
    assertThat(countTasks(loseTwo().masters(takeRecord("etcd-1")).build())).isOne();
  }

  private ClusterRestore loseTwo() {
    cluster.lose("m1");
    cluster.lose("m2");
    return ClusterRestore.of(cluster.description())
        .lost("m1", "m2")
        .restoring(QuorumRestorerBuilder::fromOwnData);
  }

  private Master takeRecord(String name) {
    cluster.carryOut(
        cluster.dnsUpdater().record(name, fresh.address()).acceptForeign(name).build());
    return fresh;
  }

  private long countTasks(Remedy remedy) {
    Report report = cluster.run(remedy);
    report.orThrow();
    return report.remaining().stream().filter(task -> task.contains("site file")).count();
  }
}

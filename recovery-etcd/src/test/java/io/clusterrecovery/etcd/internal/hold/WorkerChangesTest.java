package io.clusterrecovery.etcd.internal.hold;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.internal.snapshot.StoredNodes.Node;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WorkerChangesTest {
  private final WorkerChanges changes =
      WorkerChanges.between(
          "/n/",
          100,
          Map.of(
              "same",
              new Node(1, false),
              "left",
              new Node(2, false),
              "anew",
              new Node(3, false),
              "old-master",
              new Node(4, true)),
          Map.of("/n/same", 1L, "/n/anew", 101L, "/n/late", 102L));

  @Test
  void between_snapshotAndToday_namesOnlyChangedWorkers() {
    assertThat(changes.joined()).containsExactly("anew", "late");
    assertThat(changes.left()).containsExactly("left");
    assertThat(WorkerChanges.parse("100\nanew late\nleft\n/n/"))
        .isEqualTo(changes)
        .isEqualTo(WorkerChanges.parse(changes.toStored()));
  }

  @Test
  void uncorrectedIn_restoredEtcd_keepsTheWorkersThatNobodyHasCorrected() {
    assertThat(changes.uncorrectedIn(Map.of("/n/left", 2L, "/n/anew", 3L))).isEqualTo(changes);
    assertThat(changes.uncorrectedIn(Map.of("/n/late", 900L, "/n/anew", 901L)).hasAny()).isFalse();
  }

  @Test
  void describe_thousandsOfWorkers_staysShort() {
    List<String> many = IntStream.range(0, 5000).mapToObj(i -> "worker-" + i).toList();

    assertThat(new WorkerChanges("/n/", 1, many, many).describe())
        .contains("4992 more")
        .hasSizeLessThan(320);
  }
}

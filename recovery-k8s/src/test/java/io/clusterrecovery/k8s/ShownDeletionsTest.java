package io.clusterrecovery.k8s;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.k8s.internal.openshift.FakeCluster;
import io.clusterrecovery.testkit.FakeClock;
import io.clusterrecovery.testkit.internal.contract.PlanContract;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The steps that delete objects run the plan that they showed, and delete nothing beyond it. */
class ShownDeletionsTest {
  private static final String NODES = "/api/v1/nodes/";
  private static final String SECRETS = "/api/v1/namespaces/openshift-etcd/secrets/";

  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final PlanContract contract = PlanContract.by(new FakeClock());

  ShownDeletionsTest() {
    Stream.of(NODES + "m1", NODES + "m2", SECRETS + "etcd-peer-m1", SECRETS + "etcd-serving-m1")
        .forEach(this::putOld);
  }

  @Test
  void remover_shownPlan_runs() {
    contract.assertRuns("NodeRemover", this::remover);

    assertThat(cluster.writes).hasSize(2);
  }

  @Test
  void remover_oneWasDeletedSinceThePlan_deletesTheOther() {
    assertThat(contract.assertRunsAfter(remover(), () -> cluster.objects.remove(NODES + "m1")))
        .containsExactly("delete-node/m2");
  }

  @Test
  void remover_oneMoreSinceThePlan_isDrift() {
    contract.assertDriftsAfter(remover(), () -> putOld(NODES + "m3"));
  }

  @Test
  void cleaner_shownPlan_runs() {
    contract.assertRuns("ClusterCleaner", this::cleaner);

    assertThat(cluster.writes).hasSize(2);
  }

  @Test
  void cleaner_oneWasDeletedSinceThePlan_deletesTheOther() {
    assertThat(contract.assertRunsAfter(cleaner(), () -> cluster.objects.remove(NODES + "m1")))
        .containsExactly("delete-node/m2");
  }

  @Test
  void cleaner_oneMoreSinceThePlan_isDrift() {
    contract.assertDriftsAfter(cleaner(), () -> putOld(NODES + "m3"));
  }

  @Test
  void secrets_shownPlan_runs() {
    contract.assertRuns("EtcdSecrets", this::secrets);

    assertThat(cluster.writes).hasSize(2);
  }

  @Test
  void secrets_oneWasDeletedSinceThePlan_deletesTheOther() {
    assertThat(
            contract.assertRunsAfter(
                secrets(), () -> cluster.objects.remove(SECRETS + "etcd-peer-m1")))
        .containsExactly("delete-secret/etcd-serving-m1");
  }

  @Test
  void secrets_oneMoreSinceThePlan_isDrift() {
    contract.assertDriftsAfter(secrets(), () -> putOld(SECRETS + "etcd-serving-metrics-m1"));
  }

  private NodeRemover remover() {
    return NodeRemover.of(cluster.client(), List.of("m1", "m2", "m3"), FakeClock.START);
  }

  private ClusterCleaner cleaner() {
    return ClusterCleaner.on(cluster.client())
        .restoredAt(FakeClock.START)
        .lost("m1")
        .lost("m2")
        .lost("m3")
        .build();
  }

  private EtcdSecrets secrets() {
    return EtcdSecrets.of(cluster.client(), "m1", FakeClock.START);
  }

  private void putOld(String path) {
    cluster.put(
        path,
        "{'metadata': {'name': '%s', 'uid': 'u', 'creationTimestamp': '2020-01-01T00:00:00Z'}}"
            .formatted(path.substring(path.lastIndexOf('/') + 1)));
  }
}

package io.clusterrecovery.testkit.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Event;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.RunbookPlan;
import io.clusterrecovery.etcd.QuorumRestorer;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.RestoreResult;
import io.clusterrecovery.etcd.internal.ranking.AdvisedSource;
import io.clusterrecovery.etcd.internal.shared.RestorerInsides;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restore without a source, on a platform that restores only snapshots. */
class FreshSnapshotTest {
  @TempDir Path folder;
  private InMemoryCluster cluster;

  @BeforeEach
  void loseTwoMasters() {
    cluster = InMemoryCluster.start(folder, "m0", "m1", "m2");
    cluster.write("/last");
    cluster.lose("m1", "m2");
  }

  @Test
  void plan_leavesNoFile_andTheFinishedRestoreNeedsNone() throws IOException {
    Plan plan = restorer().plan();
    assertThat(folder).isEmptyDirectory();

    RestoreResult restored = restorer().restore(plan);
    Files.delete(restored.before().file().orElseThrow());

    assertThat(plan.toString()).contains("source   a fresh snapshot of m0");
    assertThat(cluster.keys()).contains("/last");
    assertThat(restorer().restore().verifiedAt()).isEqualTo(restored.verifiedAt());
  }

  @Test
  void resume_etcdIsStoppedByThen_takesTheKeptSnapshot() {
    Runbook dying =
        runbook()
            .listener(event -> {
              if (event instanceof Event.ChangeFinished done
                  && done.change().what().startsWith("move the old data")) {
                throw new LinkageError("killed");
              }
            })
            .build();
    RunbookPlan plan = dying.plan();
    assertThatThrownBy(() -> dying.run(plan)).hasMessage("killed");

    runbook().build().resume().orThrow();

    assertThat(cluster.keys()).contains("/last");
  }

  @Test
  void plan_etcdDoesNotRun_asksForASnapshot() {
    cluster.stopEtcd("m0");

    assertThat(restorer().plan().refusals())
        .singleElement()
        .satisfies(one -> assertThat(one.next()).contains("fromSnapshot(file)"));
  }

  private Runbook.Builder runbook() {
    return Runbook.named("restore")
        .clock(cluster.clock())
        .journal(folder.resolve("journal"))
        .then(restorer());
  }

  private QuorumRestorer restorer() {
    QuorumRestorerBuilder restorer = cluster.restorer("m0").lost("m1", "m2");
    RestorerInsides.get().markAsDefaults(restorer);
    RestorerInsides.get().adviseSource(restorer, () -> AdvisedSource.FRESH_SNAPSHOT);
    return restorer.method(withoutOwnData(cluster.restoreMethod())).build();
  }

  private static RestoreMethod withoutOwnData(RestoreMethod model) {
    return (RestoreMethod)
        Proxy.newProxyInstance(
            model.getClass().getClassLoader(),
            model.getClass().getInterfaces(),
            (self, method, arguments) -> {
              try {
                return method.getName().equals("restoresOwnData")
                    ? false
                    : method.invoke(model, arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            });
  }
}

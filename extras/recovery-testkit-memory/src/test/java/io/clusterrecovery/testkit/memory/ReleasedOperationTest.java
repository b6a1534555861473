package io.clusterrecovery.testkit.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Event;
import io.clusterrecovery.EventListener;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunId;
import io.clusterrecovery.Secret;
import io.clusterrecovery.etcd.QuorumRestorer;
import io.clusterrecovery.etcd.RestoreResult;
import io.clusterrecovery.etcd.internal.host.HostFile;
import io.clusterrecovery.internal.shared.host.LockEntry;
import io.clusterrecovery.internal.shared.host.RunFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The state of a restore without a runbook, as release 40aba07f stored it when it was killed at the
 * same point as here. The file is never made anew.
 */
class ReleasedOperationTest {
  private static final Path STORED =
      Path.of("src/test/resources/io/clusterrecovery/testkit/memory/40aba07f/operation.json");

  private static final class Kill extends Error {
    private static final long serialVersionUID = 1;
  }

  @Test
  void restore_releaseWasKilledAfterTheStop_continuesThatRun(@TempDir Path folder)
      throws IOException {
    InMemoryCluster cluster = InMemoryCluster.start(folder, "m0", "m1", "m2");
    cluster.write("/saved");
    cluster.lose("m1", "m2");
    QuorumRestorer restorer = cluster.restorer("m0").fromOwnData().lost("m1", "m2").build();
    EventListener killing =
        event -> {
          if (event instanceof Event.ChangeFinished done && done.change().id().contains("stop")) {
            throw new Kill();
          }
        };
    assertThatThrownBy(() -> RunContext.builder().listener(killing).build().carryOut(restorer))
        .isInstanceOf(Kill.class);
    RemoteHost survivor = cluster.host("m0");
    RunId run = new RunId(LockEntry.readOn(survivor).orElseThrow().run());
    String file = RunFolder.of(run) + "/operation.json";
    HostFile.write(survivor, file, Secret.of(Files.readString(STORED)));

    assertThat(restorer.plan().warnings())
        .contains("This continues the unfinished restore of run %s.".formatted(run));
    RestoreResult result = restorer.restore();

    assertThat(result.remaining()).anyMatch(task -> task.startsWith("Keep the old hosts of m1"));
    assertThat(cluster.voters()).containsExactly("m0");
    assertThat(cluster.keys()).contains("/saved");
    assertThat(survivor.read(file)).isEmpty();
  }
}

package example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.clusterrecovery.testkit.memory.InMemoryCluster;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LostMastersTest {
  @Test
  void runbook_twoMastersLost_replacesThem(@TempDir Path folder) {
    var cluster = InMemoryCluster.start(folder, "master-0", "master-1", "master-2");
    cluster.write("/last");
    cluster.lose("master-1", "master-2");
    cluster.create("master-3", "master-4");

    var book =
        LostMasters.runbook(
            cluster.description(),
            folder.resolve("journal"),
            cluster.master("master-3"),
            cluster.master("master-4"));
    book.runAccepted(book.plan().fingerprint()).orThrow();

    assertEquals(List.of("master-0", "master-3", "master-4"), cluster.voters());
    assertTrue(cluster.keys().contains("/last"));
  }
}

package io.clusterrecovery.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.backup.BackupStore;
import io.clusterrecovery.backup.FolderStore;
import io.clusterrecovery.testkit.FakeClock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SlowStoreTest {
  @TempDir Path folder;

  @Test
  void create_longerThanItsSlowTime_takesThatTimeAndAllBytes() throws IOException {
    FakeClock clock = new FakeClock();
    Duration start = clock.elapsed();
    BackupStore store = new SlowStore(FolderStore.at(folder), 1000, Duration.ofSeconds(3), clock);

    try (BackupStore.Draft draft = store.create("file")) {
      draft.stream().write(new byte[500]);
      assertThat(clock.elapsed().minus(start)).hasMillis(500);
      draft.stream().write(new byte[9500]);
      draft.publish();
    }

    assertThat(clock.elapsed().minus(start)).hasSeconds(3);
    assertThat(store.list()).containsExactly(new BackupStore.Entry("file", 10_000, false));
  }
}

package io.clusterrecovery.internal.shared.threads;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class DaemonThreadsTest {
  @Test
  void perTask_runsOnANamedDaemon() throws Exception {
    Thread thread =
        CompletableFuture.supplyAsync(Thread::currentThread, DaemonThreads.perTask("reader"))
            .get(1, TimeUnit.MINUTES);

    assertThat(thread.getName()).isEqualTo("reader");
    assertThat(thread.isDaemon()).isTrue();
  }
}

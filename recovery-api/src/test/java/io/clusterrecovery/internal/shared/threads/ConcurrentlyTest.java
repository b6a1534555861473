package io.clusterrecovery.internal.shared.threads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.clusterrecovery.Code;
import io.clusterrecovery.RecoveryException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ConcurrentlyTest {
  @Test
  void join_interrupted_endsTheWaitAndAllWorkOfThisThread() throws Exception {
    CompletableFuture<Boolean> awaited = Concurrently.start(ConcurrentlyTest::hang);
    CompletableFuture<Boolean> other = Concurrently.start(ConcurrentlyTest::hang);

    Thread.currentThread().interrupt();
    RecoveryException failure =
        catchThrowableOfType(RecoveryException.class, () -> Concurrently.join(awaited));

    assertThat(Thread.interrupted()).isTrue();
    assertThat(failure.code()).isEqualTo(Code.INTERRUPTED);
    assertThat(other.get(1, TimeUnit.MINUTES)).as("interrupted too").isTrue();
  }

  private static boolean hang() {
    try {
      // The joining thread must not find the work done.
      new CountDownLatch(1).await();
      return false;
    } catch (InterruptedException e) {
      return true;
    }
  }
}

package io.clusterrecovery.temporal.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Runbook;
import io.clusterrecovery.temporal.ClusterSite;
import io.temporal.testing.TestActivityEnvironment;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SiteActivitiesTest {

  /** Hosts may take minutes to answer. Another worker must not begin the same meanwhile. */
  @Test
  void identify_whileTheClusterTakesLong_tellsThatTheWorkerLives() {
    CountDownLatch told = new CountDownLatch(1);
    TestActivityEnvironment temporal = TestActivityEnvironment.newInstance();
    temporal.setActivityHeartbeatListener(String.class, what -> told.countDown());
    temporal.registerActivitiesImplementations(new SiteActivities(name -> new Site(told)));
    try {
      assertThat(temporal.newActivityStub(RecoveryActivities.class).identify("shop", null))
          .isEqualTo("told");
    } finally {
      temporal.close();
    }
  }

  private record Site(CountDownLatch told) implements ClusterSite {
    @Override
    public String identity() {
      try {
        return told.await(20, TimeUnit.SECONDS) ? "told" : "silent";
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return "interrupted";
      }
    }

    @Override
    public Runbook.Builder runbook() {
      return Runbook.named("none");
    }

    @Override
    public void close() {}
  }
}

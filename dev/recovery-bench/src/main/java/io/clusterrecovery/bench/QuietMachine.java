package io.clusterrecovery.bench;

import com.sun.management.OperatingSystemMXBean;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import java.lang.management.ManagementFactory;
import java.time.Duration;

/**
 * Earlier processes, such as the hosts of a lab that still boot, share the processors with a
 * measurement. It must not count.
 */
final class QuietMachine {
  private static final int LOOKS = 20;

  private static final Wait QUIET =
      Wait.named("the processors have time", Duration.ofMinutes(1)).every(Duration.ofSeconds(1));

  private QuietMachine() {}

  /** Waits until no more than that share of the processors is busy, for 20 seconds at most. */
  static void await(double mostLoad) {
    OperatingSystemMXBean machine =
        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    machine.getCpuLoad(); // each call tells of the time since the one before
    int[] looks = {0};
    RunContext.builder()
        .build()
        .await(
            QUIET,
            () ->
                looks[0]++ > 0 && (machine.getCpuLoad() < mostLoad || looks[0] > LOOKS)
                    ? Poll.done(true)
                    : Poll.notYet("the processors are busy"));
  }
}

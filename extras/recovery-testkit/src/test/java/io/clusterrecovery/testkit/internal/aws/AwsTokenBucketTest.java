package io.clusterrecovery.testkit.internal.aws;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AwsTokenBucketTest {
  private long now;
  private final AwsTokenBucket bucket = new AwsTokenBucket(40, 10, () -> now);

  @Test
  void pass_fullBucket_emptiesAndFillsAtItsRateUpToItsCapacity() {
    assertThat(passed(50)).isEqualTo(40);
    now = Duration.ofSeconds(1).toNanos();
    assertThat(passed(50)).isEqualTo(10);
    now = Duration.ofMinutes(1).toNanos();
    assertThat(passed(50)).isEqualTo(40);
  }

  private long passed(int requests) {
    return IntStream.range(0, requests).filter(i -> bucket.pass()).count();
  }
}

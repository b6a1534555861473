package io.clusterrecovery.etcd.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AnswerLimitTest {

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a later call,                          3,     5,  3",
    "the first call on an idle machine,     3,   600,  3",
    "the first call on an overloaded one,   3,  4000, 12",
    "a process that was suspended,          3, 90000, 30",
    "a long limit is not shortened,        60, 90000, 60"
  })
  void of_table(String name, int limitSeconds, int makingMillis, int seconds) {
    assertThat(AnswerLimit.of(Duration.ofSeconds(limitSeconds), Duration.ofMillis(makingMillis)))
        .hasSeconds(seconds);
  }
}

package io.clusterrecovery.internal.shared.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.RunId;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunAgeTest {
  @Test
  void isOlder_ownIdsASecondApart_followsTheirTimes() {
    Instant time = Instant.parse("2026-12-31T23:59:59Z");
    String first = RunId.startingAt(time).value();
    String second = RunId.startingAt(time.plusSeconds(1)).value();

    assertThat(RunAge.isOlder(first, second)).isTrue();
    assertThat(RunAge.isOlder(second, first)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "20270101-030000-000000, 20270101-030000-ffffff",
    "20270101-030000-000000, ticket-7",
    "100, 20270101-030000-000000",
    "ticket-10, ticket-9"
  })
  void isOlder_idsWithoutTwoDifferentTimes_provesNoOrder(String one, String other) {
    assertThat(RunAge.isOlder(one, other)).isFalse();
    assertThat(RunAge.isOlder(other, one)).isFalse();
  }
}

package io.clusterrecovery.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OptionValuesTest {
  @ParameterizedTest
  @CsvSource({
    "72h, PT72H",
    "3D, PT72H",
    "1h 30m, PT90M",
    "0.5s, PT0.5S",
    "1d12h, PT36H",
    "1.5h, PT90M",
    "1w, PT168H",
    "90min, PT90M",
    "3 days, PT72H",
    "PT72H, PT72H"
  })
  void duration_asPeopleWriteIt_isUnderstood(String text, Duration meant) {
    assertThat(OptionValues.duration(text)).isEqualTo(meant);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "72", "h", "1h30", "1month", "1ms", "P1M", "99999999999h"})
  void duration_unclear_isRefused(String text) {
    assertThatThrownBy(() -> OptionValues.duration(text)).hasMessageContaining("is no time");
  }

  @Test
  void path_withATilde_isInTheHome() {
    assertThat(OptionValues.path("~/k.db"))
        .isEqualTo(Path.of(System.getProperty("user.home"), "k.db"));
    assertThat(OptionValues.path("~k.db")).isEqualTo(Path.of("~k.db"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2027-01-10T09:30:00Z",
        "2027-01-10t09:30z",
        " 2027-01-10 09:30:00 UTC",
        "2027-01-10T10:30+01:00",
        "2027-01-10 10:30:00 +0100"
      })
  void moment_asPeopleAndLogsWriteIt_isUnderstood(String text) {
    assertThat(OptionValues.moment(text)).isEqualTo("2027-01-10T09:30:00Z");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "09:30", "2027-01-10", "2027-01-10T09:30:00", "2027-02-30T09:30Z"})
  void moment_withoutDateOrZone_isRefused(String text) {
    assertThatThrownBy(() -> OptionValues.moment(text)).hasMessageContaining("a date and a zone");
  }
}

package io.clusterrecovery.ssh.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectLimitsTest {
  @ParameterizedTest
  @CsvSource({"none,15,15", "0,15,15", "3,3,15", "60,60,60", "1M30s,90,90", "1w,600,600"})
  void of_connectTimeout_limitsTheGreetingAndNeverShortensTheLogin(
      String configured, long greeting, long login) {
    assertThat(
            ConnectLimits.of(Optional.empty(), Optional.empty(), ConnectLimits.parse(configured)))
        .isEqualTo(
            new ConnectLimits(
                Duration.ofSeconds(greeting),
                Duration.ofSeconds(greeting),
                Duration.ofSeconds(login)));
  }
}

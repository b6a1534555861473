package io.clusterrecovery.ssh.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NamePatternsTest {

  @ParameterizedTest
  @CsvSource({
    "master-0, master-0, true",
    "master-0, master-01, false",
    "master-01, master-0, false",
    "*, master-0, true",
    "*, '', true",
    "'', '', true",
    "'', m, false",
    "master-*, master-, true",
    "*.example.com, a.b.example.com, true",
    "*.example.com, example.com, false",
    "*a*b, xaxbxab, true",
    "*a*b, xaxbxa, false",
    "master-?, master-0, true",
    "master-?, master-, false",
    "10.0.?.*, 10.0.1.23, true",
    "m.ster, master, false",
    "!master-0, master-0, false"
  })
  void match_onePattern_fitsAsInOpenSsh(String pattern, String name, boolean fits) {
    assertThat(NamePatterns.match(List.of(pattern), name)).isEqualTo(fits);
  }

  @Test
  void match_hundredAsterisks_takesNoLongerThanOne() {
    List<String> patterns = List.of("*".repeat(100) + "x", "*a".repeat(100) + "x");
    String name = "a".repeat(255);

    Assertions.assertTimeoutPreemptively(
        Duration.ofSeconds(10), () -> assertThat(NamePatterns.match(patterns, name)).isFalse());
  }
}

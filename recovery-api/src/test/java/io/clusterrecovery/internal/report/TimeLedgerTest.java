package io.clusterrecovery.internal.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.TimeShare;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimeLedgerTest {

  /** Waits are given as system:from-to, in seconds of a run that takes ten. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                         | this program 10.0 s
          etcd:0-10                  | etcd 10.0 s
          etcd:2-5                   | this program 7.0 s, etcd 3.0 s
          etcd:2-5 AWS:5-9           | AWS 4.0 s, etcd 3.0 s, this program 3.0 s
          etcd:0-10 AWS:2-4          | etcd 10.0 s
          etcd:0-6 AWS:4-10          | AWS 6.0 s, etcd 4.0 s
          etcd:1-2 etcd:1-2 etcd:4-5 | this program 8.0 s, etcd 2.0 s
          etcd:8-12                  | this program 8.0 s, etcd 2.0 s
          """)
  void between_waits_eachMomentCountsOnce(String waits, String shares) {
    TimeLedger ledger = new TimeLedger();
    for (String wait : waits.split(" ", -1)) {
      if (!wait.isEmpty()) {
        String[] parts = wait.split("[:-]", -1);
        ledger.add(parts[0], seconds(parts[1]), seconds(parts[2]));
      }
    }
    assertThat(ReportScreen.words(ledger.between(Duration.ZERO, seconds("10")))).isEqualTo(shares);
  }

  @Test
  void between_waitsOfNoSystem_areTheProgramsOwn() {
    TimeLedger ledger = new TimeLedger();
    ledger.add("", Duration.ZERO, seconds("1"));
    assertThat(ledger.between(Duration.ZERO, seconds("1")))
        .containsExactly(new TimeShare(TimeShare.PROGRAM, 1000));
  }

  private static Duration seconds(String number) {
    return Duration.ofSeconds(Long.parseLong(number));
  }
}

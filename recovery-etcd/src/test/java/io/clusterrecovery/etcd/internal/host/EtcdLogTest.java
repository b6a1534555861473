package io.clusterrecovery.etcd.internal.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.MemberHealth.Data;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EtcdLogTest {
  private static final String PANIC = "panic: freepages: failed to get all reachable pages";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          panic: assertion failed: Page expected to be: 254, but self identifies as 0 | DATABASE_DAMAGED
          {"level":"fatal","msg":"discovery failed","error":"walpb: crc mismatch"}    | LOG_DAMAGED
          {"level":"panic","msg":"failed to recover v3 backend from snapshot"}        | OUT_OF_STEP
          panic: tocommit(58) is out of range [lastIndex(3)].                         | OUT_OF_STEP
          """)
  void fatal_inJournalOrPodLog_namesTheDamage(String line, Data damage) {
    for (String stamp : List.of("1000.5 a etcd[7]: ", "2026-01-02T03:04:05.6+01:00 stderr F ")) {
      assertThat(EtcdLog.parse(List.of(stamp + line)).fatal().flatMap(EtcdLog::damage))
          .hasValue(damage);
    }
  }

  @Test
  void fatal_beforeAGoodStart_isForgotten() {
    assertThat(log(1, PANIC, 9, "ready to serve client requests").fatal()).isEmpty();
  }

  @Test
  void fatal_laterCrashForAnotherReason_provesNoDamage() {
    String bind = "{\"level\":\"fatal\",\"msg\":\"failed\",\"error\":\"address already in use\"}";

    LogLine last = log(1, PANIC, 9, bind).fatal().orElseThrow();

    assertThat(last.message()).isEqualTo("failed: address already in use");
    assertThat(EtcdLog.damage(last)).isEmpty();
    assertThat(log(1, PANIC, 1, bind).fatal().orElseThrow().text()).isEqualTo(PANIC);
  }

  private static EtcdLog log(int second, String line, int laterSecond, String later) {
    return EtcdLog.parse(
        List.of(second + ".0 a etcd[7]: " + line, laterSecond + ".0 a etcd[7]: " + later));
  }
}

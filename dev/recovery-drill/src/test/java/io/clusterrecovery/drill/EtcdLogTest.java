package io.clusterrecovery.drill;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EtcdLogTest {
  private static final String LINE =
      "{\"level\":\"info\",\"caller\":\"membership/cluster.go:408\",\"msg\":\"%s\","
          + "\"cluster-id\":\"%s\",\"local-member-id\":\"c66734c18754b82b\","
          + "\"added-peer-id\":\"%s\",\"added-peer-peer-urls\":[\"http://%s:2380\"],"
          + "\"added-peer-is-learner\":%s}";

  /** A start logs each member again. A founder is no learner. */
  @ParameterizedTest
  @CsvSource({"f1, true, 1", "f2, true, 2", "f2, false, 0"})
  void joined_oneAddressLoggedTwice_countsEachLearnersIdOnce(
      String secondId, boolean learners, int count) {
    EtcdLog log = log(added("f1", "10.0.0.4", learners), added(secondId, "10.0.0.4", learners));

    assertThat(log.joined())
        .containsExactlyElementsOf(Collections.nCopies(count, "http://10.0.0.4:2380"));
  }

  @Test
  void clusters_ofARestore_areTheOldAndTheNew() {
    EtcdLog log =
        log(
            LINE.formatted("added member", "a1", "f1", "10.0.0.1", false),
            "mvcc: finished scheduled compaction",
            LINE.formatted("added member", "b2", "f1", "10.0.0.1", false));
    assertThat(log.clusters()).containsExactlyInAnyOrder("a1", "b2");
  }

  private static EtcdLog log(String... lines) {
    return new EtcdLog(List.of(lines));
  }

  private static String added(String id, String address, boolean learner) {
    return LINE.formatted("added member", "a1", id, address, learner);
  }
}

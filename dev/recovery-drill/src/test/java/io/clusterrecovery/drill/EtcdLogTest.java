package io.clusterrecovery.drill;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class EtcdLogTest {
  private static final String LINE =
      "{\"level\":\"info\",\"caller\":\"membership/cluster.go:408\",\"msg\":\"%s\","
          + "\"cluster-id\":\"%s\",\"local-member-id\":\"c66734c18754b82b\","
          + "\"added-peer-id\":\"%s\",\"added-peer-peer-urls\":[\"http://%s:2380\"],"
          + "\"added-peer-is-learner\":%s}";

  @Test
  void joined_loggedAgainAfterAStart_isCountedOnce() {
    EtcdLog log = log(added("f1", "10.0.0.4", true), added("f1", "10.0.0.4", true));
    assertThat(log.joined()).containsExactly("http://10.0.0.4:2380");
  }

  @Test
  void joined_sameAddressWithTwoIds_isCountedTwice() {
    EtcdLog log = log(added("f1", "10.0.0.4", true), added("f2", "10.0.0.4", true));
    assertThat(log.joined()).containsExactly("http://10.0.0.4:2380", "http://10.0.0.4:2380");
  }

  @Test
  void joined_founders_areNone() {
    assertThat(log(added("f1", "10.0.0.1", false)).joined()).isEmpty();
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

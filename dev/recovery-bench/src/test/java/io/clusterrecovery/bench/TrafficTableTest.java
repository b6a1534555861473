package io.clusterrecovery.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TrafficTableTest {
  @Test
  void lines_logOfARun_countsByPhaseHostAndScript() {
    String log =
        """
        1970-01-01T00:01:41.000Z DEBUG ssh-login 10.0.0.1:22
        1970-01-01T00:01:41.000Z DEBUG command 10.0.0.1:22 cat
        1970-01-01T00:01:42.000Z DEBUG command 10.0.0.1:22 inventory.sh
        1970-01-01T00:01:43.000Z WARN command of another logger
        1970-01-01T01:01:50.000+01:00 DEBUG command 10.0.0.1:22 inventory.sh
        1970-01-01T00:01:59.000Z DEBUG etcd-connection 10.0.0.2:2379
        """;
    List<Phase> phases =
        List.of(new Phase("plan", 0, 5), new Phase("wait", 5, 5), new Phase("grow", 10, 5));

    assertThat(new TrafficTable(log, Map.of("10.0.0.1", "a")).lines(phases, 100))
        .containsExactly(
            "traffic of the SDK's last round: plan",
            "     1 SSH logins to a",
            "     2 commands on a: 1 cat, 1 inventory.sh",
            "traffic of the SDK's last round: grow",
            "     1 commands on a: 1 inventory.sh",
            "     1 new connections to etcd at 10.0.0.2",
            "traffic of the SDK's last round: all phases",
            "     1 SSH logins to a",
            "     3 commands on a: 2 inventory.sh, 1 cat",
            "     1 new connections to etcd at 10.0.0.2");
  }
}

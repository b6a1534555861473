package io.clusterrecovery.etcd.internal.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.internal.host.EtcdLog;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ElectionsTest {
  /** Each word is a term or a start, with its age in seconds. */
  @ParameterizedTest
  @CsvSource({
    "2@60 start@59, 2@60 start@59, false",
    "start@90 3@40 4@30 5@20 6@10, 6@10, true",
    "3@40 5@20, 4@30 6@10, true",
    "3@40 3@30 3@20 3@10, 3@40, false",
    "3@301 4@30 5@20 6@10, 3@50, false",
    "3@40 4@30 5@20 6@10, start@15 6@10, false"
  })
  void unstableLeader_countsRecentTermsSinceTheLastStart(String a, String b, boolean unstable) {
    assertThat(Elections.unstableLeader(List.of(logged("a", a), logged("b", b))).isPresent())
        .isEqualTo(unstable);
  }

  private static Elections logged(String host, String events) {
    List<String> lines =
        Stream.of(events.split(" ", -1))
            .map(event -> event.split("@", -1))
            .map(event ->
                "%s.0 a etcd[7]: {\"msg\":\"%s\"}"
                    .formatted(
                        1000 - Integer.parseInt(event[1]),
                        event[0].equals("start")
                            ? "ready to serve client requests"
                            : "raft.node: 8e9e elected leader 91bc at term " + event[0]))
            .toList();
    return Elections.of(host, EtcdLog.parse(lines), Instant.ofEpochSecond(1000));
  }
}

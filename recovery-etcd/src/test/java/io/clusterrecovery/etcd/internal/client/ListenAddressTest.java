package io.clusterrecovery.etcd.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.internal.status.LocalClient;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ListenAddressTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          192.0.2.1 | ''                                          | 192.0.2.1
          192.0.2.1 | http://127.0.0.1:2379                       | 127.0.0.1
          192.0.2.1 | http://localhost:2379                       | localhost
          192.0.2.1 | http://[::1]:2379                           | ::1
          192.0.2.1 | http://127.0.0.1:4001                       | 192.0.2.1
          192.0.2.1 | http://0.0.0.0:2379                         | 192.0.2.1
          192.0.2.1 | http://127.0.0.1:2379,http://192.0.2.1:2379 | 192.0.2.1
          192.0.2.1 | http://127.0.0.1:2379,http://192.0.2.2:2379 | 192.0.2.2
          192.0.2.1 | http://192.0.2.9:2379                       | 192.0.2.1
          one.test  | http://127.0.0.1:2379,http://192.0.2.2:2379 | one.test
          one.test  | http://127.0.0.1:2379                       | 127.0.0.1
          """)
  void listenAddress_bySettings_isTheUsualOneOrAnotherOfThisHost(
      String usual, String urls, String expected) {
    LocalClient client = new LocalClient(Map.of("listen-client-urls", urls));

    assertThat(client.listenAddress(usual, 2379, "192.0.2.2"::equals)).isEqualTo(expected);
  }
}

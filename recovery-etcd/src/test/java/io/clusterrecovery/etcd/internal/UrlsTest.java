package io.clusterrecovery.etcd.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UrlsTest {

  @ParameterizedTest
  @CsvSource({
    "https://10.0.0.1:2380, 10.0.0.1, 2380",
    "https://etcd-0.lab.test:2380, etcd-0.lab.test, 2380",
    "http://k8s_master_2:2380, k8s_master_2, 2380",
    "https://[fd00::12]:2380, fd00::12, 2380",
    "https://master-1, master-1, -1",
    "unix:/run/etcd.sock, '', -1",
  })
  void hostAndPort_ofWhatEtcdTakes(URI url, String host, int port) {
    assertThat(Urls.host(url)).isEqualTo(host);
    assertThat(Urls.port(url)).isEqualTo(port);
  }

  @Test
  void requireWithPort_hostWithAnUnderscore_isTaken() {
    URI url = URI.create("http://k8s_master_1:2380");

    assertThat(Urls.requireWithPort(url)).isEqualTo(url);
  }

  @ParameterizedTest
  @ValueSource(strings = {"https://:1", "https://a_b:1x"})
  void requireWithPort_noHostOrNoNumberAsPort_isRefused(URI url) {
    assertThatThrownBy(() -> Urls.requireWithPort(url))
        .isInstanceOf(IllegalArgumentException.class);
  }
}

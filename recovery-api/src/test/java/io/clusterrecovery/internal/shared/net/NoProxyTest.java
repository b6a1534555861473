package io.clusterrecovery.internal.shared.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NoProxyTest {
  @ParameterizedTest
  @CsvSource({
    "https://api.example.com:6443, '', false",
    "https://api.example.com:6443, '*', true",
    "https://api.example.com:6443, 'other.com, Example.com', true",
    "https://api.example.com:6443, .example.com, true",
    "https://api.example.com:6443, *.example.com, true",
    "https://api.example.com:6443, .api.example.com, false",
    "https://api.example.com:6443, ample.com, false",
    "https://api.example.com:6443, example.com:6443, true",
    "https://api.example.com:6443, example.com:443, false",
    "https://api.example.com, example.com:443, true",
    "https://10.0.3.7:6443, 10.0.3.7, true",
    "https://10.0.3.7:6443, 10.0.3.7:6443, true",
    "https://10.0.3.7:6443, 10.0.3.7:443, false",
    "https://10.0.3.7:6443, 10.0.0.0/22, true",
    "https://10.0.4.7:6443, 10.0.0.0/22, false",
    "https://10.0.4.7:6443, 3.7, false",
    "https://[fd00::7]:6443, fd00::/16, true",
    "https://[fd00::7]:6443, fd00::7, true",
    "https://[fd00::7]:6443, [fd00::7]:6443, true",
    "https://[fd00::7]:6443, 10.0.0.0/8, false",
    "https://localhost:6443, '', true",
    "https://127.0.0.1:6443, '', true",
    "https://[::1]:6443, '', true",
  })
  void covers_entry_isReadAsGoReadsIt(URI server, String list, boolean covered) {
    assertThat(new NoProxy(list).covers(server)).isEqualTo(covered);
  }
}

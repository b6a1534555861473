package io.clusterrecovery.internal.shared.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class IpAddressesTest {
  @ParameterizedTest
  @CsvSource({
    "10.0.1.13, 10.0.1.13, true",
    "0.0.0.0, 0.0.0.0, true",
    "255.255.255.255, 255.255.255.255, true",
    "FD00::1, fd00:0:0:0:0:0:0:1, false",
    "::, 0:0:0:0:0:0:0:0, false",
    "::ffff:10.0.1.13, 10.0.1.13, false"
  })
  void parse_address_isRead(String text, String full, boolean ipv4) {
    assertThat(IpAddresses.parse(text).map(InetAddress::getHostAddress)).contains(full);
    assertThat(IpAddresses.isIpv4(text)).isEqualTo(ipv4);
  }

  @ParameterizedTest
  @CsvSource({
    "localhost, true",
    "127.0.1.1, true",
    "[::1], true",
    "0:0:0:0:0:0:0:1, true",
    "127.example.com, false",
    "0.0.0.0, false"
  })
  void isLoopback_table(String host, boolean loopback) {
    assertThat(IpAddresses.isLoopback(host)).isEqualTo(loopback);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "localhost",
        "cafe",
        "10",
        "10.1",
        "10.0.1",
        "010.0.1.13",
        "10.0.1.256",
        "10.0.1.13.",
        "1.2.3.4.5",
        " 10.0.1.13",
        "10.0.1.13\n",
        "10.0.1.13:80",
        "10.0.0.0/8",
        "[::1]",
        "fe80::1%1",
        ":",
        ".:",
        "1::2::3",
        "1:2:3"
      })
  void parse_anythingElse_isEmpty(String text) {
    assertThat(IpAddresses.parse(text)).isEmpty();
    assertThat(IpAddresses.isIpv4(text)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "10.0.1.13, 10.0.1.13",
    "[fd00::1], fd00::1",
    "fe80::1%eth0, fe80::1",
    "[fe80::1%25eth0], fe80::1"
  })
  void parseHost_ignoresBracketsAndZone(String host, String address) {
    assertThat(IpAddresses.parseHost(host)).isPresent().isEqualTo(IpAddresses.parse(address));
  }

  @ParameterizedTest
  @CsvSource({"0, false", "4, true", "8, false", "16, true"})
  void of_needsFourOrSixteenBytes(int length, boolean address) {
    assertThat(IpAddresses.of(new byte[length]).isPresent()).isEqualTo(address);
  }
}

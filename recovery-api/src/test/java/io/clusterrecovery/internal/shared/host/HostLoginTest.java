package io.clusterrecovery.internal.shared.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.clusterrecovery.RemoteHost;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import org.junit.jupiter.api.Test;

class HostLoginTest {
  @Test
  void isOpenFromHere_goesByThePortOfTheLogin() throws IOException {
    RemoteHost host = mock(RemoteHost.class);
    assertThat(HostLogin.isOpenFromHere(host)).as("without a known port").isFalse();

    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      when(host.loginAddresses())
          .thenReturn(
              List.of(new InetSocketAddress(server.getInetAddress(), server.getLocalPort())));
      assertThat(HostLogin.isOpenFromHere(host)).isTrue();
    }

    assertThat(HostLogin.isOpenFromHere(host)).isFalse();
  }
}

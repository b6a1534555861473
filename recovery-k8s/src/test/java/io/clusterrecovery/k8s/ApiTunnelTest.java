package io.clusterrecovery.k8s;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.mock;

import io.clusterrecovery.Code;
import io.clusterrecovery.Link;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Tunnel;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.testkit.FakeClock;
import io.clusterrecovery.testkit.FakeHost;
import io.kubernetes.client.openapi.ApiClient;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ApiTunnelTest {
  private final ApiClient client = new ApiClient().setBasePath("http://api.test:6443");
  @AutoClose private final FakeHost host = FakeHost.named("one");

  @Test
  void probe_apiIsDown_refusesOnlyAForbiddenTunnel() {
    assertThat(ApiTunnel.probe(client)).isEmpty();
    ApiTunnel.open(host, client);
    assertThat(ApiTunnel.probe(client)).isEmpty();

    host.forbidsTunnel("api.test", 6443);

    assertThat(ApiTunnel.probe(client)).map(Refusal::code).hasValue(Code.TUNNEL_REFUSED);
  }

  @Test
  void waitForTheApi_tunnelIsForbidden_endsAtOnce() {
    ApiTunnel.open(host.forbidsTunnel("api.test", 6443), client);
    FakeClock clock = new FakeClock();
    Duration start = clock.elapsed();

    assertThatThrownBy(() ->
            RunContext.builder().clock(clock).build().carryOut(ControlPlane.on(client).build()))
        .hasMessageContaining("TUNNEL_REFUSED");
    assertThat(clock.elapsed()).isEqualTo(start);
  }

  @Test
  void proveReady_tunnelHasBroken_isUnknownAndNotDown() {
    Tunnel broken = mock(Tunnel.class, delegatesTo(host.tunnel("api.test", 6443)));
    doReturn(Optional.of(Refusals.refused(Code.CONNECTION_LOST, "sshd has ended.", "Try again.")))
        .when(broken)
        .lastFailure();
    ApiTunnel.open(mock(RemoteHost.class, call -> broken), client);

    Link link = KubeApi.of(client).proveReady("one", Duration.ofMinutes(1));

    assertThat(link.state()).isEqualTo(Link.State.UNKNOWN);
    assertThat(link.evidence()).singleElement().asString().contains("sshd has ended");
  }
}

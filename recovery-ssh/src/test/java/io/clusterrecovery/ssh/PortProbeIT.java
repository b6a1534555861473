package io.clusterrecovery.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.internal.shared.host.PortProbe;
import io.clusterrecovery.internal.shared.host.PortProbe.Place;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The look for firewalls, from a real host. */
@ExtendWith(OneHost.class)
class PortProbeIT {
  /** These routes give a connection the same errors as firewalld's two kinds of rejection. */
  private static final String ROUTES =
      "ip route %1$s unreachable 192.0.2.1 && ip -6 route %1$s prohibit 2001:db8::1";

  @Test
  void findDropped_rejectedOverIpv4OrIpv6_namesBothButNoPortThatIsMerelyUnused(
      OneHost.Target target) {
    Place overIpv4 = new Place("192.0.2.1", 2380);
    Place overIpv6 = new Place("2001:db8::1", 2380);
    Place unused = new Place("127.0.0.1", 2380);
    Place open = new Place("127.0.0.1", PortProbe.SSH_PORT);
    target.inside(ROUTES.formatted("add"));

    try (SshHost host = target.ssh()) {
      assertThat(PortProbe.findDropped(host, List.of(unused, overIpv4, open, overIpv6)))
          .containsExactly(overIpv4, overIpv6);
    } finally {
      target.inside(ROUTES.formatted("del"));
    }
  }
}

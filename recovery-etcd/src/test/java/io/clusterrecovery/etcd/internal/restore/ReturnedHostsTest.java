package io.clusterrecovery.etcd.internal.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.RefusedException;
import io.clusterrecovery.testkit.FakeHost;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReturnedHostsTest {
  private final FakeHost host = FakeHost.named("master-1");

  @Test
  void begin_silentHost_findsNoEtcd() {
    host.unreachable(true);

    assertThat(search()).isEmpty();
  }

  @Test
  void begin_hostWithoutEtcd_findsNoEtcd() {
    host.on("").prints("looked\n");

    assertThat(search()).isEmpty();
  }

  @Test
  void begin_searchEndsEarly_refuses() {
    host.on("").prints("");

    assertThatThrownBy(this::search)
        .isInstanceOf(RefusedException.class)
        .hasMessageContaining("On master-1, the search for etcd");
  }

  private List<String> search() {
    return ReturnedHosts.begin(Map.of(host.name(), host), URI.create("https://10.0.0.10:2380"))
        .get();
  }
}

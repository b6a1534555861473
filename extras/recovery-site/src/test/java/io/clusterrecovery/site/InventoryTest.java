package io.clusterrecovery.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Master;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class InventoryTest {
  @Test
  void read_mapsAndLists_describeTheClusterAsASiteFileDoes() {
    Map<String, ?> keys =
        Map.of(
            "platform", "systemd",
            "etcd", Map.of("port", 2400, "tls", false),
            "masters",
                Map.of(
                    "no",
                    "10.0.0.11",
                    "m0",
                    Map.of(
                        "address",
                        "fd00::10",
                        "roles",
                        List.of(ClusterHost.Role.ETCD),
                        "peerUrl",
                        URI.create("http://etcd-0.test:2380"))));

    try (ClusterDescription cluster = ClusterDescription.reader().read("prod-eu", keys)) {
      assertThat(cluster.hosts())
          .extracting(ClusterHost::master)
          .containsExactly(new Master("m0", "fd00::10"), new Master("no", "10.0.0.11"));
      assertThat(cluster.host("m0").roles()).containsExactly(ClusterHost.Role.ETCD);
      assertThat(cluster.settings().section("etcd").port("port", 0)).isEqualTo(2400);
      assertThat(cluster.warnings()).isEmpty();
      assertThat(cluster.hasDns()).isFalse();
    }
  }

  @Test
  void read_wrongValue_namesTheInventoryAndTheValue() {
    Map<String, ?> keys =
        Map.of("platform", "systemd", "masters", Map.of("m0", "10.0.0.1\nplatform: other"));

    assertThatThrownBy(() -> ClusterDescription.reader().read("prod-eu", keys))
        .isInstanceOf(InvalidSiteException.class)
        .hasMessageContainingAll("prod-eu", "is not an IP address");
  }
}

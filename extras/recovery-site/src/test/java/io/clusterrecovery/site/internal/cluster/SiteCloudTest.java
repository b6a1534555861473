package io.clusterrecovery.site.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.Insides;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SiteCloudTest {
  @TempDir Path folder;

  /**
   * With the old file's values, a former master's instance could testify that its successor is off.
   */
  @Test
  void cloud_sharedConnections_haveTheSameClientsAndTheirOwnFile() throws IOException {
    try (ClusterDescription old = read("{region: us-east-1, zone: corp.test}");
        ClusterDescription now = read("{region: us-east-1}")) {
      SiteCloud first = Insides.of(old).connections().cloud().orElseThrow();

      SiteCloud second =
          Insides.of(old)
              .connections()
              .sharedWith(Insides.of(now).document())
              .cloud()
              .orElseThrow();

      assertThat(second.clients()).isSameAs(first.clients());
      assertThat(first.dns()).isPresent();
      assertThat(second.dns()).isEmpty();
    }
  }

  @Test
  void cloud_wrongRegion_leavesTheErrorToTheFirstUse() throws IOException {
    try (ClusterDescription cluster = read("{region: US East}")) {
      assertThatThrownBy(Insides.of(cluster).connections().cloud().orElseThrow()::clients)
          .hasMessageContaining("is not a region");
    }
  }

  private ClusterDescription read(String aws) throws IOException {
    return ClusterDescription.read(
        Files.writeString(
            folder.resolve("site.yaml"), "platform: kubeadm\nmasters: {a: 10.0.0.1}\naws: " + aws));
  }
}

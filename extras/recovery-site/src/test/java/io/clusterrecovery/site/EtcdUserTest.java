package io.clusterrecovery.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Code;
import io.clusterrecovery.Secret;
import io.clusterrecovery.testkit.FakeHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EtcdUserTest {
  private static final String SITE =
      "platform: systemd\nmasters: {a: 192.0.2.1}\netcd: {tls: false, user: root%s}\n";

  private final ClusterReader reader =
      ClusterDescription.reader().hosts(Map.of("192.0.2.1", FakeHost.named("a").unreachable(true)));

  @Test
  void etcd_siteNamesAUser_isRefusedUntilThePasswordIsGiven(@TempDir Path folder)
      throws IOException {
    Path site = Files.writeString(folder.resolve("site.yaml"), SITE.formatted(""));

    try (ClusterDescription without = reader.read(site);
        ClusterDescription with = reader.etcdPassword(Secret.of("hidden")).read(site)) {
      assertThatThrownBy(() -> without.etcd("a"))
          .hasMessageContaining(Code.ETCD_ACCESS_DENIED.name());
      assertThat(with.etcd("a")).hasToString("etcd at [http://192.0.2.1:2379]");
    }
  }

  @Test
  void read_passwordInTheFile_isRefusedWithoutShowingIt(@TempDir Path folder) throws IOException {
    Path site =
        Files.writeString(folder.resolve("site.yaml"), SITE.formatted(", password: hidden"));

    assertThatThrownBy(() -> reader.read(site))
        .hasMessageContaining("RECOVER_ETCD_PASSWORD")
        .hasMessageNotContaining("hidden");
  }
}

package io.clusterrecovery.site.internal.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.SystemdEtcd;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.site.Insides;
import io.clusterrecovery.site.RecoverySite;
import io.clusterrecovery.site.SitePlatform;
import io.clusterrecovery.testkit.FakeHost;
import io.kubernetes.client.openapi.ApiClient;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiedBeforeRejoinTest {
  private static final Master A = new Master("a", "192.0.2.1");
  private static final Master B = new Master("b", "192.0.2.2");

  @ParameterizedTest
  @CsvSource({
    "HOST_UNREACHABLE, '', true",
    "HOST_UNREACHABLE, 0 open, false",
    "HOST_ACCESS_DENIED, '', false",
    "HOST_KEY_CHANGED, '', false"
  })
  void lookAgain_loginFails_countsAHostAsDeadOnlyIfNothingAnswers(
      Code failure, String port, boolean dead) {
    FakeHost survivor = FakeHost.named("a");
    survivor.on("192.0.2.2").prints(port + "\nasked\n");
    FakeHost other = FakeHost.named("b");
    other
        .on("true")
        .does(command -> {
          throw Refusals.refused(failure, "It has failed.", "Mend it.");
        });

    try (RecoverySite site =
        RecoverySite.on(SitePlatform.of(SystemdEtcd.unit("etcd")))
            .survivor(A)
            .masters(new Master("c", "192.0.2.3"))
            .hosts(master -> master.equals(A) ? survivor : other)
            .etcd(EtcdCluster.at("http://192.0.2.1:2379").through(survivor).build())
            .kubernetes(new ApiClient())
            .build()) {
      assertThat(new DiedBeforeRejoin(Insides.of(site), List.of(B)).lookAgain()).isEqualTo(dead);
    }
  }
}

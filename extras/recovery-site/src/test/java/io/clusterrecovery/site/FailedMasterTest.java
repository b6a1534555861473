package io.clusterrecovery.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.clusterrecovery.Master;
import io.clusterrecovery.etcd.EtcdCluster;
import io.kubernetes.client.openapi.ApiClient;
import java.net.URI;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Nothing here is reached: a runbook is put together without I/O. */
class FailedMasterTest {
  private static final Master FAILED = new Master("master-1", "192.0.2.11");
  private static final Master[] OTHERS = {
    new Master("master-0", "192.0.2.10"), new Master("master-2", "192.0.2.12")
  };

  @Test
  void runbook_withMachines_replacesThem() {
    assertThat(described().runbook("r").build())
        .hasToString(
            "Runbook 'r': remove the failed member, forget the failed node, delete its etcd"
                + " certificates, replace its Machine, wait for the"
                + " node, grow etcd by its operator");
  }

  @Test
  void runbook_newMasterIsGiven_takesIt() {
    assertThat(described().replacement(FAILED).runbook("r").build().toString())
        .doesNotContain("Machine");
  }

  @Test
  void settings_missingOrWrong_areMistakes() {
    FailedMaster incomplete = FailedMaster.of(FAILED, Instant.EPOCH);
    assertThatIllegalStateException()
        .isThrownBy(() -> incomplete.runbook("r"))
        .withMessageContaining("kubernetes");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> incomplete.others(FAILED))
        .withMessageContaining("no quorum");
  }

  private static FailedMaster described() {
    return FailedMaster.of(FAILED, Instant.EPOCH)
        .others(OTHERS)
        .etcd(EtcdCluster.at(URI.create("http://192.0.2.10:2379")).build())
        .kubernetes(new ApiClient());
  }
}

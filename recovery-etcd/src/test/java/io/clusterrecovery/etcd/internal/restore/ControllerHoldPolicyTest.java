package io.clusterrecovery.etcd.internal.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Plan;
import io.clusterrecovery.etcd.OpenShift4;
import io.clusterrecovery.etcd.OpenShift41;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.SystemdEtcd;
import java.util.List;
import org.junit.jupiter.api.Test;

class ControllerHoldPolicyTest {
  @Test
  void warn_platformThatCannotHold_isAWarning() {
    assertThat(warnings(OpenShift4.scripts())).singleElement().asString().contains("cannot hold");
    assertThat(warnings(OpenShift41.scripts())).singleElement().asString().contains("cannot hold");
  }

  @Test
  void warn_callerDidNotAskForTheHold_warnsOnlyOfEviction() {
    assertThat(warnings(SystemdEtcd.unit("etcd")))
        .singleElement()
        .asString()
        .contains("six minutes")
        .doesNotContain("cannot hold");
  }

  private static List<String> warnings(RestoreMethod method) {
    Plan.Builder plan = Plan.of("restore quorum", "master-0");
    ControllerHoldPolicy.warn(method, plan);
    return plan.build().warnings();
  }
}

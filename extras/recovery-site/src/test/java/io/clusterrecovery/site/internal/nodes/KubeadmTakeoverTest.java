package io.clusterrecovery.site.internal.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.internal.shared.master.KubeadmTraces;
import io.clusterrecovery.testkit.FakeHost;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KubeadmTakeoverTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          pki/apiserver.crt              | other | false | false |
          pki/apiserver.crt kubelet.conf | ours  | false | false |
          pki/apiserver.crt kubelet.conf | other | true  | false |
          pki/apiserver.crt kubelet.conf | other | false | true  |
          pki/apiserver.crt kubelet.conf | other | false | false | a master of another cluster
          kubelet.conf                   | ours  | false | true  |
          kubelet.conf                   | ours  | false | false | a worker of this cluster
          kubelet.conf                   | other | true  | true  | a worker of another cluster
          """)
  void addTo_hostThatMayBeInUse_isRefused(
      String files, String authority, boolean data, boolean inPlace, String refused) {
    Plan.Builder plan = Plan.of("replace", "m2");
    var _ =
        new KubeadmTakeover(
                new Master("m2", "10.0.0.12"),
                FakeHost.named("m2"),
                new KubeadmTraces(
                    List.of(files.split(" ", -1)), List.of(authority), data, Optional.empty()),
                new KubeadmTraces(List.of(), List.of("ours"), true, Optional.empty()),
                inPlace,
                new KubeletLogin(false, Optional.of("m2")),
                List.of("m2"),
                node -> false)
            .addTo(plan);

    if (refused == null) {
      assertThat(plan.build().changes()).hasSize(1);
      assertThat(plan.build().warnings()).singleElement().asString().contains("kubeadm reset");
    } else {
      assertThat(plan.build().refusals()).singleElement().asString().contains(refused);
    }
  }

  /** The host has the old master's address, and this cluster's authority. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          kubelet.conf                   | true  | w1 | true  | runs as the Node w1
          kubelet.conf                   | false | w1 | false | a worker of this cluster
          kubelet.conf                   | true  | m2 | false | a copy
          kubelet.conf                   | true  |    | true  | cannot tell
          kubelet.conf                   | true  | m2 | true  |
          kubelet.conf                   | false |    | false |
          pki/sa.key                     | true  | w1 | false | runs as the Node w1
          pki/apiserver.crt kubelet.conf | true  | m7 | false | runs as the Node m7
          pki/apiserver.crt kubelet.conf | false | m7 | false |
          pki/apiserver.crt kubelet.conf | true  | m2 | false |
          """)
  void refusal_kubeletOfAnotherNode_isRefused(
      String files, boolean runs, String node, boolean reportsHere, String refused) {
    KubeadmTraces traces =
        new KubeadmTraces(List.of(files.split(" ", -1)), List.of("ours"), false, Optional.empty());
    KubeadmTakeover takeover =
        new KubeadmTakeover(
            new Master("m2", "10.0.0.12"),
            FakeHost.named("m2"),
            traces,
            traces,
            true,
            new KubeletLogin(runs, Optional.ofNullable(node)),
            List.of("m2"),
            any -> reportsHere);

    if (refused == null) {
      assertThat(takeover.refusal()).isEmpty();
    } else {
      assertThat(takeover.refusal().orElseThrow().found()).contains(refused);
    }
  }

  /** Release 5c7044ad leaves its mark at this path. */
  @Test
  void end_markOfARelease_isDeleted() {
    FakeHost host = FakeHost.named("m2");
    host.on("rm").prints("");

    KubeadmTakeover.end(host);

    assertThat(host.commands().get(0).arguments()).endsWith("/var/lib/cluster-recovery/takeover");
  }
}

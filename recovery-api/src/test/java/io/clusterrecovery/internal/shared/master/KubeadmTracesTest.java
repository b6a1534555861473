package io.clusterrecovery.internal.shared.master;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KubeadmTracesTest {
  private static final KubeadmTraces MASTER =
      traces("etcd.yaml kubelet.conf pki/sa.key bootstrap-kubelet.conf", "old new", "");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          etcd.yaml kubelet.conf pki/sa.key | new   | ''  |
          etcd.yaml kubelet.conf pki/sa.key | other | ''  | it has another cluster's certificate authority
          etcd.yaml kubelet.conf pki/sa.key | new   | r-1 | run r-1 has not finished its join
          etcd.yaml pki/sa.key              | new   | ''  | it lacks kubelet.conf
          pki/sa.key                        | new   | ''  | kubeadm has not set it up
          """)
  void whyHalfMade_comparesWithAWorkingMaster(
      String files, String authority, String takeover, String why) {
    assertThat(traces(files, authority, takeover).whyHalfMadeBeside(MASTER))
        .isEqualTo(Optional.ofNullable(why));
  }

  private static KubeadmTraces traces(String files, String authorities, String takeover) {
    return new KubeadmTraces(
        List.of(files.split(" ", -1)),
        List.of(authorities.split(" ", -1)),
        false,
        Optional.of(takeover).filter(run -> !run.isEmpty()));
  }
}

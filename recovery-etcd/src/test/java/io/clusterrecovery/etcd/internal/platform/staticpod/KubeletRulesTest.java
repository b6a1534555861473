package io.clusterrecovery.etcd.internal.platform.staticpod;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.HostCommand;
import io.clusterrecovery.etcd.internal.host.PodManifest;
import io.clusterrecovery.etcd.internal.host.StaticPodFiles;
import io.clusterrecovery.internal.shared.host.HostAnswers;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class KubeletRulesTest {
  private static final String POD =
      "kind: Pod\nmetadata: {name: etcd}\nspec: {containers: [{name: etcd, command: [etcd, %s]}]}";

  @Test
  void causes_forcingFlagInTheManifest_isALeftover() {
    Map<String, PodManifest> pods =
        Map.of(
            StaticPodFiles.ETCD,
            PodManifest.parse(POD.formatted("--force-new-cluster")).orElseThrow());

    assertThat(rules("kubelet=active", pods).causes())
        .extracting(Cause::kind)
        .containsExactly(Cause.Kind.LEFTOVER);
  }

  @Test
  void causes_manifestMovedAway_isMovedBack() {
    assertThat(rules("joined=yes;moved=/root/etcd.yaml", Map.of()).causes().get(0).commands())
        .containsExactly(new HostCommand("a", List.of("mv", "/root/etcd.yaml", "/pods/etcd.yaml")));
  }

  private static KubeletRules rules(String printed, Map<String, PodManifest> pods) {
    return new KubeletRules(
        "a",
        new HostAnswers(printed.replace(';', '\n')),
        new StaticPodFiles("/pods", "/aside", pods, Optional.empty(), List.of()));
  }
}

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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KubeletRulesTest {
  private static final String POD =
      "kind: Pod\nmetadata: {name: etcd}\nspec: {containers: [{name: etcd, command: [etcd, %s]}]}";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --force-new-cluster | kubelet=active                                                          | LEFTOVER
          """)
  void causes_whatKeepsEtcdDown_isNamed(String flag, String printed, Cause.Kind kind) {
    Map<String, PodManifest> pods =
        Map.of(StaticPodFiles.ETCD, PodManifest.parse(POD.formatted(flag)).orElseThrow());

    assertThat(rules(printed, pods).causes()).extracting(Cause::kind).containsExactly(kind);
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

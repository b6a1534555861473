package io.clusterrecovery.site.internal.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Master;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WholeMasterTest {
  private static final Master OWN = new Master("m2", "10.0.0.12");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          role= role:NoSchedule | role= role:NoSchedule | role= role:NoSchedule |
          role= role:NoSchedule | role=                 | role=                 |
          ''                    | ''                    | ''                    |
          role=                 | role= role:NoSchedule | role=                 |
          role=                 | role= role:NoSchedule | role= role:NoSchedule | MARK
          ''                    | role= role:NoSchedule | ''                    | ROLE
          """)
  void gaps_marksCountIfAllOtherMastersHaveThem(
      String own, String first, String second, WholeMaster.Part part) {
    MasterNodes nodes =
        new MasterNodes(
            Map.of(
                new Master("m2.example.com", OWN.address()),
                marks(own),
                new Master("m0", "10.0.0.10"),
                marks(first),
                new Master("m1", "10.0.0.11"),
                marks(second)));

    assertThat(
            new WholeMaster(OWN, true, List.of(), nodes, Optional.empty(), Optional.empty()).gaps())
        .extracting(WholeMaster.Gap::part)
        .isEqualTo(Stream.ofNullable(part).toList());
  }

  @Test
  void gaps_eachOtherPart_isNamed() {
    WholeMaster.Host host =
        new WholeMaster.Host(List.of(), List.of("kubelet.service"), List.of("/token"));

    assertThat(
            new WholeMaster(
                    OWN,
                    false,
                    List.of("kube-apiserver"),
                    new MasterNodes(Map.of()),
                    Optional.of(host),
                    Optional.empty())
                .gaps())
        .extracting(gap -> gap.found().replace("m2 is no whole master: ", ""))
        .containsExactly(
            "it has no voter in etcd.",
            "it has no working kube-apiserver.",
            "its join has left a token in /token.",
            "a reboot would not start kubelet.service.");
  }

  private static Set<String> marks(String text) {
    return text.isEmpty() ? Set.of() : Set.of(text.split(" ", -1));
  }

  @Test
  void lacking_onlyANewcomerHasATaint_setsNoNorm() {
    Master fresh = new Master("m3", "10.0.0.13");

    assertThat(
            new MasterNodes(
                    Map.of(OWN, marks("role="), fresh, marks("role= role:NoSchedule")),
                    List.of(fresh))
                .lacking(OWN))
        .isEmpty();
  }
}

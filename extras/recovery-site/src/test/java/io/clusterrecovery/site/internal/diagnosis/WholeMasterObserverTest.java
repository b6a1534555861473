package io.clusterrecovery.site.internal.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Link;
import io.clusterrecovery.Master;
import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.EtcdDiagnosis;
import io.clusterrecovery.etcd.Situation;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.Insides;
import io.clusterrecovery.site.internal.nodes.MasterNodes;
import io.clusterrecovery.site.internal.nodes.WholeMaster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WholeMasterObserverTest {
  private static final Master WHOLE = new Master("a", "10.0.0.1");
  private static final Master HALF = new Master("b", "10.0.0.2");

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "false, SCHEDULER, UNDEFINED, REPLACE",
    "false, API_SERVER, UNDEFINED, REPLACE",
    "true, API_SERVER, UNDEFINED, CURE REPLACE",
    "true, SCHEDULER, UNDEFINED, CURE",
    "false, SCHEDULER, CRASHING, CURE REPLACE",
    "false, NODE, UNDEFINED, CURE REPLACE",
    "false, SCHEDULER, STARTING, CURE"
  })
  void addTo_masterWithAFault_onlyAnUnfinishedJoinLosesItsCure(
      boolean role, Link.Part part, Link.State state, String actions) throws IOException {
    MasterNodes nodes =
        new MasterNodes(Map.of(WHOLE, Set.of("role="), HALF, role ? Set.of("role=") : Set.of()));
    List<String> missing =
        part == Link.Part.API_SERVER ? List.of(WholeMaster.API_SERVER) : List.of();
    Advice cure =
        new Advice(
            Advice.Action.CURE,
            "Put it back.",
            List.of("b"),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            Advice.Need.REPAIR);
    EtcdDiagnosis found =
        new EtcdDiagnosis(
            Situation.HEALTHY, "", List.of(), List.of(), List.of(cure), Optional.empty());
    Path site =
        Files.writeString(
            folder.resolve("site.yaml"), "platform: kubeadm\nmasters: {a: 10.0.0.1, b: 10.0.0.2}");

    try (ClusterDescription cluster = ClusterDescription.read(site)) {
      EtcdDiagnosis advised =
          new WholeMasterObserver(Insides.of(cluster), List.of(Link.of("b", part, state)))
              .addTo(
                  found,
                  List.of(new WholeMaster(HALF, true, missing, nodes, Optional.empty())),
                  note -> {});

      assertThat(advised.advice())
          .extracting(advice -> advice.action().name())
          .containsExactly(actions.split(" ", -1));
    }
  }
}

package io.clusterrecovery.testkit.memory.internal.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.Situation;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterDiagnoser;
import io.clusterrecovery.site.ClusterReader;
import io.clusterrecovery.site.ClusterRestore;
import io.clusterrecovery.site.Diagnosis;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The person names only the first master, which has lost its data and with it its peers. */
@Tag("simulation")
class LoneMasterTest {
  @Test
  void diagnose_itsPeersHaveQuorum_advisesToJoinThemAgain() {
    discoverAfter(
        "3: refound a crash=yes",
        reader -> reader,
        (site, cluster) -> {
          Diagnosis found = ClusterDiagnoser.on(cluster).build().diagnose();

          assertThat(found.situation()).isEqualTo(Situation.EMPTY_CLUSTER);
          assertThat(found.commands(found.advice().get(0)).get(0))
              .contains("recover replace ", " --own-host 10.0.0.98 --keep-cluster-of b");
        });
  }

  @Test
  void restore_itsPeersHaveQuorum_isRefused() {
    discoverAfter(
        "3: refound a crash=yes",
        reader -> reader,
        (site, cluster) ->
            assertThat(
                    ClusterRestore.of(cluster)
                        .fromSnapshot(site.snapshot)
                        .build()
                        .restorer()
                        .orElseThrow()
                        .plan()
                        .refusals())
                .map(Refusal::found)
                .anyMatch(found -> found.startsWith("This cluster may live on at b (10.0.0.98)")));
  }

  @Test
  void diagnose_oneOfItsPeersIsCalledForeign_asksNoMore() {
    discoverAfter(
        "3: refound a crash=yes",
        reader -> reader.foreignHost("10.0.0.98"),
        (site, cluster) ->
            assertThat(ClusterDiagnoser.on(cluster).build().diagnose().toString())
                .contains("a has lost its data")
                .doesNotContain("--own-host"));
  }

  private static void discoverAfter(
      String text,
      UnaryOperator<ClusterReader> options,
      BiConsumer<StorySite, ClusterDescription> check) {
    Story story = Story.parse(text);
    World world =
        StoryPlayer.play(
            story.states(),
            player -> {
              player.playAll(story.steps().iterator());
              World now = player.site.world;
              ClusterReader reader =
                  new ModelSite(now).connect(options.apply(ClusterDescription.reader()));
              try (ClusterDescription cluster = reader.discover(now.host("a"))) {
                now.scheduler()
                    .runAtOnce(() -> {
                      check.accept(player.site, cluster);
                      return true;
                    });
              }
            });
    assertThat(world.violations()).isEmpty();
  }
}

package io.clusterrecovery.etcd.internal.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.RefusedException;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.members.Place.Kind;
import io.clusterrecovery.etcd.internal.members.Place.Sign;
import io.clusterrecovery.testkit.FakeHost;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** No etcd answers clients here. The stories cover those that do. */
class PlaceObserverTest {
  private static final EtcdMember OLD = PlacesTest.member("b1", "10.0.0.2", "10.0.0.2");

  private final FakeHost survivor = FakeHost.named("master-0");
  private final FakeHost host = FakeHost.named("master-1");
  private final List<URI> asked = new CopyOnWriteArrayList<>();
  private final EtcdEndpoints cluster =
      new EtcdEndpoints(
          List.of(URI.create("https://10.0.0.1:2379")),
          url -> {
            asked.add(url);
            throw EtcdCallException.noAnswer(url, "status", "connection refused");
          });

  @Test
  void findRunning_silentHost_findsNothing() {
    survivor.on("").prints("asked\n");
    host.unreachable(true);

    assertThat(find(Kind.LOST, List.of(), List.of())).isEmpty();
  }

  @Test
  void findRunning_hostWithoutEtcd_findsNothing() {
    survivor.on("").prints("asked\n");
    host.on("").prints("looked\n");

    assertThat(find(Kind.LOST, List.of(), List.of())).isEmpty();
  }

  @Test
  void findRunning_searchOnTheHostEndsEarly_refuses() {
    survivor.on("").prints("asked\n");
    host.on("").prints("");

    assertThatThrownBy(() -> find(Kind.LOST, List.of(), List.of()))
        .isInstanceOf(RefusedException.class)
        .hasMessageContaining("On master-1, the search for etcd");
  }

  @Test
  void findRunning_openPortAtAnOldAddress_countsUntilItIsCalledForeign() {
    survivor.on("").prints("0 open\nasked\n");
    host.unreachable(true);

    assertThat(find(Kind.OLD_ADDRESS, List.of(), List.of())).containsExactly(Sign.UNIDENTIFIED);
    assertThat(find(Kind.OLD_ADDRESS, List.of(), List.of("10.0.0.2"))).isEmpty();
    assertThat(find(Kind.LOST, List.of(), List.of("10.0.0.2"))).containsExactly(Sign.STRANGER);
  }

  @Test
  void findRunning_openPortOfAnotherClustersHost_findsNothing() {
    survivor.on("").prints("0 open\nasked\n");
    host.unreachable(true);

    assertThat(find(Kind.LOST, List.of("10.0.0.2"), List.of())).isEmpty();
  }

  @Test
  void ask_manyRestoresHaveLeftOneUrl_connectsOnce() {
    survivor.on("").prints("asked\n");
    List<Place> dropped =
        IntStream.range(0, 12)
            .mapToObj(i -> PlacesTest.member("b" + i, "10.0.0.2", "10.0.0.2"))
            .map(old -> new Place(Kind.DROPPED, "b", old, Optional.empty()))
            .toList();

    assertThat(
            new PlaceObserver(cluster, survivor)
                .ask(new Places(dropped, List.of(), Places.NONE.marks())))
        .hasSize(12);
    assertThat(asked).hasSize(1);
  }

  private List<Sign> find(Kind kind, List<String> reassigned, List<String> foreign) {
    Places places =
        new Places(
            List.of(new Place(kind, "b", OLD, Optional.of(host))),
            List.of(),
            new Places.Marks(Set.of(), Map.of(), Optional.empty(), reassigned, foreign));
    return new PlaceObserver(cluster, survivor)
        .findRunning(places, false).stream().map(Sighting::sign).toList();
  }
}

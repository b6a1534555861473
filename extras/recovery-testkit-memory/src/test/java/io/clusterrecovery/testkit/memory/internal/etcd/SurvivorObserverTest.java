package io.clusterrecovery.testkit.memory.internal.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.host.EtcdLog;
import io.clusterrecovery.etcd.internal.sources.SurvivorObserver;
import io.clusterrecovery.etcd.internal.status.EtcdService;
import io.clusterrecovery.etcd.internal.status.ServiceState;
import io.clusterrecovery.etcd.internal.status.StatusObserver;
import io.clusterrecovery.testkit.memory.InMemoryCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SurvivorObserverTest {
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void observe_roleInTheServiceState_isThatOfTheCandidate(boolean arbiter, @TempDir Path folder) {
    var cluster = InMemoryCluster.start(folder, "m0", "m1", "m2");
    var survivor =
        new SurvivorObserver("m0", true, cluster.host("m0"), Optional.of(cluster.etcd("m0")));
    var status = new StatusObserver(cluster.restoreMethod(), Optional.of(new Service(arbiter)));

    assertThat(survivor.observe(status).arbiter()).isEqualTo(arbiter);
  }

  private record Service(boolean arbiter) implements EtcdService {
    @Override
    public ServiceState state(RemoteHost host) {
      return new ServiceState(
          ServiceState.Supervision.STARTED,
          "",
          0,
          EtcdLog.EMPTY,
          ServiceState.Controls.NONE,
          List.of(),
          arbiter);
    }

    @Override
    public Map<String, String> settings(RemoteHost host) {
      return Map.of();
    }

    @Override
    public Optional<String> fencedBy(RemoteHost host) {
      return Optional.empty();
    }
  }
}

package io.clusterrecovery.etcd.internal.caches;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.Poll;
import io.clusterrecovery.etcd.PrintedInventory;
import io.clusterrecovery.etcd.RecordingHost;
import io.clusterrecovery.etcd.internal.caches.CachingProcesses.CachingProcess;
import io.clusterrecovery.etcd.internal.setup.CachingProgram;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** etcd was started at 100, and restarts began at 200. */
class CacheProofTest {
  private static final Supervisor UNIT = Supervisor.unit("api");
  private static final Supervisor POD = Supervisor.pod("kube-apiserver");
  private final RecordingHost host = new RecordingHost("h");

  @ParameterizedTest
  @CsvSource({"99, NotYet", "199, NotYet", "200, Done", "300, Done"})
  void look_atWhatIsRestarted_awaitsThatItIsYoungerThanTheRestart(long started, String seen) {
    Poll<Boolean> poll = proof(holder(UNIT)).look(List.of(process(started, UNIT)), 100, 200, true);

    assertThat(poll.getClass().getSimpleName()).isEqualTo(seen);
  }

  @ParameterizedTest
  @CsvSource({"99, Never", "100, Done", "300, Done"})
  void look_atWhatWasNotPlanned_failsIfItIsOlderThanTheRestoredEtcd(long started, String seen) {
    Poll<Boolean> poll = proof().look(List.of(process(started, UNIT)), 100, 200, true);

    assertThat(poll.getClass().getSimpleName()).isEqualTo(seen);
    if (poll instanceof Poll.Never<Boolean> never) {
      assertThat(never.code()).isEqualTo(Code.STALE_CACHE);
      assertThat(never.found()).contains("process 7 (/api as kube-apiserver, unit api)");
    }
  }

  @Test
  void look_atAPod_awaitsItsNextContainerUnlessEtcdHasNoQuorum() {
    CacheProof proof = proof(CacheHolder.pod(CachingProgram.API_SERVER));

    assertThat(proof.look(List.of(), 100, 200, true)).isInstanceOf(Poll.NotYet.class);
    assertThat(proof.look(List.of(), 100, 200, false)).isInstanceOf(Poll.Done.class);
    assertThat(proof.look(List.of(process(201, POD)), 100, 200, true))
        .isInstanceOf(Poll.Done.class);
  }

  /** The ids are those of a DaemonSet's pod and of a static pod under a real kubelet. */
  @ParameterizedTest
  @CsvSource({
    "kube-proxy, 8e355dea-462c-4d6a-bae8-ca9ef3d6196c, Done",
    "cloud-controller-manager, 8e355dea-462c-4d6a-bae8-ca9ef3d6196c, Done",
    "kube-scheduler, 8e355dea-462c-4d6a-bae8-ca9ef3d6196c, Done",
    "kube-proxy, 8bf1c4e7901fdca492f5da14be93e841, NotYet",
    "kube-scheduler, 8bf1c4e7901fdca492f5da14be93e841, NotYet"
  })
  void look_podHasEnded_awaitsItsReturnOnlyIfItIsStatic(String program, String uid, String seen) {
    host.prints(
        PrintedInventory.PROCESSES,
        PrintedInventory.process(
            7, "/pods/%s/containers/c".formatted(uid), "0::/kubepods", program));
    CacheProof proof = new CacheProof(host, HostCaches.on(host).holders());

    assertThat(proof.look(CachingProcesses.on(host).all(), 0, Long.MAX_VALUE, true))
        .as("while the old process runs")
        .isInstanceOf(Poll.NotYet.class);
    assertThat(proof.look(List.of(), 100, 200, true).getClass().getSimpleName()).isEqualTo(seen);
  }

  private CacheProof proof(CacheHolder... restarted) {
    return new CacheProof(host, List.of(restarted));
  }

  private static CacheHolder holder(Supervisor keeper) {
    return CacheHolder.unit(keeper.name());
  }

  private static CachingProcess process(long started, Supervisor keeper) {
    return new CachingProcess(7, started, CachingProgram.API_SERVER, "/api", keeper, false);
  }
}

package io.clusterrecovery.etcd.internal.caches;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.RecordingHost;
import io.clusterrecovery.etcd.internal.host.PodManifest;
import io.clusterrecovery.etcd.internal.host.StaticPodFiles;
import io.clusterrecovery.etcd.internal.platform.staticpod.StaticPodCaches;
import io.clusterrecovery.etcd.internal.setup.CachingProgram;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A restore moves the manifest of the controller manager out and back, and no other. */
class StaticPodCachesTest {
  private static final PodManifest MOVED =
      PodManifest.parse(
              """
              kind: Pod
              spec:
                containers:
                - command: [kube-controller-manager, --leader-elect=true]
              """)
          .orElseThrow();

  @ParameterizedTest
  @CsvSource({
    "KUBELET, ''",
    "CONTROLLER_MANAGER KUBELET, ''",
    "CONTROLLER_MANAGER KUBELET PROXY, pod/kube-proxy",
    "API_SERVER CONTROLLER_MANAGER KUBELET, pod/kube-apiserver kubelet"
  })
  void besideManifests_whatIsFound_isStartedAnewUnlessTheRestoreDoesSo(String found, String rest) {
    StaticPodFiles files =
        new StaticPodFiles(
            "/manifests",
            "/aside",
            Map.of("kube-controller-manager.yaml", MOVED),
            Optional.empty(),
            List.of());
    List<CacheHolder> holders =
        Arrays.stream(found.split(" "))
            .map(CachingProgram::valueOf)
            .map(program ->
                program == CachingProgram.KUBELET
                    ? CacheHolder.unit("kubelet")
                    : CacheHolder.pod(program))
            .toList();

    assertThat(new StaticPodCaches(new RecordingHost("h"), files).besideManifests(holders))
        .extracting(CacheHolder::id)
        .containsExactlyElementsOf(Stream.of(rest.split(" ")).filter(id -> !id.isEmpty()).toList());
  }
}

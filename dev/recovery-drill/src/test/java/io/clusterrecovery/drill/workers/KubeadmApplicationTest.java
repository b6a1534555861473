package io.clusterrecovery.drill.workers;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.drill.Check;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class KubeadmApplicationTest {
  @Test
  void judgeRequests_oneHasFailed_failsAndNamesIt() {
    assertThat(
            KubeadmApplication.judgeRequests(
                List.of("w at 03:00:00 ok", "w at 03:00:01 status 503")))
        .isEqualTo(
            new Check(
                "application-requests",
                false,
                "1 of 2 requests failed, such as from w at 03:00:01 status 503"));
  }

  @Test
  void judgeContainers_oneWasReplaced_fails() {
    assertThat(KubeadmApplication.judgeContainers(Set.of("a", "b"), Set.of("a", "c")))
        .isEqualTo(
            new Check("application-restarts", false, "1 of 2 containers restarted or stopped"));
  }

  @Test
  void judge_nothingWasSeen_isNoSuccess() {
    assertThat(KubeadmApplication.judgeRequests(List.of()).ok()).isFalse();
    assertThat(KubeadmApplication.judgeContainers(Set.of(), Set.of()).ok()).isFalse();
  }
}

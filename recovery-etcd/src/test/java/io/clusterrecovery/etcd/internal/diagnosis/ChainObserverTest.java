package io.clusterrecovery.etcd.internal.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Link;
import io.clusterrecovery.etcd.internal.components.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChainObserverTest {
  @ParameterizedTest
  @CsvSource({
    "UNKNOWN, PROVEN, PROVEN, 1",
    "UNKNOWN, NOT_READY, PROVEN, 0",
    "UNKNOWN, PROVEN, UNKNOWN, 0",
    "NOT_READY, PROVEN, PROVEN, 0"
  })
  void withoutHairpins_silentEndpoint_isExcusedIfTheKubeletAndAnotherMasterReachIt(
      Link.State own, Link.State node, Link.State other, int excused) {
    List<String> unproven = new ArrayList<>();
    List<Verdict> verdicts =
        Stream.of(
                Link.of("a", Link.Part.ENDPOINT, own),
                Link.of("a", Link.Part.NODE, node),
                Link.of("b", Link.Part.ENDPOINT, other))
            .map(Verdict::of)
            .toList();

    assertThat(ChainObserver.withoutHairpins(verdicts, unproven::add)).hasSize(3 - excused);
    assertThat(unproven).hasSize(excused);
  }

  @ParameterizedTest
  @CsvSource({
    "API_SERVER, UNKNOWN, PROVEN, PROVEN",
    "API_SERVER, NOT_READY, PROVEN, PROVEN",
    "ENDPOINT, NOT_READY, PROVEN, PROVEN",
    "API_SERVER, NOT_READY, UNKNOWN, NOT_READY",
    "API_SERVER, UNKNOWN, NOT_READY, NOT_READY",
    "API_SERVER, PROVEN, NOT_READY, PROVEN",
    "NODE, NOT_READY, PROVEN, NOT_READY"
  })
  void retryIfLate_twoAnswers_keepsTheOneThatCounts(
      Link.Part part, Link.State first, Link.State second, Link.State kept) {
    assertThat(
            ChainObserver.retryIfLate(
                List.of(Link.of("m0", part, first)), () -> List.of(Link.of("m0", part, second))))
        .extracting(Link::state)
        .containsExactly(kept);
  }
}

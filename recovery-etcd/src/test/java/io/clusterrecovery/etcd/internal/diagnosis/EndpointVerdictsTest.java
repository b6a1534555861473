package io.clusterrecovery.etcd.internal.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Link;
import io.clusterrecovery.Link.Part;
import io.clusterrecovery.Link.State;
import io.clusterrecovery.etcd.internal.components.AddressLadder;
import io.clusterrecovery.etcd.internal.components.Verdict;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EndpointVerdictsTest {
  @ParameterizedTest
  @CsvSource({
    "1, UNKNOWN, PROVEN, OWNER, false",
    "2, UNKNOWN, PROVEN, OWNER, true",
    "1, NOT_READY, PROVEN, OWNER, true",
    "1, UNKNOWN, NOT_READY, OWNER, true",
    "1, UNKNOWN, PROVEN, CLIENT, true"
  })
  void judge_silence_isAFaultUnlessItMayBeAHairpin(
      int masters, State tried, State node, AddressLadder.Rung rung, boolean fault) {
    List<Verdict> all =
        IntStream.range(0, masters)
            .mapToObj(i -> "m" + i)
            .flatMap(name ->
                Stream.of(Link.of(name, Part.ENDPOINT, tried), Link.of(name, Part.NODE, node)))
            .map(Verdict::of)
            .toList();

    assertThat(
            new EndpointVerdicts(all)
                    .judge(
                        all.getFirst().link(), new AddressLadder.Fault(rung, "Silent.", "Mend it."))
                    .stream()
                    .map(one -> one.link().state()))
        .isEqualTo(fault ? List.of(State.NOT_READY) : List.of());
  }
}

package io.clusterrecovery.site.internal.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Master;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.internal.shared.threads.UnreadNotes;
import io.clusterrecovery.testkit.FakeHost;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KubeletLoginTest {
  @ParameterizedTest
  @CsvSource({
    "looked=yes, 0",
    "runs=yes looked=yes, 0",
    "runs=yes login=yes looked=yes, 1",
    "runs=yes login=yes certificate=AAAA looked=yes, 1",
    "runs=yes, 1"
  })
  void check_withoutTheNodesName_goesOnAndNotesADoubt(String printed, int doubts) {
    FakeHost host = FakeHost.named("m2");
    host.on("MainPID").prints(printed.replace(' ', '\n'));
    List<String> notes = new ArrayList<>();

    Optional<Refusal> refusal =
        UnreadNotes.collect(
            notes::add,
            () -> KubeletLogin.check(new Master("m2", "10.0.0.12"), host, List.of("m2")));

    assertThat(refusal).isEmpty();
    assertThat(notes).hasSize(doubts);
  }
}

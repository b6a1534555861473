package io.clusterrecovery.internal.shared.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Change;
import io.clusterrecovery.internal.screen.Presenter;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MasterNamesTest {
  private final MasterNames names = new MasterNames(Map.of("10.0.0.1", "m0", "10.0.0.2", "m1"));
  private final Presenter presenter =
      new Presenter(Presenter.JAVA, names, Map.of(), Map.of())
          .knowingChanges(
              List.of(Change.of("stop", "stop etcd", "10.0.0.1", "running", "stopped")));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "stop etcd on 10.0.0.1. | stop etcd on m0.",
        "m0: 10.0.0.1: no login | m0: no login",
      })
  void word_host_namesItsMaster(String stored, String shown) {
    assertThat(presenter.word(stored)).isEqualTo(shown);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "stop etcd on 10.0.0.11",
        "etcd listens on 10.0.0.1",
        "nothing on 10.0.0.1:2379",
        "point etcd-0 to 10.0.0.1",
        "deregister 10.0.0.2",
        "in place of 10.0.0.2",
        "run ssh 10.0.0.1 true",
        "it says \"no route on 10.0.0.1\""
      })
  void word_addressOrQuotation_staysAsItIs(String text) {
    assertThat(presenter.word(text)).isEqualTo(text);
  }

  @Test
  void of_oldAndNewHostOfOneMaster_namesNeither() {
    assertThat(
            MasterNames.of(
                    Stream.of(Map.entry("old", "m1"), Map.entry("new", "m1"), Map.entry("h", "m0")))
                .byHost())
        .isEqualTo(Map.of("h", "m0"));
  }
}

package io.clusterrecovery.etcd.internal.diagnosis;

import static io.clusterrecovery.etcd.internal.diagnosis.DiagnosisRulesTest.observe;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.internal.ranking.EtcdDiagnosis;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MovedHostsTest {
  @ParameterizedTest
  @CsvSource({
    "stale stopped stale, a b c, true, RESTORE_OWN_DATA, b",
    "mute mute mute, a b c, true, RESTORE_OWN_DATA, a",
    "serves serves stopped, c, true, REPLACE, c",
    "stopped stopped stopped, c, true, START, a",
    "stopped nologin stopped, a c, true, SWITCH_ON, b",
    "stopped stopped stopped, a b c, false, CURE, a"
  })
  void find_movedHosts_advisesTheWayThatLosesLeast(
      String states, String moved, boolean movable, Advice.Action action, String host) {
    ClusterObservation seen = observe(states);

    EtcdDiagnosis found =
        DiagnosisRulesTest.decide(
            seen,
            new PlatformLimits(false, movable, true),
            Stream.of(moved.split(" ", -1))
                .map(name -> new MovedHosts.Moved(name, "10.0.0.1", List.of("10.9.0.1"), false))
                .toList());

    assertThat(found.causes().get(0).kind()).isEqualTo(Cause.Kind.NEW_ADDRESS);
    assertThat(found.advice())
        .filteredOn(advice -> !advice.text().equals("On b: Mend it."))
        .extracting(Advice::action)
        .containsExactly(Advice.Action.CURE, action);
    assertThat(found.advice().get(1).hosts()).startsWith(host);
    assertThat(found.advice()).extracting(Advice::needs).doesNotContain(Advice.Need.NOTHING);
  }

  @ParameterizedTest
  @CsvSource({"false, The next diagnosis chooses", "true, restore a snapshot"})
  void find_platformRestoresOnlySnapshots_advisesNoOtherSource(boolean prepared, String next) {
    ClusterObservation seen = observe("stopped stopped stopped");

    EtcdDiagnosis found =
        DiagnosisRulesTest.decide(
            seen,
            new PlatformLimits(true, false, false),
            Stream.of("a", "b", "c")
                .map(name -> new MovedHosts.Moved(name, "10.0.0.1", List.of("10.9.0.1"), prepared))
                .toList());

    assertThat(found.advice().get(1).text()).contains(next).doesNotContainIgnoringCase("database");
  }

  @Test
  void find_furtherCause_keepsItsCureFirst() {
    ClusterObservation seen = observe("stopped full stopped");

    assertThat(
            DiagnosisRulesTest.decide(
                    seen,
                    new PlatformLimits(false, true, true),
                    List.of(new MovedHosts.Moved("a", "10.0.0.1", List.of("10.9.0.1"), false)))
                .advice()
                .get(0)
                .text())
        .contains("Mend it.");
  }
}

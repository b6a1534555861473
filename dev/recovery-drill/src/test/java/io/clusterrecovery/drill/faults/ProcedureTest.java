package io.clusterrecovery.drill.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.drill.faults.PairFault.Run;
import io.clusterrecovery.internal.shared.host.HostScripts;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProcedureTest {
  private static final List<PairFault> CATALOG = Procedure.deriveAll();

  static PairFault fault(String subject) {
    return CATALOG.stream()
        .filter(each -> each.id().equals("by-hand:" + subject))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void deriveAll_eachFault_hasItsOwnIdAndActions() {
    assertThat(CATALOG).extracting(PairFault::id).hasSize(63).doesNotHaveDuplicates();
    assertThat(CATALOG).extracting(PairFault::actions).doesNotHaveDuplicates();
  }

  @Test
  void deriveAll_eachStep_isInTheScript() {
    String script = HostScripts.text(PairLab.class, "pair.sh");
    assertThat(
            CATALOG.stream().flatMap(ProcedureTest::runs).map(run -> run.line().split(" ", -1)[0]))
        .allMatch(step -> script.contains("\n  " + step + ")"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          restore     | move-data:left-out         | move-data on [master-0, master-1], | ''
          restore     | move-data:only-on-master-1 | move-data on [master-0,            | move-data on [
          replacement | move-data:only-on-master-1 | move-data on [master-0],           | 'move-data on [master-1], '
          """)
  void deriveAll_deviation_changesOneStep(String name, String deviation, String from, String to) {
    assertThat(fault(name + ":" + deviation).actions())
        .hasToString(fault(name + ":as-written").actions().toString().replace(from + " ", to));
  }

  @Test
  void deriveAll_processesAreNotEnded_startsThemFirst() {
    assertThat(runs(fault("restore:stop-etcd:left-out")).map(Run::line))
        .containsSubsequence("start", "await-api", "restore");
  }

  @Test
  void deriveAll_stepBeforeTheMistake_mustSucceed() {
    assertThat(runs(fault("replacement:add-member:left-out")).filter(Run::mayFail).map(Run::line))
        .containsExactly("set-cluster", "start");
  }

  private static Stream<Run> runs(PairFault fault) {
    return fault.actions().stream().map(Run.class::cast);
  }
}

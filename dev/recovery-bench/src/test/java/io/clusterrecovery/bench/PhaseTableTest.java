package io.clusterrecovery.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class PhaseTableTest {

  @Test
  void lines_roundsOfTheScript_areMediansInTheOrderOfTheirBegin() {
    PhaseTable table = new PhaseTable("the script");
    table.addRound(
        Phase.ofScript("phase 101.0 103.5 restore\nnoise\nphase 100.0 160.0 DNS\n", 100));
    table.addRound(Phase.ofScript("phase 203.0 206.5 restore\nphase 200.0 262.0 DNS\n", 200));

    assertThat(table.lines())
        .containsExactly(
            "  begins    takes  phase of the script",
            "   0.0 s   61.0 s  DNS",
            "   2.0 s    3.0 s  restore");
  }

  @Test
  void ofReport_steps_followTheStartOfJava() throws IOException {
    String report =
        """
        {"steps": [
          {"name": "restore quorum", "started": "1970-01-01T00:01:42Z", "millis": 9500},
          {"name": "grow etcd", "started": "1970-01-01T00:01:51.500Z", "millis": 4000}]}
        """;

    assertThat(Phase.ofReport(report, 100))
        .containsExactly(
            new Phase("start Java, plan, check the plan for drift", 0, 2),
            new Phase("restore quorum", 2, 9.5),
            new Phase("grow etcd", 11.5, 4));
  }
}

package io.clusterrecovery.k8s;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.RunContext;
import java.util.List;
import org.junit.jupiter.api.Test;

class CleanReportTest {
  private static final CleanReport TROUBLED =
      after(new CheckVerdict.Troubled("etcd has alarms", "disarm them"));

  @Test
  void toString_troubledCheck_endsWithItsTask() {
    assertThat(TROUBLED.toString().replaceAll("\\s+", " "))
        .endsWith("check 'alarms' has found: etcd has alarms; disarm them.");
  }

  @Test
  void recordedIn_checkThatIsWellInALaterAttempt_endsItsTaskAlone() {
    RunContext run = RunContext.standalone();
    run.remains("Wipe the old data.");
    TROUBLED.recordedIn(run);
    assertThat(run.remaining()).containsAll(TROUBLED.remaining()).hasSize(2);

    after(new CheckVerdict.Well("no alarms")).recordedIn(run);

    assertThat(run.remaining()).containsExactly("Wipe the old data.");
  }

  @Test
  void recordedIn_checkThatWasNotMade_keepsItsTask() {
    RunContext run = RunContext.standalone();
    TROUBLED.recordedIn(run);

    after(new CheckVerdict.Unknown("etcd does not answer", "ask again")).recordedIn(run);

    assertThat(run.remaining()).isEqualTo(TROUBLED.remaining());
  }

  private static CleanReport after(CheckVerdict verdict) {
    return new CleanReport(
        List.of(), List.of(), List.of(new CheckResult("alarms", List.of(), verdict)));
  }
}

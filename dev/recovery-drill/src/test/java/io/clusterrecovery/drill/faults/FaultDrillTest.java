package io.clusterrecovery.drill.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FaultDrillTest {
  private static final PairFault FAULT = ProcedureTest.fault("restore:stop-control-plane:left-out");

  @ParameterizedTest
  @CsvSource({"true, 1, NAMED, 2", "true, 0, CALLED_HEALTHY, 2", "false, 1, CALLED_HEALTHY, 1"})
  void judge_healthyScreen_isRepeatedOnceIfTheDeploymentWasYoung(
      boolean young, int laterStatus, Verdict verdict, int diagnoses) {
    StuckLab lab = new StuckLab(young, laterStatus);
    assertThat(FaultDrill.judge(FAULT, lab, new StringBuilder())).isEqualTo(verdict);
    assertThat(lab.diagnoses).isEqualTo(diagnoses);
  }

  /** Its Deployment is never served, and its first diagnosis has status 0. */
  private static final class StuckLab implements FaultLab<PairFault> {
    private final boolean young;
    private final int laterStatus;
    private Instant overdue = Instant.EPOCH;
    private int diagnoses;

    StuckLab(boolean young, int laterStatus) {
      this.young = young;
      this.laterStatus = laterStatus;
    }

    @Override
    public Screen diagnose() {
      diagnoses++;
      if (young && diagnoses == 1) {
        overdue = Instant.now().plusMillis(20);
      }
      return new Screen(diagnoses == 1 ? 0 : laterStatus, "master-0 has a stale cache");
    }

    @Override
    public Optional<Instant> overdueAt() {
      return Optional.of(overdue);
    }

    @Override
    public Optional<String> awaitOutcome(PairFault fault) {
      return Optional.of("no pod");
    }

    @Override
    public boolean hasPassed(Duration time) {
      return true;
    }

    @Override
    public Verdict judge(PairFault fault, Screen screen, boolean works) {
      return screen.judge(fault, DataCopiesTest.COPIES, works);
    }

    @Override
    public List<String> lacks(PairFault fault, Screen screen) {
      return screen.lacks(fault);
    }

    @Override
    public List<PairFault> catalog() {
      return List.of(FAULT);
    }

    @Override
    public void inject(PairFault fault, StringBuilder details) {}

    @Override
    public void undo(PairFault fault, boolean harmful) {}
  }
}

package io.clusterrecovery.site.internal.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KubeadmJoinWaitTest {
  @ParameterizedTest
  @CsvSource({
    "STEP_REFUSED, true, true",
    "STEP_REFUSED, false, false",
    "COMMAND_FAILED, true, true",
    "COMMAND_FAILED, false, false",
    "INTERRUPTED, true, false"
  })
  void carryOut_ownJoinIsMissingOrHasFailed_endsIfAPersonHasJoinedTheMaster(
      Code code, boolean joined, boolean ends) {
    Throwable failure =
        catchThrowable(() ->
            RunContext.standalone()
                .carryOut(new KubeadmJoinWait(new OwnJoin("join", code), () -> joined)));

    assertThat(failure == null).isEqualTo(ends);
  }

  private record OwnJoin(String operation, Code code) implements RecoveryStep<Boolean> {
    @Override
    public Prepared<Boolean> prepare(RunContext run) {
      Plan.Builder plan = Plan.of(operation, "master-3");
      if (code == Code.STEP_REFUSED) {
        plan.refuse(code, "Not started.", "Start it.");
      }
      return new Prepared<>(
          plan.build(),
          acting -> {
            throw acting.failure(code, "Failed.", "Join by hand.", null);
          });
    }
  }
}

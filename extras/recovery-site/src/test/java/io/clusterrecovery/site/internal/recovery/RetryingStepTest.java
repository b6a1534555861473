package io.clusterrecovery.site.internal.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.testkit.FakeClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RetryingStepTest {
  private int looks;

  @ParameterizedTest
  @EnumSource(names = {"API_UNREACHABLE", "ETCD_UNREACHABLE"})
  void carryOut_serverIsAwayAtFirst_looksAgain(Code failure) {
    assertThat(carryOut(failure)).isEqualTo("done at look 4");
  }

  @Test
  void carryOut_apiDeniesTheClient_endsAtOnce() {
    assertThatThrownBy(() -> carryOut(Code.API_ACCESS_DENIED)).isInstanceOf(RefusedException.class);
    assertThat(looks).isEqualTo(1);
  }

  private String carryOut(Code failure) {
    return RunContext.builder()
        .clock(new FakeClock())
        .build()
        .carryOut(RetryingStep.of(failingThreeTimes(failure)));
  }

  private RecoveryStep<String> failingThreeTimes(Code failure) {
    return new RecoveryStep<>() {
      @Override
      public String operation() {
        return "look";
      }

      @Override
      public Prepared<String> prepare(RunContext run) {
        looks++;
        if (looks < 4) {
          throw new RefusedException(new Refusal(failure, "No.", "Wait."), null);
        }
        return new Prepared<>(Plan.of("look", "").build(), own -> "done at look " + looks);
      }
    };
  }
}

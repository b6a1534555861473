package io.clusterrecovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ReviewedReleaseTest {
  private static final Change RELEASE =
      Change.of("release/controllers@host-1", "start them", "host-1", "wait", "act");

  @Test
  void plan_controllersWait_saysWhatWasSeenFirst() {
    Plan release = Plan.of("release", "host-1").change(RELEASE).warn("Create them again.").build();
    RecoveryStep<Boolean> look = look(Plan.of("look", "api").note("a webhook has no pod").build());

    Plan plan = planned(release, look);

    assertThat(plan.changes()).containsExactly(RELEASE);
    assertThat(plan.warnings()).containsExactly("a webhook has no pod", "Create them again.");
  }

  @Test
  void plan_lookFails_saysSoAndDoesNotRefuse() {
    Plan release = Plan.of("release", "host-1").change(RELEASE).build();
    RecoveryStep<Boolean> broken =
        new TestStep<>(
            "look",
            run -> {
              throw new RefusedException(
                  new Refusal(Code.API_UNREACHABLE, "The API is silent.", "Start it."), null);
            });

    Plan plan = planned(release, broken);

    assertThat(plan.refusals()).isEmpty();
    assertThat(plan.warnings())
        .containsExactly("API_UNREACHABLE: The API is silent. Next: Start it.");
  }

  @Test
  void plan_nothingWaits_looksAtNothing() {
    Plan release = Plan.of("release", "host-1").build();
    RecoveryStep<Boolean> look =
        new TestStep<>(
            "look",
            run -> {
              throw new AssertionError("nobody needs this look");
            });

    assertThat(planned(release, look)).isEqualTo(release);
  }

  private static Plan planned(Plan release, RecoveryStep<Boolean> look) {
    return new ReviewedRelease(TestStep.with(release, run -> true), List.of(look))
        .asStep()
        .prepare(RunContext.standalone())
        .plan();
  }

  private static RecoveryStep<Boolean> look(Plan plan) {
    return TestStep.with(plan, run -> true);
  }
}

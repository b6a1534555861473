package io.clusterrecovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A step's resources last as long as the step needs them, and no longer. */
class StepReleaseTest {
  private final List<String> happened = new ArrayList<>();

  private final RecoveryStep<String> step =
      new TestStep<>(
          "hold",
          run -> {
            run.at("etcd").atEnd(() -> happened.add("released"));
            return new Prepared<>(
                Plan.of("hold", "a file").build(),
                acting -> {
                  happened.add("acted");
                  return "done";
                });
          });

  @Test
  void atEnd_ofAStepThatActs_comesAfterTheAct() {
    RunContext.standalone().carryOut(step.map(String::length));
    runbook().run();

    assertThat(happened).containsExactly("acted", "released", "acted", "released");
  }

  @Test
  void atEnd_ofAStepThatIsPlannedOrRefused_comesToo() {
    Plan other = Plan.of("hold", "another file").build();

    step.plan();
    runbook().plan();
    assertThatThrownBy(() -> RunContext.standalone().carryOut(step, other))
        .isInstanceOf(RefusedException.class);

    assertThat(happened).containsExactly("released", "released", "released");
  }

  private Runbook runbook() {
    Runbook.Builder book = Runbook.named("book");
    book.step("hold", step);
    return book.build();
  }
}

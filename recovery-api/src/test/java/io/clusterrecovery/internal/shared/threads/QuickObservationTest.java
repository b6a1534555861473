package io.clusterrecovery.internal.shared.threads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.clusterrecovery.TimedOutException;
import java.util.List;
import org.junit.jupiter.api.Test;

class QuickObservationTest {
  private int commands;

  @Test
  void giveSecondChance_hostKeepsHanging_letsOneMoreCommandRun() {
    TimeOuts timeOuts = new TimeOuts();

    List<Throwable> failures =
        timeOuts.watch(
            () -> QuickObservation.run(() -> List.of(tryAgain(), tryAgain(), tryAgain())));

    assertThat(failures).hasOnlyElementsOfType(TimedOutException.class);
    assertThat(commands).isEqualTo(2);
    assertThat(timeOuts.wereSeen()).isTrue();
  }

  private Throwable tryAgain() {
    QuickObservation.giveSecondChance();
    return catchThrowable(() ->
        QuickObservation.runCommand(
            "m0",
            QuickObservation.LIMIT,
            limit -> {
              commands++;
              throw new TimedOutException(
                  "the command", limit, "it hangs", List.of(), "Look.", null);
            }));
  }
}

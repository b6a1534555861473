package io.clusterrecovery.internal.shared;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.clusterrecovery.TimedOutException;
import java.util.List;
import org.junit.jupiter.api.Test;

class QuickLookTest {
  private int commands;

  @Test
  void giveSecondChance_hostKeepsHanging_letsOneMoreCommandRun() {
    TimeOuts timeOuts = new TimeOuts();

    List<Throwable> failures =
        timeOuts.watch(() -> QuickLook.run(() -> List.of(tryAgain(), tryAgain(), tryAgain())));

    assertThat(failures).hasOnlyElementsOfType(TimedOutException.class);
    assertThat(commands).isEqualTo(2);
    assertThat(timeOuts.wereSeen()).isTrue();
  }

  private Throwable tryAgain() {
    QuickLook.giveSecondChance();
    return catchThrowable(
        () ->
            QuickLook.runCommand(
                "m0",
                QuickLook.LIMIT,
                limit -> {
                  commands++;
                  throw new TimedOutException(
                      "the command", limit, "it hangs", List.of(), "Look.", null);
                }));
  }
}

package io.clusterrecovery.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.internal.shared.PendingCalls;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

class WaitingLineTest {
  @Test
  void show_duringACall_namesItAndIsErasedAfterwards() {
    StringWriter screen = new StringWriter();
    WaitingLine line = new WaitingLine(new PrintWriter(screen), true);

    line.showDuring(
        () ->
            PendingCalls.run(
                "m0: reading the unit",
                () -> {
                  line.show();
                  return true;
                }));
    line.show();

    assertThat(screen.toString())
        .contains(" s, waiting for m0: reading the unit")
        .endsWith("\r\u001b[K");
  }
}

package io.clusterrecovery.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.internal.shared.threads.PendingCalls;
import io.clusterrecovery.internal.shared.threads.Questions;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.RunnableScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class WaitingLineTest {
  @Test
  void show_duringACall_namesItAndIsErasedAfterwards() {
    StringWriter screen = new StringWriter();
    WaitingLine line = new WaitingLine(new PrintWriter(screen), true);

    line.showDuring(() ->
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

  @Test
  void showWhileWaiting_atThePrompt_beginsAfterFiveSecondsAndShowsOnlyACallThatAsksNothing()
      throws InterruptedException {
    StringWriter screen = new StringWriter();
    ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, work -> null);
    Queue<String> calls = new ArrayDeque<>();
    Runnable stop =
        new WaitingLine(new PrintWriter(screen), false, timer, () -> calls.stream().findFirst())
            .showWhileWaiting();
    // The timer has no thread, so the test runs its task.
    RunnableScheduledFuture<?> tick = (RunnableScheduledFuture<?>) timer.getQueue().element();

    assertThat(tick.getDelay(TimeUnit.SECONDS)).isLessThanOrEqualTo(5);

    tick.run();
    calls.add("m0: reading");
    Questions.ask(() -> {
      tick.run();
      return true;
    });
    assertThat(screen.toString()).isEmpty();

    tick.run();
    stop.run();
    assertThat(screen.toString()).matches("\\d+ s, waiting for m0: reading\\R");
    assertThat(timer.isShutdown()).isTrue();
  }
}

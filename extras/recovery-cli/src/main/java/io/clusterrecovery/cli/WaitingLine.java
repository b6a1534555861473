package io.clusterrecovery.cli;

import io.clusterrecovery.Printable;
import io.clusterrecovery.internal.shared.text.Wrapped;
import io.clusterrecovery.internal.shared.threads.DaemonThreads;
import io.clusterrecovery.internal.shared.threads.PendingCalls;
import io.clusterrecovery.internal.shared.threads.Questions;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Shows on standard error what a long diagnosis or plan waits for. At a terminal, the line is
 * erased afterwards.
 */
final class WaitingLine {
  private static final Duration SLOW_CALL = Duration.ofSeconds(1);
  private static final int WIDTH = Wrapped.WIDTH - 1;
  private static final String ERASE = "\r\u001b[K";

  private final PrintWriter screen;
  private final boolean terminal;
  private final ScheduledExecutorService timer;
  private final Supplier<Optional<String>> slowCall;
  private final long begun = System.nanoTime();
  private boolean shown;
  private boolean paused;
  private boolean ended;

  WaitingLine(PrintWriter screen, boolean terminal) {
    this(
        screen,
        terminal,
        Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("waiting-line")),
        () -> PendingCalls.newestOlderThan(SLOW_CALL));
  }

  WaitingLine(
      PrintWriter screen,
      boolean terminal,
      ScheduledExecutorService timer,
      Supplier<Optional<String>> slowCall) {
    this.timer = timer;
    this.slowCall = slowCall;
    this.screen = screen;
    this.terminal = terminal;
  }

  /** Does the work, and shows the line each second at a terminal, and every 20 s in a log. */
  <T> T showDuring(Supplier<T> work) {
    Questions.setOwner(() -> {
      pause(true);
      return () -> pause(false);
    });
    Runnable stop = start(terminal ? 3 : 20, this::show);
    try {
      return Interruption.doingFirst(this::end, work);
    } finally {
      stop.run();
    }
  }

  /**
   * Shows the line only while the SDK waits, for code that may do other things. Returns the action
   * that ends this.
   */
  Runnable showWhileWaiting() {
    return start(
        5,
        () -> {
          if (!Questions.isAsking() && slowCall.get().isPresent()) {
            show();
          }
        });
  }

  private Runnable start(int firstAfter, Runnable tick) {
    Future<?> ticks =
        timer.scheduleWithFixedDelay(tick, firstAfter, terminal ? 1 : 20, TimeUnit.SECONDS);
    return () -> {
      ticks.cancel(false);
      timer.shutdown();
      end();
    };
  }

  synchronized void show() {
    if (paused || ended) {
      return;
    }
    String line =
        Printable.line(
            "%s s, waiting for %s"
                .formatted(
                    Duration.ofNanos(System.nanoTime() - begun).toSeconds(),
                    slowCall
                        .get()
                        .or(() -> PendingCalls.newestOlderThan(Duration.ZERO))
                        .orElse("the cluster")));
    // A warning that comes meanwhile begins at the left edge.
    screen.print(
        terminal
            ? ERASE + line.substring(0, Math.min(WIDTH, line.length())) + "\r"
            : line + System.lineSeparator());
    screen.flush();
    shown = terminal;
  }

  private synchronized void pause(boolean on) {
    paused = on;
    if (shown) {
      screen.print(ERASE);
      screen.flush();
      shown = false;
    }
  }

  private synchronized void end() {
    ended = true;
    pause(true);
  }
}

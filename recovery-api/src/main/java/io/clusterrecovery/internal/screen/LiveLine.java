package io.clusterrecovery.internal.screen;

import io.clusterrecovery.Clock;
import io.clusterrecovery.Printable;
import io.clusterrecovery.internal.shared.text.Wrapped;
import io.clusterrecovery.internal.shared.threads.DaemonThreads;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The last line of a terminal, which is drawn again each second with the time that has passed.
 * Everything else is printed above it. Thread-safe.
 */
public final class LiveLine {
  private static final String TO_THE_START = "\r\u001b[K";
  private static final int WIDTH = Wrapped.WIDTH - 1;

  /** The columns that are left after the time. */
  public static final int ROOM = WIDTH - 10;

  private static final ScheduledExecutorService TIMER =
      Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("recovery-progress"));

  private final @Nullable PrintStream out;
  private String text = "";
  private Duration begun = Duration.ZERO;
  private boolean drawn;
  private @Nullable ScheduledFuture<?> ticking;

  private LiveLine(@Nullable PrintStream out) {
    this.out = out;
  }

  public static LiveLine on(PrintStream out) {
    return new LiveLine(out);
  }

  /** {@return a line that is never drawn, for a stream that keeps what is printed} */
  public static LiveLine none() {
    return new LiveLine(null);
  }

  public boolean isThere() {
    return out != null;
  }

  /**
   * Shows a text until {@link #hide}.
   *
   * @param since the time since the run began
   */
  public synchronized void show(Duration since, String now) {
    if (out == null) {
      return;
    }
    text = now;
    begun = Clock.system().elapsed().minus(since);
    if (ticking == null) {
      ticking = TIMER.scheduleWithFixedDelay(this::draw, 1, 1, TimeUnit.SECONDS);
    }
    draw();
  }

  /** Prints other lines above this one. */
  public synchronized void printAbove(Runnable printing) {
    clear();
    printing.run();
    draw();
  }

  private synchronized void clear() {
    if (out != null && drawn) {
      out.print(TO_THE_START);
      drawn = false;
    }
  }

  public synchronized void hide() {
    clear();
    if (ticking != null) {
      ticking.cancel(false);
      ticking = null;
    }
  }

  private synchronized void draw() {
    PrintStream to = out;
    if (to == null || ticking == null) {
      return;
    }
    Duration since = Clock.system().elapsed().minus(begun);
    String line = "%8s  %s".formatted(seconds(since), Printable.line(text));
    to.print(TO_THE_START + (line.length() > WIDTH ? line.substring(0, WIDTH - 1) + "…" : line));
    to.flush();
    drawn = true;
  }

  public static String seconds(Duration time) {
    return time.toSeconds() < 60
        ? time.toSeconds() + " s"
        : String.format(Locale.ROOT, "%s:%02d min", time.toMinutes(), time.toSecondsPart());
  }
}

package io.clusterrecovery.drill;

import io.clusterrecovery.Change;
import io.clusterrecovery.Confirmation;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.time.Duration;

/**
 * Lets a drill make every change. Before the controllers act on the restored state, a person at a
 * terminal has a minute to look around.
 */
final class DrillPause implements Confirmation {
  private static final String RELEASE = "release/";
  private static final Duration LIMIT = Duration.ofMinutes(1);

  private final PrintStream out;
  private final boolean terminal;
  private final InputStream in;

  DrillPause(PrintStream out, boolean terminal, InputStream in) {
    this.out = out;
    this.terminal = terminal;
    this.in = in;
  }

  @Override
  public boolean asksAbout(String step, Change change) {
    return change.id().startsWith(RELEASE);
  }

  @Override
  public boolean confirms(String step, Change change) {
    if (asksAbout(step, change)) {
      offer();
    }
    return true;
  }

  /** Waits for Enter, if a person is there. */
  void offer() {
    if (!terminal) {
      return;
    }
    out.print("Look around, and press Enter. The drill goes on in a minute anyway. ");
    out.flush();
    long end = System.nanoTime() + LIMIT.toNanos();
    RunContext.standalone()
        .await(
            Wait.named("Enter", LIMIT.plusSeconds(10)),
            () ->
                System.nanoTime() > end || pressed() ? Poll.done(true) : Poll.notYet("no key yet"));
  }

  private boolean pressed() {
    try {
      return in.available() > 0 && in.read() >= 0;
    } catch (IOException e) {
      return true;
    }
  }
}

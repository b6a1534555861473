package io.clusterrecovery;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.internal.shared.Wrapped;
import io.clusterrecovery.internal.text.DecisionText;
import io.clusterrecovery.internal.text.Durations;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Prints how a run goes on, in lines of 80 columns: each step, the warnings in its plan, its
 * changes, each wait that took longer than a second, and the reason of a wait that takes long. On a
 * terminal, the last line tells what is being done or waited for right now, for how long, and until
 * when. What tools print appears only if something fails. Thread-safe.
 */
public final class ConsoleProgress implements EventListener {
  private static final Duration WORTH_TELLING = Duration.ofSeconds(1);
  private static final int LAST_LINES = 15;

  private final PrintStream out;
  private final LiveLine live;
  private final Deque<String> said = new ArrayDeque<>();
  private Instant start = Instant.EPOCH;

  /** The step and the change that are going on, the innermost first. */
  private final Deque<String> doing = new ArrayDeque<>();

  /** The reason that was printed last, by the name of the wait. */
  private final Map<String, Event.WaitProgress> reasons = new HashMap<>();

  private ConsoleProgress(PrintStream out, LiveLine live) {
    this.out = out;
    this.live = live;
  }

  /** {@return a listener that prints plain lines to the given stream} */
  public static ConsoleProgress to(PrintStream out) {
    return new ConsoleProgress(requireNonNull(out, "out"), LiveLine.none());
  }

  /** {@return a listener that prints to the given stream, which is a terminal} */
  public static ConsoleProgress terminal(PrintStream out) {
    return new ConsoleProgress(requireNonNull(out, "out"), LiveLine.on(out));
  }

  /**
   * Prints each run of this process that is begun from now on and has no listener of its own. For a
   * prompt or a script, not for a program that others embed.
   *
   * @param terminal whether the stream is a terminal
   */
  public static void ofEveryRun(PrintStream out, boolean terminal) {
    requireNonNull(out, "out");
    DefaultListener.madeBy(() -> terminal ? terminal(out) : to(out));
  }

  @Override
  public synchronized void on(Event event) {
    if (start.equals(Instant.EPOCH)) {
      start = event.at();
    }
    if (event instanceof Event.StepStarted e) {
      said.clear();
      line(e, e.step());
      begin(e, e.step());
    } else if (event instanceof Event.StepFinished e) {
      end(e.step());
      ended(e);
    } else if (event instanceof Event.Planned e) {
      // Somebody may be asked now, on the same line.
      live.hide();
      // The changes are told when they are made.
      PlanSummary.first(List.of(e.plan())).forEach(out::println);
    } else if (event instanceof Event.Decided e && e.decision().kind() == Decision.Kind.RELEASED) {
      line(e, "  %s %s".formatted(e.decision().by(), DecisionText.words(e.decision())));
    } else if (event instanceof Event.Line e) {
      remember(e.text());
    } else if (event instanceof Event.Retried e) {
      remember("%s failed at attempt %s: %s".formatted(e.call(), e.attempt(), e.failure()));
    } else {
      work(event);
    }
  }

  private void work(Event event) {
    if (event instanceof Event.ChangeStarted e) {
      String change = e.change().phrase();
      line(e, "  " + change);
      begin(e, change);
    } else if (event instanceof Event.ChangeFinished e) {
      end(e.change().phrase());
      if (e.outcome() != Outcome.DONE) {
        failed(e, e.change().phrase(), e.outcome());
      }
    } else if (event instanceof Event.WaitStarted e) {
      live.show(since(e), "waiting for: %s%s".formatted(e.awaited(), atMost(e.limit())));
    } else if (event instanceof Event.WaitProgress e) {
      tellReason(e);
      live.show(
          since(e), "waiting for: %s%s: %s".formatted(e.awaited(), atMost(e.limit()), e.seen()));
    } else if (event instanceof Event.WaitFinished e) {
      waited(e);
    } else if (event instanceof Event.Transfer e) {
      transferred(e);
    }
  }

  private void begin(Event event, String work) {
    doing.push(work);
    live.show(since(event), work);
  }

  private void end(String work) {
    doing.remove(work);
    live.hide();
  }

  /**
   * Ends the line of a wait or a transfer, and shows the work around it again. A plan waits outside
   * of any step, and its line must not stay on a prompt.
   */
  private void showCurrentWork(Event event) {
    if (doing.isEmpty()) {
      live.hide();
    } else {
      live.show(since(event), doing.element());
    }
  }

  /** The live line has no room for a reason, and a log has no live line. */
  private void tellReason(Event.WaitProgress now) {
    Event.WaitProgress last = reasons.get(now.awaited());
    Duration quiet = last == null ? now.elapsed() : now.elapsed().minus(last.elapsed());
    if (quiet.compareTo(Waiting.LASTING) >= 0
        && (last == null || !last.seen().equals(now.seen()))) {
      reasons.put(now.awaited(), now);
      line(now, "  still waiting for: %s. Last seen: %s".formatted(now.awaited(), now.seen()));
    }
  }

  private void waited(Event.WaitFinished event) {
    reasons.remove(event.awaited());
    showCurrentWork(event);
    if (event.outcome() != Outcome.DONE) {
      failed(event, "waiting for: " + event.awaited(), event.outcome());
    } else if (event.took().compareTo(WORTH_TELLING) > 0) {
      line(event, "  waited %s: %s".formatted(Durations.words(event.took()), event.awaited()));
    }
  }

  private void transferred(Event.Transfer event) {
    TransferProgress p = event.progress();
    long percent = p.total() == 0 ? 100 : 100 * p.bytes() / p.total();
    if (p.bytes() >= p.total()) {
      line(event, "  copied %s to %s".formatted(p.file(), p.host()));
      showCurrentWork(event);
    } else {
      live.show(since(event), "copying %s to %s, %s %%".formatted(p.file(), p.host(), percent));
    }
  }

  private void ended(Event.StepFinished event) {
    String text =
        "%s: %s after %s".formatted(event.step(), event.outcome(), Durations.words(event.took()));
    boolean well = event.outcome() == Outcome.DONE || event.outcome() == Outcome.UNCHANGED;
    if (!well) {
      tellWhatWasSaid();
    }
    line(event, text);
  }

  private void failed(Event event, String what, Outcome outcome) {
    tellWhatWasSaid();
    line(event, "  %s: %s".formatted(what, outcome));
  }

  private void remember(String text) {
    text.lines().map(Printable::lines).forEach(said::add);
    while (said.size() > LAST_LINES) {
      said.remove();
    }
  }

  private void tellWhatWasSaid() {
    live.clear();
    said.forEach(text -> out.println("          | " + text));
    said.clear();
  }

  private void line(Event event, String text) {
    live.clear();
    int indent = text.length() - text.stripLeading().length();
    String before = "%8s  %s".formatted(seconds(since(event)), " ".repeat(indent));
    out.println(Wrapped.of(before, text));
    out.flush();
  }

  private Duration since(Event event) {
    return Duration.between(start, event.at());
  }

  static String seconds(Duration time) {
    return time.toSeconds() < 60
        ? time.toSeconds() + " s"
        : String.format(Locale.ROOT, "%s:%02d min", time.toMinutes(), time.toSecondsPart());
  }

  private static String atMost(Duration limit) {
    return " (%s at most)".formatted(seconds(limit));
  }

  @Override
  public String toString() {
    return "progress on a " + (live.isThere() ? "terminal" : "stream");
  }
}

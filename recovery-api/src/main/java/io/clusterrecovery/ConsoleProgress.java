package io.clusterrecovery;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.internal.screen.LiveLine;
import io.clusterrecovery.internal.screen.PlanSummary;
import io.clusterrecovery.internal.screen.Presenter;
import io.clusterrecovery.internal.screen.Warnings;
import io.clusterrecovery.internal.shared.plan.Plans;
import io.clusterrecovery.internal.stored.DecisionText;
import io.clusterrecovery.internal.text.Durations;
import io.clusterrecovery.internal.text.GoFailure;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * Prints how a run goes on, in lines of 80 columns. A log gets each step, each change, and each
 * wait that took longer than a second. On a terminal, a running step is one live line, which tells
 * what is being done or waited for, and a finished step leaves one line. Both get each warning
 * once, and the reason of a wait that takes long. The output of tools appears only if something
 * fails. Thread-safe.
 */
public final class ConsoleProgress implements EventListener {
  private static final Duration WORTH_TELLING = Duration.ofSeconds(1);
  private static final int LAST_LINES = 15;

  private final PrintStream out;
  private final LiveLine live;
  private final Deque<String> said = new ArrayDeque<>();
  private final Warnings warnings = new Warnings();
  private Instant start = Instant.EPOCH;
  private Presenter presenter = Presenter.of(Presenter.JAVA);
  private boolean detailed;
  private boolean skipped;
  private boolean knowsOfQuestions;
  private boolean muted;

  /** The runbook's step that is going on; "" outside of one. */
  private String step = "";

  /** The step and the change that are going on, the innermost first. */
  private final Deque<String> doing = new ArrayDeque<>();

  /** The reason that was printed last, by the name of the wait. */
  private final Map<String, Event.WaitProgress> reasons = new HashMap<>();

  private ConsoleProgress(PrintStream out, LiveLine live) {
    this.out = out;
    this.live = live;
    this.detailed = !live.isThere();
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

  /** {@return this listener, which now keeps each change and wait on a terminal too} */
  public synchronized ConsoleProgress withDetails() {
    detailed = true;
    return this;
  }

  /**
   * {@return this listener, which prints in other words}
   *
   * @param words gets each sentence before its lines are broken, and can put a front end's options
   *     in place of Java calls
   */
  public synchronized ConsoleProgress withWords(UnaryOperator<String> words) {
    presenter = Presenter.of(words);
    return this;
  }

  /** Leaves out the warnings of a plan that you have printed on the same screen. */
  public synchronized void skipWarningsOf(RunbookPlan printed) {
    printed.plans().forEach(warnings::skip);
    presenter = Presenter.of(presenter.words()).knowing(printed.plans());
  }

  /** Does the same for the plan of one operation. */
  public synchronized void skipWarningsOf(Plan printed) {
    warnings.skip(printed);
  }

  /**
   * {@return the confirmation, which now hides the live line before it asks} Without this call, the
   * line is hidden between any two changes, because a question could come.
   */
  public synchronized Confirmation pausingFor(Confirmation asking) {
    requireNonNull(asking, "asking");
    knowsOfQuestions = true;
    return new Confirmation() {
      @Override
      public boolean asksAbout(String name, Change change) {
        return asking.asksAbout(name, change);
      }

      @Override
      public boolean confirms(String name, Change change) {
        live.hide();
        return asking.confirms(name, change);
      }
    };
  }

  /**
   * Erases the live line, and prints nothing more. For a shutdown hook, beside which the run goes
   * on.
   */
  public synchronized void mute() {
    muted = true;
    live.hide();
  }

  @Override
  public synchronized void on(Event event) {
    if (muted) {
      return;
    }
    if (start.equals(Instant.EPOCH)) {
      start = event.at();
    }
    if (event instanceof Event.StepStarted e) {
      said.clear();
      if (warnings.beginStep(e.step())) {
        presenter = Presenter.of(presenter.words());
      }
      step = presenter.rename(e.step());
      if (!presenter.hides(step)) {
        detail(e, step);
        begin(e, step);
      }
    } else if (event instanceof Event.StepFinished e) {
      doing.remove(presenter.rename(e.step()));
      step = "";
      live.hide();
      ended(e);
    } else if (event instanceof Event.Planned e) {
      planned(e);
    } else if (event instanceof Event.Decided e && e.decision().kind() == Decision.Kind.RELEASED) {
      detail(e, "  %s %s".formatted(e.decision().by(), DecisionText.words(e.decision())));
    } else if (event instanceof Event.Line e
        && step.isEmpty()
        && e.text().startsWith(Submission.POSTPONED)) {
      warnings.expectAgain(e.step());
      line(e, Printable.line(e.text()));
    } else if (event instanceof Event.Line e) {
      remember(e.text());
    } else if (event instanceof Event.Retried e) {
      remember("%s failed at attempt %s: %s".formatted(e.call(), e.attempt(), e.failure()));
    } else {
      work(event);
    }
  }

  /** The changes are told when they are made. A report or an exception has the refusals too. */
  private void planned(Event.Planned event) {
    presenter = presenter.knowing(List.of(event.plan()));
    skipped = Plans.isSkipped(event.plan());
    betweenChanges(event);
    if (detailed && !step.isEmpty()) {
      new PlanSummary(presenter).refusals(List.of(event.plan())).forEach(this::print);
    }
    warnings.takeNew(event.plan(), presenter).forEach(this::print);
  }

  private void work(Event event) {
    if (event instanceof Event.ChangeStarted e) {
      presenter = presenter.knowingChanges(List.of(e.change()));
      String change = e.change().phrase();
      detail(e, "  " + change);
      begin(e, change);
    } else if (event instanceof Event.ChangeFinished e) {
      doing.remove(e.change().phrase());
      betweenChanges(e);
      if (e.outcome() != Outcome.DONE) {
        failed(e, e.change().phrase(), e.outcome());
      } else {
        // The output of a tool that has succeeded explains no later failure.
        said.clear();
      }
    } else if (event instanceof Event.WaitStarted e) {
      show(e, "waiting for: %s%s".formatted(e.awaited(), atMost(e.limit())));
    } else if (event instanceof Event.WaitProgress e) {
      tellReason(e);
      show(e, "waiting for: %s%s: %s".formatted(e.awaited(), atMost(e.limit()), e.seen()));
    } else if (event instanceof Event.WaitFinished e) {
      waited(e);
    } else if (event instanceof Event.Transfer e) {
      transferred(e);
    }
  }

  private void begin(Event event, String work) {
    doing.push(work);
    show(event, work);
  }

  private void betweenChanges(Event event) {
    if (knowsOfQuestions) {
      showCurrentWork(event);
    } else {
      live.hide();
    }
  }

  /** The step's name gives way to the limit and the reason of a wait. */
  private void show(Event event, String work) {
    String named = step + ": " + work;
    boolean alone = showsDetails() || work.equals(step) || named.length() > LiveLine.ROOM;
    live.show(since(event), presenter.word(alone ? work : named));
  }

  /** An operation outside of a runbook has no step whose line could stand for its changes. */
  private boolean showsDetails() {
    return detailed || step.isEmpty();
  }

  /**
   * Ends the line of a wait or a transfer, and shows the work around it again. A plan waits outside
   * of any step, and its line must not stay on a prompt.
   */
  private void showCurrentWork(Event event) {
    if (doing.isEmpty()) {
      live.hide();
    } else {
      show(event, doing.element());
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
      detail(event, "  waited %s: %s".formatted(Durations.words(event.took()), event.awaited()));
    }
  }

  private void transferred(Event.Transfer event) {
    TransferProgress p = event.progress();
    long percent = p.total() == 0 ? 100 : 100 * p.bytes() / p.total();
    if (p.bytes() >= p.total()) {
      showCurrentWork(event);
      detail(event, "  copied %s (%s)".formatted(p.file(), presenter.word(p.host())));
    } else {
      show(event, "copying %s (%s), %s %%".formatted(p.file(), presenter.word(p.host()), percent));
    }
  }

  private void ended(Event.StepFinished event) {
    if (presenter.hides(event.step(), event.outcome())) {
      return;
    }
    String unchanged = skipped ? "SKIPPED" : "OK";
    String outcome = event.outcome() == Outcome.UNCHANGED ? unchanged : event.outcome().toString();
    String text =
        "%s: %s after %s"
            .formatted(presenter.rename(event.step()), outcome, Durations.words(event.took()));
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
    for (String line : text.lines().toList()) {
      if (GoFailure.isFrame(line)) {
        said.pollLast();
      } else {
        said.add(Printable.lines(line));
      }
    }
    while (said.size() > LAST_LINES) {
      said.remove();
    }
  }

  private void tellWhatWasSaid() {
    said.forEach(text -> print("          | " + presenter.words().apply(text)));
    said.clear();
  }

  private void detail(Event event, String text) {
    if (showsDetails()) {
      line(event, text);
    }
  }

  private void line(Event event, String text) {
    int indent = text.length() - text.stripLeading().length();
    String before = "%8s  %s".formatted(LiveLine.seconds(since(event)), " ".repeat(indent));
    print(presenter.wrap(before, text));
  }

  private void print(String text) {
    live.printAbove(() -> out.println(text));
    out.flush();
  }

  private Duration since(Event event) {
    return Duration.between(start, event.at());
  }

  private static String atMost(Duration limit) {
    return " (%s at most)".formatted(LiveLine.seconds(limit));
  }

  @Override
  public String toString() {
    return "progress on a " + (live.isThere() ? "terminal" : "stream");
  }
}

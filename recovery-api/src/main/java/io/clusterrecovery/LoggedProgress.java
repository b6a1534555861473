package io.clusterrecovery;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.internal.text.EventText;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Logs the events of a run with SLF4J, for a service without a terminal. Thread-safe.
 *
 * <p>{@code INFO}: steps, plans, changes, and the start and end of waits. {@code WARN}: failures,
 * refusals, plans with a warning, reached limits and repeated attempts. {@code DEBUG}: the progress
 * of waits, lines of output and finished transfers. With SLF4J 2, the key {@code step} has the
 * step's name, and {@code run} the run's id.
 */
public final class LoggedProgress implements EventListener {
  /** The AWS SDK brings SLF4J 1.7, which has no keys. */
  private static final boolean HAS_KEYS =
      Stream.of(Logger.class.getMethods()).anyMatch(method -> method.getName().equals("atLevel"));

  private final Logger log;

  private LoggedProgress(Logger log) {
    this.log = log;
  }

  /** {@return a listener that logs to the logger {@code io.clusterrecovery.progress}} */
  public static LoggedProgress create() {
    return to("io.clusterrecovery.progress");
  }

  /** {@return a listener that logs to the logger of that name} */
  public static LoggedProgress to(String logger) {
    return new LoggedProgress(LoggerFactory.getLogger(requireNonNull(logger, "logger")));
  }

  @Override
  public void on(Event event) {
    String text = text(event).strip();
    if (text.isEmpty()) {
      return;
    }
    if (HAS_KEYS) {
      var line = log.atLevel(level(event)).addKeyValue("step", Printable.line(event.step()));
      if (RunSettings.TELLING.isBound()) {
        line = line.addKeyValue("run", RunSettings.TELLING.get().value());
      }
      line.log("{}", text);
      return;
    }
    switch (level(event)) {
      case WARN -> log.warn("{}", text);
      case DEBUG -> log.debug("{}", text);
      default -> log.info("{}", text);
    }
  }

  private static String text(Event event) {
    if (event instanceof Event.Planned e) {
      return Printable.lines(e.plan().details());
    } else if (event instanceof Event.Transfer e) {
      TransferProgress p = e.progress();
      return p.bytes() < p.total() ? "" : Printable.line(p.file() + " is on " + p.host());
    }
    return Printable.line(EventText.of(event).strip());
  }

  private static Level level(Event event) {
    if (event instanceof Event.StepFinished e) {
      return level(e.outcome());
    } else if (event instanceof Event.ChangeFinished e) {
      return level(e.outcome());
    } else if (event instanceof Event.WaitFinished e) {
      return level(e.outcome());
    } else if (event instanceof Event.Retried
        || (event instanceof Event.Planned e && !e.plan().warnings().isEmpty())) {
      return Level.WARN;
    }
    boolean often =
        event instanceof Event.WaitProgress
            || event instanceof Event.Line
            || event instanceof Event.Transfer;
    return often ? Level.DEBUG : Level.INFO;
  }

  private static Level level(Outcome outcome) {
    return outcome == Outcome.DONE || outcome == Outcome.UNCHANGED ? Level.INFO : Level.WARN;
  }

  @Override
  public String toString() {
    return "progress in the log";
  }
}

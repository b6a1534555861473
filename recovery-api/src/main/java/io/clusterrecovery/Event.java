package io.clusterrecovery;

import java.time.Duration;
import java.time.Instant;

/**
 * Something that happened during a run. An {@link EventListener} receives each event when it
 * happens.
 */
public sealed interface Event {

  /** {@return when it happened, by the run's clock} */
  Instant at();

  /** {@return the name of the step that it belongs to} */
  String step();

  /** A step begins. */
  record StepStarted(Instant at, String step, Duration limit) implements Event {}

  /** A step's plan was made. */
  record Planned(Instant at, String step, Plan plan) implements Event {}

  /** A step ended. */
  record StepFinished(Instant at, String step, Outcome outcome, Duration took) implements Event {}

  /** A person made a decision. */
  record Decided(Instant at, String step, Decision decision) implements Event {}

  /** A change begins. */
  record ChangeStarted(Instant at, String step, Change change) implements Event {}

  /** A change ended; a failed one may have had an effect. */
  record ChangeFinished(Instant at, String step, Change change, Outcome outcome, Duration took)
      implements Event {}

  /** A wait begins. */
  record WaitStarted(Instant at, String step, String awaited, Duration limit) implements Event {}

  /** A wait continues; sent when the observed state has changed, and again if it lasts for 20 s. */
  record WaitProgress(
      Instant at, String step, String awaited, String seen, Duration elapsed, Duration limit)
      implements Event {
    @Override
    public String toString() {
      return Printable.record(this);
    }
  }

  /** A wait ended. */
  record WaitFinished(
      Instant at, String step, String awaited, Outcome outcome, Duration took, Duration limit)
      implements Event {}

  /** A part of a file was transferred. */
  record Transfer(Instant at, String step, TransferProgress progress) implements Event {}

  /** A call failed with a temporary error and will be tried again. */
  record Retried(Instant at, String step, String call, int attempt, String failure)
      implements Event {
    @Override
    public String toString() {
      return Printable.record(this);
    }
  }

  /** A line of output, or a remark. */
  record Line(Instant at, String step, String text) implements Event {
    @Override
    public String toString() {
      return Printable.record(this);
    }
  }
}

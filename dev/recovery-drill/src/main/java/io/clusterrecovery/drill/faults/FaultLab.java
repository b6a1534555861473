package io.clusterrecovery.drill.faults;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A lab that takes the faults of its catalog, one at a time. It works when it is made. */
interface FaultLab<F extends GeneratedFault> {
  /** The diagnosis calls an API server's cache stale when it is 60 s behind. */
  Duration OVERDUE = Duration.ofSeconds(70);

  List<F> catalog();

  /** Brings the fault about. The details get what went wrong on the way. */
  void inject(F fault, StringBuilder details);

  /** Makes the lab ready for the next fault. */
  void undo(F fault, boolean harmful);

  /** {@return why the control plane does not work; empty as soon as it works} */
  Optional<String> awaitOutcome(F fault);

  /** {@return when the work that the judge still waits for is {@link #OVERDUE}} */
  Optional<Instant> overdueAt();

  /** {@return whether the last start is longer ago than this} */
  boolean hasPassed(Duration time);

  Screen diagnose();

  Verdict judge(F fault, Screen screen, boolean works);

  /** {@return what the screen would need to name the fault} */
  List<String> lacks(F fault, Screen screen);
}

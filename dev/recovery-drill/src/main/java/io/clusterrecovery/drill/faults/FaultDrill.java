package io.clusterrecovery.drill.faults;

import io.clusterrecovery.drill.outages.Outage;
import io.clusterrecovery.testkit.Lab;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Tries generated faults one after the other, and judges the diagnosis of each. */
public final class FaultDrill {
  private static final int HEALTHY_RUNS = 10;

  /** So many in ten harmful faults must be named. */
  private static final int GOAL_OF_ONE_MASTER = 9;

  private static final int GOAL_OF_TWO_MASTERS = 8;

  /** For so long after a start, the drill follows the advice to wait. */
  private static final Duration PATIENCE = Duration.ofSeconds(100);

  private final FaultChoice choice;
  private final FaultReport report;
  private final PrintStream out;
  private List<String> order = List.of();

  private FaultDrill(FaultChoice choice, FaultReport report, PrintStream out) {
    this.choice = choice;
    this.report = report;
    this.out = out;
  }

  /**
   * {@return whether the diagnosis has met its goal} A lab that cannot be repaired is replaced.
   *
   * @param kind a lab with one master, or with two that run static pods
   * @throws IllegalArgumentException if the lab has no fault of a chosen id, or the folder is taken
   */
  public static boolean run(Outage.Kind kind, FaultChoice choice, Path folder, PrintStream out)
      throws IOException {
    FaultReport report = new FaultReport(Files.createDirectories(folder), out);
    FaultDrill drill = new FaultDrill(choice, report, out);
    boolean pair = kind.hosts() == 2;
    try (RecoverCommand recover = new RecoverCommand()) {
      do {
        out.println("Booting a lab with " + (pair ? "two masters" : "one master"));
        try (Lab lab = kind.boot()) {
          FaultLab<?> prepared = pair ? new PairLab(lab, recover) : new OneMasterLab(lab, recover);
          drill.continueIn(prepared);
          // Ctrl-C takes the lab down, and no new one must boot then.
          if (!lab.hosts().get(0).isRunning()) {
            throw new IllegalStateException("the lab was taken down");
          }
        }
      } while (drill.hasNext());
    } finally {
      if (report.tried() > 0) {
        report.printSummary();
      }
    }
    if (choice.isDrawn() && report.harmful() < choice.harmful()) {
      out.printf("No fault is left, and fewer than %d were harmful.%n", choice.harmful());
      return false;
    }
    return report.meetsGoal(pair ? GOAL_OF_TWO_MASTERS : GOAL_OF_ONE_MASTER);
  }

  private boolean hasNext() {
    return report.tried() < order.size() && report.harmful() < choice.harmful();
  }

  private <F extends GeneratedFault> void continueIn(FaultLab<F> lab) throws IOException {
    if (report.tried() == 0) {
      report.saveCatalog(lab.catalog());
      order = choice.order(lab.catalog());
      order.forEach(id -> require(id, lab));
      if (choice.isDrawn()) {
        diagnoseHealthy(lab);
      }
    }
    boolean usable = true;
    while (usable && hasNext()) {
      usable = attempt(require(order.get(report.tried()), lab), lab);
    }
  }

  private static <F extends GeneratedFault> F require(String id, FaultLab<F> lab) {
    return lab.catalog().stream()
        .filter(fault -> fault.id().equals(id))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "there is no fault '%s'; catalog.txt lists them".formatted(id)));
  }

  private void diagnoseHealthy(FaultLab<?> lab) throws IOException {
    out.printf("Diagnosing the healthy lab %d times, beside a busy core%n", HEALTHY_RUNS);

    Thread busy =
        new Thread(
            () -> {
              while (!Thread.currentThread().isInterrupted()) {
                Thread.onSpinWait();
              }
            },
            "busy core");
    busy.start();
    try {
      for (int run = 0; run < HEALTHY_RUNS; run++) {
        report.addHealthy(lab.diagnose());
      }
    } finally {
      busy.interrupt();
    }
  }

  /** {@return whether the lab can take another fault} */
  private <F extends GeneratedFault> boolean attempt(F fault, FaultLab<F> lab) throws IOException {
    Instant start = Instant.now();
    StringBuilder details = new StringBuilder(fault.describe());
    Verdict verdict;
    try {
      lab.inject(fault, details);
      verdict = judge(fault, lab, details);
    } catch (RuntimeException e) {
      report.add(
          fault.id(),
          Verdict.NOT_JUDGED,
          Duration.between(start, Instant.now()),
          details + "\n" + e + "\n");
      return false;
    }
    report.add(fault.id(), verdict, Duration.between(start, Instant.now()), details.toString());
    try {
      if (hasNext()) {
        lab.undo(fault, verdict.isHarmful());
      }
      return true;
    } catch (RuntimeException e) {
      out.println("The lab cannot be repaired: " + e.getMessage());
      return false;
    }
  }

  /** A screen counts only if the control plane works, or fails, both before and after it. */
  static <F extends GeneratedFault> Verdict judge(F fault, FaultLab<F> lab, StringBuilder details) {
    Optional<String> before = lab.awaitOutcome(fault);
    while (true) {
      boolean last = lab.hasPassed(PATIENCE);
      Instant asked = Instant.now();
      Screen screen = lab.diagnose();
      Optional<String> after = lab.awaitOutcome(fault);
      Verdict verdict = lab.judge(fault, screen, after.isEmpty());
      details.append(
          "\n== before: %s; after: %s; status %d\n%s"
              .formatted(
                  before.orElse("works"), after.orElse("works"), screen.status(), screen.text()));
      if (verdict == Verdict.UNNAMED) {
        details.append("== lacks: %s\n".formatted(lab.lacks(fault, screen)));
      }
      Optional<Instant> overdue =
          verdict == Verdict.CALLED_HEALTHY
              ? lab.overdueAt().filter(asked::isBefore)
              : Optional.empty();
      if (overdue.isPresent()) {
        Waits.awaitTime("the age of the judge's Deployment", overdue.get());
        before = lab.awaitOutcome(fault);
        continue;
      }
      boolean steady = before.isEmpty() == after.isEmpty();
      boolean waiting = screen.status() != 0 && screen.asksToWait();
      if (verdict == Verdict.LOSES_DATA || (steady && !waiting)) {
        return verdict;
      }
      if (last) {
        return steady ? verdict : Verdict.NOT_JUDGED;
      }
      before = after;
    }
  }
}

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

/** Tries single faults one after the other, and judges the diagnosis of each. */
public final class FaultDrill {
  private static final int HEALTHY_RUNS = 10;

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
   * @param kind a lab with one master
   * @throws IllegalArgumentException if the lab has no fault of a chosen id, or the folder is taken
   */
  public static boolean run(Outage.Kind kind, FaultChoice choice, Path folder, PrintStream out)
      throws IOException {
    FaultReport report = new FaultReport(Files.createDirectories(folder), out);
    FaultDrill drill = new FaultDrill(choice, report, out);
    try (RecoverCommand recover = new RecoverCommand()) {
      do {
        out.println("Booting a lab with one master");
        try (Lab lab = kind.boot()) {
          drill.continueIn(new FaultLab(lab, recover));
          // Ctrl-C takes the lab down, and no new one must boot then.
          if (!lab.host(FaultLab.HOST).isRunning()) {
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
    return report.meetsGoal();
  }

  private boolean hasNext() {
    return report.tried() < order.size() && report.harmful() < choice.harmful();
  }

  private void continueIn(FaultLab lab) throws IOException {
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

  private static SingleFault require(String id, FaultLab lab) {
    return lab.catalog().stream()
        .filter(fault -> fault.id().equals(id))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "there is no fault '%s'; catalog.txt lists them".formatted(id)));
  }

  private void diagnoseHealthy(FaultLab lab) throws IOException {
    out.printf(
        "Diagnosing the healthy lab %d times, half of them beside a busy core%n", HEALTHY_RUNS);
    Thread busy =
        new Thread(
            () -> {
              while (!Thread.currentThread().isInterrupted()) {
                Thread.onSpinWait();
              }
            },
            "busy core");
    try {
      for (int run = 0; run < HEALTHY_RUNS; run++) {
        if (run == HEALTHY_RUNS / 2) {
          busy.start();
        }
        report.addHealthy(lab.diagnose());
      }
    } finally {
      busy.interrupt();
    }
  }

  /** {@return whether the lab can take another fault} */
  private boolean attempt(SingleFault fault, FaultLab lab) throws IOException {
    Instant start = Instant.now();
    StringBuilder details =
        new StringBuilder(
            "changes: %s\ncomponents: %s\nclues: %s\n"
                .formatted(fault.changes(), fault.components(), fault.clues()));
    Verdict verdict;
    try {
      lab.inject(fault);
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
  private static Verdict judge(SingleFault fault, FaultLab lab, StringBuilder details) {
    Optional<String> before = lab.awaitOutcome(fault);
    while (true) {
      boolean last = lab.hasPassed(PATIENCE);
      Screen screen = lab.diagnose();
      Optional<String> after = lab.awaitOutcome(fault);
      Verdict verdict = screen.judge(fault, FaultLab.HOST, after.isEmpty());
      details.append(
          "\n== before: %s; after: %s; status %d\n%s"
              .formatted(
                  before.orElse("works"), after.orElse("works"), screen.status(), screen.text()));
      if (verdict == Verdict.UNNAMED) {
        details.append("== lacks: %s\n".formatted(screen.lacks(fault, FaultLab.HOST)));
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

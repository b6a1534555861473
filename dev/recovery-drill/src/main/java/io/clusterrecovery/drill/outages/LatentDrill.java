package io.clusterrecovery.drill.outages;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.drill.Check;
import io.clusterrecovery.drill.Exit;
import io.clusterrecovery.site.RecoveryReadiness;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tests whether {@code recover check} predicts the recovery. It checks a serving lab with each
 * fault in turn. Then the lab loses quorum, and is recovered with each fault in turn. A refusal
 * leaves the lab for the next fault; any other end needs a new one.
 */
public final class LatentDrill {
  private final LatentLab platform;
  private final List<String> chosen;
  private final long seed;
  private final Map<String, Optional<RecoveryReadiness>> checks = new LinkedHashMap<>();
  private final List<Check> healthy = new ArrayList<>();
  private final List<LatentVerdict> verdicts = new ArrayList<>();

  /**
   * Boots nothing yet.
   *
   * @param chosen one number of faults to draw, or their ids
   */
  public LatentDrill(LatentLab platform, List<String> chosen, long seed) {
    this.platform = platform;
    this.chosen = List.copyOf(chosen);
    this.seed = seed;
  }

  /**
   * {@return whether the check has met its goal} The folder gets all screens, and the ids of all
   * faults.
   */
  public boolean run(Path folder, PrintStream out) {
    try (PrintStream screens =
        new PrintStream(
            Files.newOutputStream(Files.createDirectories(folder).resolve("screens.txt")),
            true,
            UTF_8)) {
      do {
        try (OutageLab booted = new OutageLab(platform.kind(), folder, screens)) {
          CheckedLab lab = new CheckedLab(booted, platform.kind(), platform.siteLines());
          List<LatentFault> catalog = lab.deriveFaults(platform);
          if (checks.isEmpty()) {
            Files.write(
                folder.resolve("catalog.txt"), catalog.stream().map(LatentFault::id).toList());
            checkEach(lab, catalog, screens);
            healthy.forEach(
                one ->
                    out.printf(
                        "%-9s  healthy    %s: %s%n",
                        one.ok() ? "held" : "FAILED", one.id(), one.found()));
          }
          recoverEach(lab, catalog, screens, out);
        }
      } while (verdicts.size() < checks.size());
    } catch (IOException | RuntimeException e) {
      out.printf("drill: %s%nfiles: %s%n", FailureText.of(e), folder);
      return false;
    }
    out.printf(
        "%s%nfiles: %s%n",
        Stream.of(LatentVerdict.values())
            .map(one -> Collections.frequency(verdicts, one) + " " + one)
            .collect(Collectors.joining(", ")),
        folder);
    return healthy.stream().allMatch(Check::ok) && LatentVerdict.meetsGoal(verdicts);
  }

  private void checkEach(CheckedLab lab, List<LatentFault> catalog, PrintStream screens) {
    boolean drawn = chosen.size() == 1 && chosen.get(0).matches("\\d{1,4}");
    List<LatentFault> faults =
        (drawn ? LatentFaults.draw(catalog, Integer.parseInt(chosen.get(0)), seed) : chosen)
            .stream().map(id -> require(id, catalog)).toList();
    healthy.addAll(lab.checkHealthy());
    for (LatentFault fault : faults) {
      screens.println("== check with " + fault.id());
      lab.inject(fault);
      checks.put(fault.id(), lab.check(screens));
      lab.undo(fault);
    }
    // A fault that was not undone would have made each later check "not ready".
    if (lab.check(screens).filter(RecoveryReadiness::isReady).isEmpty()) {
      throw new IllegalStateException("the lab is not ready after the last fault");
    }
  }

  private void recoverEach(
      CheckedLab lab, List<LatentFault> catalog, PrintStream screens, PrintStream out) {
    lab.loseQuorum();
    for (Map.Entry<String, Optional<RecoveryReadiness>> check :
        checks.entrySet().stream().skip(verdicts.size()).toList()) {
      LatentFault fault = require(check.getKey(), catalog);
      screens.println("== recovery with " + fault.id());
      lab.inject(fault);
      int status = lab.plans(screens) ? lab.recover().status() : Exit.REFUSED.status();
      LatentVerdict verdict = LatentVerdict.of(fault, check.getValue(), status == 0);
      verdicts.add(verdict);
      boolean refused = status == Exit.REFUSED.status();
      out.printf(
          "%-9s  %-9s  %s%n",
          verdict, status == 0 ? "recovered" : refused ? "refused" : "failed", fault.id());
      if (!refused) {
        return;
      }
      lab.undo(fault);
    }
  }

  private static LatentFault require(String id, List<LatentFault> catalog) {
    return catalog.stream()
        .filter(fault -> fault.id().equals(id))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "there is no fault '%s'; catalog.txt lists them".formatted(id)));
  }
}

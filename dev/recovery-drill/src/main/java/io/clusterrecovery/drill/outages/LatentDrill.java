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
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tests whether {@code recover check} predicts the recovery. Each case has a lab of its own, which
 * gets the fault, is checked, has the disaster, and is recovered.
 */
public final class LatentDrill {
  private final LatentLab platform;
  private final List<String> chosen;
  private final long seed;
  private final List<String> cases = new ArrayList<>();
  private final List<Check> healthy = new ArrayList<>();
  private final List<LatentVerdict> verdicts = new ArrayList<>();

  /**
   * Boots nothing yet.
   *
   * @param chosen one number of faults to draw, which may follow a kind and a colon; or the names
   *     of cases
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
          CheckedLab lab =
              new CheckedLab(booted, platform.kind(), platform.siteLines().apply(booted.lab()));
          List<LatentFault> catalog = lab.deriveFaults(platform);
          if (cases.isEmpty()) {
            Files.write(
                folder.resolve("catalog.txt"), catalog.stream().map(LatentFault::id).toList());
            cases.addAll(choose(catalog));
            cases.forEach(name -> require(name, catalog));
            healthy.addAll(lab.checkHealthy());
            healthy.forEach(one ->
                out.printf(
                    "%-9s  healthy    %s: %s%n",
                    one.ok() ? "held" : "FAILED", one.id(), one.found()));
          }
          String name = cases.get(verdicts.size());
          play(lab, name, require(name, catalog), screens, out);
        }
      } while (verdicts.size() < cases.size());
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

  private List<String> choose(List<LatentFault> catalog) {
    Matcher drawn = Pattern.compile("([\\w-]+:|)(\\d{1,4})").matcher(String.join(",", chosen));
    if (!drawn.matches()) {
      return chosen;
    }
    List<LatentFault> ofKind =
        catalog.stream().filter(fault -> fault.id().startsWith(drawn.group(1))).toList();
    return ofKind.isEmpty()
        ? chosen
        : LatentFaults.draw(ofKind, Integer.parseInt(drawn.group(2)), seed);
  }

  private void play(
      CheckedLab lab, String name, LatentFault fault, PrintStream screens, PrintStream out) {
    LatentDisaster disaster = LatentDisaster.of(name);
    screens.println("== check with " + name);
    lab.inject(fault);
    Optional<RecoveryReadiness> check = lab.check(screens);
    screens.println("== recovery with " + name);
    int status = lab.strikeAndRecover(disaster, fault).status();
    LatentVerdict verdict = LatentVerdict.of(fault, disaster, check, status == 0);
    verdicts.add(verdict);
    out.printf(
        "%-9s  %-9s  %s%n",
        verdict,
        status == 0 ? "recovered" : status == Exit.REFUSED.status() ? "refused" : "failed",
        name);
  }

  private static LatentFault require(String id, List<LatentFault> catalog) {
    return catalog.stream()
        .filter(fault -> id.equals(fault.id() + LatentDisaster.of(id).suffix))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "there is no fault '%s'; catalog.txt lists them".formatted(id)));
  }
}

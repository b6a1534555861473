package io.clusterrecovery.drill;

import io.clusterrecovery.drill.faults.FaultChoice;
import io.clusterrecovery.drill.faults.FaultDrill;
import io.clusterrecovery.drill.outages.Outage;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;

/** The command line of {@code bin/drill --faults} and {@code --fault}. */
record FaultOptions(Outage.Kind lab, FaultChoice choice) {
  private static final int MOST_FAULTS = 1000;
  private static final List<String> OF_A_DRAW =
      List.of(
          "--faults", "--seed", "--except", "--masters", "--platform", "--report", "--download");
  private static final List<String> OF_NAMED =
      List.of("--fault", "--masters", "--platform", "--report", "--download");

  /** {@return the options, or why they are wrong as an {@link IllegalArgumentException}} */
  static FaultOptions of(DrillArguments typed, List<String> given) {
    if (typed.faults == null && typed.faultIds.isEmpty()) {
      throw new IllegalArgumentException("--faults N or --fault ID is missing");
    }
    List<String> taken = typed.faults == null ? OF_NAMED : OF_A_DRAW;
    if (!taken.containsAll(given)) {
      throw new IllegalArgumentException(
          taken.get(0) + " takes only " + String.join(", ", taken.subList(1, taken.size())));
    }
    int masters = CommandLines.within("--masters", typed.masters, 1, 2);
    Outage.Kind lab =
        typed
            .listedPlatform()
            .parts()
            .faultLab(masters)
            .orElseThrow(() ->
                new IllegalArgumentException(
                    (masters == 1 ? taken.get(0) : "--masters 2")
                        + " needs --platform "
                        + DrillPlatforms.names(parts -> parts.faultLab(masters).isPresent())));
    return new FaultOptions(
        lab,
        typed.faults == null
            ? FaultChoice.of(typed.faultIds)
            : FaultChoice.drawn(
                CommandLines.within("--faults", typed.faults, 1, MOST_FAULTS),
                typed.seed == null ? 1 : typed.seed,
                typed.except));
  }

  Exit run(Path folder, PrintStream out) {
    try {
      return FaultDrill.run(lab, choice, folder, out) ? Exit.HELD : Exit.CHECK_FAILED;
    } catch (IllegalArgumentException e) {
      out.println("drill: " + e.getMessage());
      return Exit.USAGE;
    } catch (IOException | RuntimeException e) {
      out.println("drill: " + e);
      return Exit.FAILED;
    }
  }
}

package io.clusterrecovery.bench;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.clusterrecovery.drill.Tool;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The command {@code recover} of this checkout. */
final class RecoverProgram {
  static final Path ROOT = Path.of(System.getProperty("bench.root", "."));
  static final Path PROGRAM =
      ROOT.resolve("extras/recovery-cli/target/cluster-recovery/bin/recover");

  private RecoverProgram() {}

  /** Runs {@code recover plan}, and returns the {@code recover run} that accepts this plan. */
  static List<String> plan(RecoverStage stage) throws IOException {
    QuietMachine.await(0.6);
    List<String> options = stage.writeSite();
    List<String> plan = words("plan", options, "--json");
    String json =
        new Tool(Path.of(plan.get(0)), stage.variables())
            .run(plan.stream().skip(1).toArray(String[]::new));
    return words(
        "run",
        options,
        "--accept=" + new ObjectMapper().readTree(json).path("fingerprint").asText());
  }

  private static List<String> words(String command, List<String> options, String last) {
    List<String> words = new ArrayList<>(List.of(PROGRAM.toString()));
    words.add(command);
    words.addAll(options);
    words.add(last);
    return words;
  }
}

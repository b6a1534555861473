package io.clusterrecovery.bench;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.clusterrecovery.drill.Tool;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The command {@code recover} of this checkout, or of an earlier release. */
record RecoverVersion(List<String> start) {
  static final String RELEASE = "cc16eef2";
  static final Path ROOT = Path.of(System.getProperty("bench.root", "."));
  static final Path PROGRAM =
      ROOT.resolve("extras/recovery-cli/target/cluster-recovery/bin/recover");

  static RecoverVersion current() {
    return new RecoverVersion(List.of(PROGRAM.toString()));
  }

  /** The options are those of that release's start script. */
  static RecoverVersion released() {
    String jars = new Tool(ROOT.resolve("bin/released-jars"), Map.of()).run(RELEASE).strip();
    return new RecoverVersion(
        List.of(
            Path.of(System.getProperty("java.home"), "bin/java").toString(),
            "-XX:+UseSerialGC",
            "-XX:-UsePerfData",
            "-cp",
            jars + "/*",
            "io.clusterrecovery.cli.Recover"));
  }

  /** Runs {@code recover plan}, and returns the {@code recover run} that accepts this plan. */
  List<String> plan(RecoverStage stage) throws IOException {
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

  private List<String> words(String command, List<String> options, String last) {
    List<String> words = new ArrayList<>(start);
    words.add(command);
    words.addAll(options);
    words.add(last);
    return words;
  }
}

package io.clusterrecovery.bench;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.clusterrecovery.drill.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The command {@code recover} of this checkout, or of an earlier release. */
record RecoverVersion(List<String> start) {
  static final String RELEASE = "cf75667a";
  static final Path ROOT = Path.of(System.getProperty("bench.root", "."));
  static final Path PROGRAM =
      ROOT.resolve("extras/recovery-cli/target/cluster-recovery/bin/recover");

  static RecoverVersion current() {
    return new RecoverVersion(List.of(PROGRAM.toString()));
  }

  /**
   * That release starts as this one does, so it gets today's start script, and a class archive of
   * its own.
   */
  static RecoverVersion released() throws IOException {
    Path jars = Path.of(new Tool(ROOT.resolve("bin/released-jars"), Map.of()).run(RELEASE).strip());
    Path home = ROOT.resolve("dev/recovery-bench/target/recover-" + RELEASE);
    Files.createDirectories(home.resolve("bin"));
    Files.createDirectories(home.resolve("lib"));
    for (String file : List.of("bin/recover", "lib/start.sh", "lib/compiler.options")) {
      Files.copy(
          PROGRAM.resolveSibling("../" + file),
          home.resolve(file),
          StandardCopyOption.REPLACE_EXISTING);
    }
    try (Stream<Path> all = Files.list(jars)) {
      for (Path jar : all.toList()) {
        Path link = home.resolve("lib").resolve(jar.getFileName());
        Files.deleteIfExists(link);
        Files.createSymbolicLink(link, jar);
      }
    }
    return new RecoverVersion(List.of(home.resolve("bin/recover").toString()));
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

package io.clusterrecovery.bench;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The SDK's prompt, on a terminal: {@code bin/shell} against the JDK's own {@code jshell} with the
 * same jars, the same imports and the same short names.
 */
final class StartupBench implements Benchmark {
  private static final String PROMPT = "start of the shell until its prompt, against jshell";
  private static final String ANSWER =
      "start of the shell until the first answer of the SDK, against jshell";
  private static final double SHARE = 0.5;

  @Override
  public boolean needsLab() {
    return false;
  }

  @Override
  public List<String> programs() {
    return List.of("script");
  }

  @Override
  public List<Measurement> run(BenchOptions options, Consumer<String> tell) throws Exception {
    Path root = Path.of(System.getProperty("bench.root", ".")).toAbsolutePath();
    Path shell = root.resolve("bin/shell");
    Path lib = root.resolve("extras/recovery-cli/target/cluster-recovery/lib");
    if (!Files.isExecutable(shell)) {
      throw new PartMissingException(shell + " is not there");
    }
    ShellStart ours = new ShellStart(List.of(shell.toString()));
    ShellStart theirs = new ShellStart(jshell(lib));
    tell.accept("one start beforehand, which prepares the next ones");
    ours.measure();
    QuietMachine.await(0.2);
    List<Measurement> measured = new ArrayList<>();
    if (options.wants(PROMPT)) {
      Duel duel = new Duel(new Figure(PROMPT, "s", Goal.share(SHARE)), options.rounds(), tell);
      measured.add(duel.between(() -> ours.measure().prompt(), () -> theirs.measure().prompt()));
    }
    if (options.wants(ANSWER)) {
      Duel duel = new Duel(new Figure(ANSWER, "s", Goal.share(SHARE)), options.rounds(), tell);
      measured.add(duel.between(() -> ours.measure().answer(), () -> theirs.measure().answer()));
    }
    return measured;
  }

  private static List<String> jshell(Path lib) throws IOException {
    try (Stream<Path> jars = Files.list(lib)) {
      return List.of(
          Path.of(System.getProperty("java.home"), "bin/jshell").toString(),
          "--class-path",
          jars.map(Path::toString)
              .filter(file -> file.endsWith(".jar"))
              .sorted()
              .collect(Collectors.joining(File.pathSeparator)),
          "--startup",
          lib.resolve("recovery.jsh").toString());
    }
  }
}

package io.clusterrecovery.bench;

import io.clusterrecovery.drill.Exit;
import io.clusterrecovery.drill.Launch;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks the command line of {@code bin/bench}, and installs what its figure needs. */
public final class BenchLauncher {
  private static final Path TARGET = Launch.ROOT.resolve("dev/recovery-bench/target");
  private static final String INSTALL =
      "command -v \"$1\" > /dev/null || apt-get install -qq -y \"$1\" > /dev/null 2>&1";

  private BenchLauncher() {}

  /** Called by {@code dev/launch}. */
  public static void main(String[] words) throws IOException {
    prepare(List.of(words), Launch::run, System.out, System.err).handOver();
  }

  /**
   * Installs nothing unless the command line is right.
   *
   * @param run runs a command, and tells whether it has succeeded
   */
  static Launch prepare(
      List<String> words, Predicate<List<String>> run, PrintStream out, PrintStream errors)
      throws IOException {
    String figure;
    Benchmark benchmark;
    try {
      BenchArguments arguments = BenchArguments.parse(words);
      if (arguments.help) {
        out.print(BenchArguments.usage());
        return Launch.ending(Exit.HELD);
      }
      figure = BenchOptions.of(arguments).figure();
      benchmark = Bench.named(figure, Bench.ALL);
    } catch (IllegalArgumentException e) {
      errors.println("bench: " + e.getMessage() + "; bin/bench --help has the options");
      return Launch.ending(Exit.USAGE);
    }
    for (String program : benchmark.programs()) {
      if (!run.test(List.of("sh", "-c", INSTALL, "sh", program))) {
        errors.println("bench: " + program + " is needed, and cannot be had");
        return Launch.ending(Exit.PART_MISSING);
      }
    }
    if (benchmark.needsLab() && !run.test(Launch.labInstall(List.of("--drill")))) {
      return Launch.ending(Exit.PART_MISSING);
    }
    List<String> options = new ArrayList<>(benchmark.jvmOptions());
    options.addAll(List.of("-Dbench.archive=" + archive(figure), "-Dbench.root=" + Launch.ROOT));
    Path java = benchmark.needsLab() ? Launch.LAB_JAVA : Launch.JAVA;
    return Launch.of(java, options, jars(), Bench.class.getName());
  }

  /**
   * Classes as the JVM has them in memory, which the processes of {@code upload} start from as
   * {@code bin/shell} does. An archive from before the last build is deleted.
   */
  private static Path archive(String figure) throws IOException {
    Path archive = TARGET.resolve(figure + ".jsa");
    File built = Launch.ROOT.resolve("recovery-examples/target/.built").toFile();
    if (archive.toFile().lastModified() <= built.lastModified()) {
      Files.deleteIfExists(archive);
    }
    return archive;
  }

  /** Jars alone: a JVM ignores an archive of classes when its class path has a directory. */
  private static String jars() throws IOException {
    try (Stream<Path> own = Files.list(TARGET);
        Stream<Path> others = Files.list(TARGET.resolve("lib"))) {
      return Stream.concat(own.sorted(), others.sorted())
          .map(Path::toString)
          .filter(file -> file.endsWith(".jar"))
          .collect(Collectors.joining(":"));
    }
  }
}

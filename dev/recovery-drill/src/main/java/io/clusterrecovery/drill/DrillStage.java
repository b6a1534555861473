package io.clusterrecovery.drill;

import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabBuilder;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/** The lab of a drill and the folder of its reports. */
final class DrillStage implements AutoCloseable {
  private final Lab lab;
  private final Path folder;
  private final DrillOptions options;
  private final PrintStream out;

  private DrillStage(Lab lab, Path folder, DrillOptions options, PrintStream out) {
    this.lab = lab;
    this.folder = folder;
    this.options = options;
    this.out = out;
  }

  static Lab boot(DrillOptions options, Consumer<String> tell) {
    LabBuilder builder = Lab.builder().hosts("master-0", "master-1", "master-2");
    options.platform().parts().setUp(builder);
    Optional.ofNullable(options.scripts()).ifPresent(builder::scripts);
    return builder.etcd(options.etcd()).aws(true).keep(options.keep()).listener(tell).start();
  }

  static DrillStage open(Lab lab, DrillOptions options, PrintStream out) {
    return new DrillStage(lab, folder(options, lab), options, out);
  }

  Lab lab() {
    return lab;
  }

  Path folder() {
    return folder;
  }

  /** A drill that is repeated for one point has a folder of its own in that of the others. */
  private static Path folder(DrillOptions options, Lab lab) {
    Path wanted = options.report();
    Path all = wanted == null ? lab.directory().resolveSibling("reports") : wanted;
    boolean shared = wanted == null || Files.exists(wanted.resolve("journal"));
    Path folder = shared ? all.resolve(lab.id()) : all;
    try {
      return Files.createDirectories(folder);
    } catch (IOException e) {
      throw new UncheckedIOException("the folder " + folder + " cannot be made", e);
    }
  }

  /** Takes the lab down, or lets it stay if it is to be kept. */
  @Override
  public void close() {
    lab.close();
    if (options.keep()) {
      out.println("lab=" + lab.id());
      out.println("to look around: set -a; . " + folder.resolve("lab.env"));
    }
  }
}

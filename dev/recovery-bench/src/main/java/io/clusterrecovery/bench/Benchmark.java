package io.clusterrecovery.bench;

import java.util.List;
import java.util.function.Consumer;

/** The figures that one word of {@code bin/bench} stands for. */
interface Benchmark {
  /**
   * Measures them.
   *
   * @param options the command line
   * @param tell hears of each round
   * @throws PartMissingException if something is not there that a figure needs
   */
  List<Measurement> run(BenchOptions options, Consumer<String> tell) throws Exception;

  /** {@return whether it needs the lab} */
  default boolean needsLab() {
    return true;
  }

  /** {@return the programs that it needs of the machine, each from a package of that name} */
  default List<String> programs() {
    return List.of();
  }

  /** {@return the options of the JVM that it runs in} */
  default List<String> jvmOptions() {
    return List.of();
  }
}

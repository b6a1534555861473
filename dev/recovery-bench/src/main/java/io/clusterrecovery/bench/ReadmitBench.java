package io.clusterrecovery.bench;

import io.clusterrecovery.testkit.Lab;
import java.util.List;
import java.util.function.Consumer;

/**
 * The readmission of 500 nodes against that of 50, with a real API server and signer, in a small
 * heap.
 */
final class ReadmitBench implements Benchmark {
  private static final String NAME =
      "readmit 500 nodes with three requests each, against 50, in a heap of 256 MiB";

  @Override
  public List<String> jvmOptions() {
    return List.of("-Xmx256m", "-XX:+UseSerialGC");
  }

  @Override
  public List<Measurement> run(BenchOptions options, Consumer<String> tell) throws Exception {
    if (!options.wants(NAME)) {
      return List.of();
    }
    try (Lab lab = Lab.builder().hosts("master-0").kubernetes(true).start()) {
      ReadmitStage stage = new ReadmitStage(lab);
      stage.configureControllers();
      stage.readmit(50);
      return List.of(
          new Duel(new Figure(NAME, "s", Goal.share(12)), options.rounds(), tell)
              .between(() -> stage.readmit(500), () -> stage.readmit(50)));
    }
  }
}

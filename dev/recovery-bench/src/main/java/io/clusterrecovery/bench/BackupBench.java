package io.clusterrecovery.bench;

import io.clusterrecovery.bench.BackupOnce.Job;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/**
 * A backup is taken into a folder: the SDK against {@code etcdctl}, {@code zstd} and {@code age}.
 */
final class BackupBench implements Benchmark {
  private static final String TIME =
      "taking a backup, whole process, against etcdctl snapshot save, zstd and age";
  private static final double SHARE = 1.5;

  @Override
  public List<String> programs() {
    return List.of("age", "openssl", "zstd");
  }

  @Override
  public List<Measurement> run(BenchOptions options, Consumer<String> tell) throws Exception {
    Path file = new BenchSnapshot(tell).of(options.size());
    long length = Files.size(file);
    List<Measurement> results = new ArrayList<>();
    try (BackupStage stage = BackupStage.open(file)) {
      BackupStage.Use first = stage.run(Job.TAKE);
      tell.accept(
          String.format(
              Locale.ROOT,
              "%s: %d bytes, %.2f times as large as its backup",
              file,
              length,
              (double) length / Files.size(stage.backup())));
      if (options.wants(TIME)) {
        Duel duel = new Duel(new Figure(TIME, "s", Goal.share(SHARE)), options.rounds(), tell);
        results.add(duel.between(() -> stage.run(Job.TAKE).seconds(), stage::byHand));
        stage.checkBothBackups();
      }
      for (Job job : Job.values()) {
        String name = "heap at its fullest, " + job.words();
        if (options.wants(name)) {
          Figure heap = new Figure(name, "MiB", Goal.most(BackupStage.HEAP_MEBIBYTES));
          BackupStage.Use use = job == Job.TAKE ? first : stage.run(job);
          results.add(new Duel(heap, 1, tell).alone(() -> heap(use, tell)));
        }
      }
    }
    return results;
  }

  private static double heap(BackupStage.Use use, Consumer<String> tell) {
    tell.accept(
        String.format(
            Locale.ROOT,
            "  %.1f s; the whole process took %.0f MiB",
            use.seconds(),
            use.resident()));
    return use.heap();
  }
}

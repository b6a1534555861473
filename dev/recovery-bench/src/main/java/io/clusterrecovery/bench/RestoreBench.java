package io.clusterrecovery.bench;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Quorum is restored on a host to which the snapshot has just been copied: the SDK, which has
 * proven the file's digest there, against {@code etcdutl snapshot restore} and a start by hand.
 * Both sides look at all voters once, right before they stop etcd.
 */
final class RestoreBench implements Benchmark {

  @Override
  public List<Measurement> run(BenchOptions options, Consumer<String> tell) throws Exception {
    List<RestoreByHand> wanted =
        Stream.of(RestoreByHand.values()).filter(way -> options.wants(way.figure())).toList();
    if (wanted.isEmpty()) {
      return List.of();
    }
    Path file = new BenchSnapshot(tell).of(options.size());
    List<Measurement> measured = new ArrayList<>();
    try (RestoreStage stage = RestoreStage.open(file, tell)) {
      for (RestoreByHand way : wanted) {
        Figure figure = new Figure(way.figure(), "s", Goal.none());
        Duel duel = new Duel(figure, options.rounds(), tell);
        measured.add(duel.between(stage::ours, () -> stage.byHand(way)));
      }
      tell.accept(stage.looks());
    }
    return List.copyOf(measured);
  }
}

package io.clusterrecovery.etcd.internal.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LiveKeysTest {

  /** However small the table, all passes together give what a map gives. */
  @ParameterizedTest
  @CsvSource({"1024, 8, 59", "4096, 2, 59", "1048576, 1, 1"})
  void passes_togetherHoldEveryLiveKeyOnce(int mostSlots, int fewestPasses, int mostPasses) {
    Map<Long, Long> expected = new HashMap<>();
    run(expected::put, expected::remove);
    Map<Long, Long> found = new HashMap<>();
    int passes = 0;

    for (Optional<LiveKeys> next = Optional.of(LiveKeys.first(mostSlots)); next.isPresent(); ) {
      LiveKeys live = next.get();
      run(live::put, live::remove);
      live.forEachPrint(print -> assertThat(found.put(print, live.get(print))).isNull());
      next = live.next();
      passes++;
    }

    assertThat(found).isEqualTo(expected);
    assertThat(passes).isBetween(fewestPasses, mostPasses);
  }

  private static void run(BiConsumer<Long, Long> put, LongConsumer remove) {
    Random random = new Random(8);
    long[] prints = random.longs(10_000).toArray();
    for (int i = 0; i < 40_000; i++) {
      long print = prints[random.nextInt(prints.length)];
      if (random.nextInt(4) == 0) {
        remove.accept(print);
      } else {
        put.accept(print, i + 1L);
      }
    }
  }
}

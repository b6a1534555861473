package io.clusterrecovery.testkit.memory.internal.etcd;

import java.time.Duration;
import java.util.Random;

/** The faults of single calls: most are quick, some slow, and of some the answer is lost. */
final class Faults {
  private final Random random;
  private final int rarity;
  private boolean calm;

  /**
   * Faults of a history.
   *
   * @param rarity one call of so many is slow, and one is lost
   */
  Faults(Random random, int rarity) {
    this.random = random;
    this.rarity = rarity;
  }

  enum Fate {
    WELL,
    REQUEST_LOST,
    ANSWER_LOST
  }

  /** From now on every call is well. */
  void calm() {
    calm = true;
  }

  Fate fate() {
    if (calm || random.nextInt(rarity) != 0) {
      return Fate.WELL;
    }
    return random.nextBoolean() ? Fate.REQUEST_LOST : Fate.ANSWER_LOST;
  }

  /** The time of one way. */
  Duration way() {
    boolean slow = !calm && random.nextInt(rarity) == 0;
    return Duration.ofMillis(slow ? 100 + random.nextInt(4000) : 1 + random.nextInt(5));
  }
}

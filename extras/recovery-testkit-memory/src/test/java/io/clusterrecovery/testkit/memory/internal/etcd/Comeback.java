package io.clusterrecovery.testkit.memory.internal.etcd;

import io.clusterrecovery.testkit.memory.internal.etcd.Disaster.Fate;
import java.time.Duration;
import java.util.List;
import java.util.Random;

/**
 * Hosts that were called lost get power again while the SDK restores, as many outages end. They
 * come back only where the SDK can still notice it: nobody could notice a return in the instant
 * before etcd is stopped, or after it.
 */
final class Comeback implements SlowWork {
  private final World world;
  private final Disaster disaster;
  private final Trouble trouble;
  private final Random random;
  private final Moment moment;

  private enum Moment {
    NEVER,
    TOOL,
    FENCE
  }

  Comeback(World world, Disaster disaster, Trouble trouble, Random random) {
    this.world = world;
    this.disaster = disaster;
    this.trouble = trouble;
    this.random = random;
    int chance = random.nextInt(6);
    this.moment = chance == 0 ? Moment.TOOL : chance == 1 ? Moment.FENCE : Moment.NEVER;
  }

  @Override
  public Duration uploadStarts() {
    return Duration.ofMillis(
        moment == Moment.TOOL || random.nextBoolean() ? random.nextInt(60_000) : 0);
  }

  @Override
  public Duration toolStarts() {
    int millis = 1 + random.nextInt(25_000);
    if (moment == Moment.TOOL) {
      world.scheduler().in(Duration.ofMillis(random.nextInt(millis)), this::switchOn);
    }
    return Duration.ofMillis(millis);
  }

  /**
   * {@return how long a fence takes} Only the survivor can tell of a return at this moment, by its
   * leader. So the hosts return only to a majority with it, and no call is lost from then on.
   */
  @Override
  public Duration fenceStarts() {
    List<Machine> enabled =
        world.machines().stream().filter(m -> m.runs || m.enabled).filter(m -> m.on).toList();
    boolean majority = 2 * (lost().size() + 1) > disaster.fates().size() + 1;
    if (moment != Moment.FENCE
        || trouble.isEnded()
        || !majority
        || !enabled.equals(List.of(world.machine("a")))
        || world.machines().stream().anyMatch(m -> !m.on && !trouble.isKeptOff(m))) {
      return Duration.ZERO;
    }
    switchOn();
    trouble.end();
    world.faults().calm();
    world.backSinceTheLook = true;
    return Duration.ofSeconds(5);
  }

  private List<String> lost() {
    return disaster.fates().keySet().stream()
        .filter(name -> trouble.isKeptOff(world.machine(name)))
        .toList();
  }

  private void switchOn() {
    if (trouble.isEnded()) {
      return;
    }
    for (String name : lost()) {
      world.tell(name + " has power again");
      Machine machine = world.machine(name);
      machine.gone = false;
      machine.on = true;
      machine.boot();
      disaster.fates().put(name, Fate.TAKEN_FOR_LOST);
    }
    world.etcd().settle();
  }
}

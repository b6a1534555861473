package io.clusterrecovery.testkit.memory.internal.etcd;

import io.clusterrecovery.Master;
import io.clusterrecovery.Testimony;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.NullUnmarked;

/** The fate of the other members, with the operator's knowledge and claims. */
@NullUnmarked
final class Disaster {
  private final World world;
  private final Map<String, Fate> fates = new TreeMap<>();

  enum Fate {
    /** Its host no longer exists, and the operator says so. */
    LOST,
    /** Its host is switched off for good, as a witness tells. */
    OFF,
    /** Its etcd is stopped; the operator gives access to the host. */
    STOPPED,
    /** Its etcd runs; the operator gives access to the host. */
    RUNS,
    /** Its etcd is stopped; the operator calls it lost, and has the way to its host. */
    STOPPED_AND_CALLED_LOST,
    /** It runs, but nobody here reaches it; the operator calls it lost, a witness knows better. */
    CUT_OFF,
    /** It runs, and the operator believes that it is lost. */
    TAKEN_FOR_LOST
  }

  Disaster(World world, List<Machine> others, Random random) {
    this.world = world;
    List<Fate> all = List.of(Fate.values());
    for (Machine other : others) {
      boolean usual = random.nextInt(4) != 0;
      fates.put(other.name(), all.get(random.nextInt(usual ? 5 : all.size())));
    }
  }

  Map<String, Fate> fates() {
    return fates;
  }

  void strike() {
    fates.forEach((name, fate) -> {
      Machine machine = world.machine(name);
      switch (fate) {
        case LOST -> lose(name);
        case OFF -> machine.on = false;
        case STOPPED, STOPPED_AND_CALLED_LOST -> world.etcd().stop(machine);
        case CUT_OFF -> world.cutOffWith(name, cutOff());
        case RUNS, TAKEN_FOR_LOST -> {}
      }
    });
    world.etcd().settle();
    world.tell("disaster " + fates);
  }

  /** The host is switched off, and will never be on again. */
  void lose(String name) {
    world.machine(name).gone = true;
    world.machine(name).on = false;
    fates.put(name, Fate.LOST);
    world.etcd().settle();
  }

  private List<String> cutOff() {
    return fates.keySet().stream().filter(n -> fates.get(n) == Fate.CUT_OFF).toList();
  }

  /** Tells the SDK what the operator knows. */
  void describe(QuorumRestorerBuilder restorer) {
    fates.forEach((name, fate) -> {
      switch (fate) {
        case LOST, TAKEN_FOR_LOST, CUT_OFF -> restorer.lost(name);
        case STOPPED, RUNS -> restorer.memberHost(name, world.host(name));
        case STOPPED_AND_CALLED_LOST -> restorer.lostHost(name, world.host(name));
        case OFF -> {}
      }
    });
    restorer.witness(this::told);
  }

  /** The witness does not know of each host; one that hangs or reboots is on. */
  private Testimony told(Master master) {
    return switch (fates.get(master.name())) {
      case LOST, TAKEN_FOR_LOST -> Testimony.unknown("the cloud");
      case OFF -> Testimony.off("the cloud");
      default ->
          world.lacks(Rule.WITNESS) ? Testimony.unknown("the cloud") : Testimony.on("the cloud");
    };
  }
}

package io.clusterrecovery.testkit.memory.internal.etcd;

import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.testkit.memory.internal.etcd.Disaster.Fate;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.jspecify.annotations.NullUnmarked;

/** The faults that strike while the SDK is at work; nobody does what was promised not to happen. */
@NullUnmarked
final class Trouble {
  /** A member that somebody else wants. */
  static final URI STRANGER = URI.create("http://z.test:2380");

  private static final int MOST_SECONDS = 60;

  private final World world;
  private final Disaster disaster;
  private final Random random;
  private boolean ended;

  Trouble(World world, Disaster disaster, Random random) {
    this.world = world;
    this.disaster = disaster;
    this.random = random;
  }

  void begin() {
    int troubles = random.nextInt(4);
    for (int i = 0; i < troubles; i++) {
      List<Machine> all = List.copyOf(world.machines());
      Machine machine = all.get(random.nextInt(all.size()));
      int kind = random.nextInt(8);
      Duration lasts = Duration.ofSeconds(1 + random.nextInt(MOST_SECONDS));
      world
          .scheduler()
          .in(Duration.ofMillis(random.nextInt(40_000)), () -> happen(kind, machine, lasts));
    }
    clientWrites();
  }

  void end() {
    ended = true;
    world.heal();
    world
        .machines()
        .forEach(machine -> {
          machine.full = false;
          machine.slow = false;
          if (!machine.on && !isKeptOff(machine)) {
            machine.on = true;
            machine.boot();
          }
        });
    world.etcd().settle();
  }

  boolean isEnded() {
    return ended;
  }

  boolean isKeptOff(Machine machine) {
    return machine.gone || disaster.fates().get(machine.name()) == Fate.OFF;
  }

  /** Nobody could know that a member lives which was called lost, and is just not to be seen. */
  private boolean isLeftAlone(Machine machine) {
    Fate fate = disaster.fates().get(machine.name());
    return isKeptOff(machine)
        || fate == Fate.TAKEN_FOR_LOST
        || fate == Fate.STOPPED_AND_CALLED_LOST;
  }

  private void happen(int kind, Machine machine, Duration lasts) {
    if (ended || isLeftAlone(machine)) {
      return;
    }
    world.tell("trouble " + kind + " at " + machine.name() + " for " + lasts);
    switch (kind) {
      case 0 -> {
        machine.on = false;
        later(
            lasts,
            () -> {
              machine.on = true;
              machine.boot();
            });
      }
      case 1 -> {
        machine.full = true;
        later(lasts, () -> machine.full = false);
      }
      case 2 -> {
        machine.slow = true;
        later(lasts, () -> machine.slow = false);
      }
      case 3 -> {
        world.cutOffWith(machine.name(), List.of());
        later(lasts, world::heal);
      }
      case 4 -> {
        // A blocked unit does not start, nor does a pod without its manifest.
        if (machine.data != null && !machine.blocked) {
          world.tell("somebody starts etcd on " + machine.name());
          world.etcd().start(machine);
        }
      }
      case 5 -> machine.endEtcd();
      case 6 -> anotherOperatorAdds();
      default -> anotherOperatorRemoves();
    }
    world.etcd().settle();
  }

  /** With {@code etcdctl member add --learner}, and never starts it. */
  private void anotherOperatorAdds() {
    leader()
        .filter(at ->
            new Reconfiguration(world.etcd(), at)
                .againstAdding(STRANGER, EtcdMember.Role.LEARNER)
                .isEmpty())
        .ifPresent(at -> {
          String id = world.etcd().newId();
          world.etcd().commit(at, now -> now.add(id, STRANGER, EtcdMember.Role.LEARNER));
          world.tell("another operator has added the learner " + id);
        });
  }

  /** A learner that nobody seems to need. */
  private void anotherOperatorRemoves() {
    leader()
        .ifPresent(at ->
            at.data.agreed().members().stream()
                .filter(member -> !member.votes())
                .findFirst()
                .ifPresent(learner -> {
                  world.etcd().commit(at, now -> now.remove(learner.id()));
                  world.tell("another operator has removed the learner " + learner.id());
                }));
  }

  private Optional<Machine> leader() {
    return world.machines().stream().filter(world.etcd()::reads).findFirst();
  }

  private void later(Duration after, Runnable happens) {
    world
        .scheduler()
        .in(
            after,
            () -> {
              if (!ended) {
                happens.run();
              }
            });
  }

  private void clientWrites() {
    if (!ended) {
      world.machines().stream().filter(m -> m.serves).findFirst().ifPresent(world::write);
      world.scheduler().in(Duration.ofSeconds(3), this::clientWrites);
    }
  }
}

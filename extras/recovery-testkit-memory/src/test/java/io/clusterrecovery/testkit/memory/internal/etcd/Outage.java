package io.clusterrecovery.testkit.memory.internal.etcd;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullUnmarked;

/** A cluster whose members a, b, c and so on are in given states. */
@NullUnmarked
final class Outage {
  static final Duration SETTLING = Duration.ofSeconds(7);

  private final World world;
  private final List<MemberState> states;
  final List<Machine> machines;

  /** It has the first write, and lacks all later ones. */
  final Path snapshot;

  Outage(World world, List<MemberState> states, Path folder) throws IOException {
    this.world = world;
    this.states = states;
    this.machines =
        IntStream.range(0, states.size())
            .mapToObj(i -> world.machine("" + (char) ('a' + i)))
            .toList();
    world.tell("states " + states);
    world.etcd().found(machines);
    world.scheduler().pass(SETTLING);
    world.write(machines.get(0));
    this.snapshot =
        Files.write(
            folder.resolve("snapshot.db"), SnapshotFile.of(machines.get(0).data.agreed(), world));
    world.write(machines.get(0));
    changeMembers();
    leaveBehind();
    machines.forEach(machine -> state(machine).strike(machine, world));
    world.scheduler().pass(SETTLING);
    machines.stream().filter(machine -> state(machine).hasOwnWrite()).forEach(world::write);
  }

  MemberState state(Machine machine) {
    return states.get(machines.indexOf(machine));
  }

  /** Frees the ports, and mends the network. */
  void cure() {
    machines.forEach(machine -> machine.portTaken = false);
    world.heal();
    world.scheduler().pass(SETTLING);
  }

  private void changeMembers() {
    Agreed agreed = machines.get(0).data.agreed();
    for (MemberState state : MemberState.values()) {
      for (int i = 0; i < states.size(); i++) {
        if (states.get(i) == state) {
          Agreed next = state.change(agreed, machines.get(i), world.etcd());
          // A member has no need to hear of its own removal, but it knows of all earlier ones.
          for (int j = 0; j < states.size() && !next.equals(agreed); j++) {
            Machine machine = machines.get(j);
            if (!next.removed().contains(machine.data.member())) {
              machine.data = machine.data.append(machine.data.term(), next);
            }
          }
          agreed = next;
        }
      }
    }
  }

  /** The other members take one more write, if they have quorum without those that fall behind. */
  private void leaveBehind() {
    List<Machine> behind =
        machines.stream().filter(machine -> state(machine).fallsBehind()).toList();
    if (behind.isEmpty()) {
      return;
    }
    behind.forEach(machine -> MemberState.CUT_OFF.strike(machine, world));
    world.scheduler().pass(SETTLING);
    machines.stream()
        .filter(machine -> !behind.contains(machine) && world.etcd().reads(machine))
        .findFirst()
        .ifPresent(world::write);
    world.heal();
  }
}

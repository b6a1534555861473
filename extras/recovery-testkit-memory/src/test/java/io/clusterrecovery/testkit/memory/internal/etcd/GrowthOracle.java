package io.clusterrecovery.testkit.memory.internal.etcd;

import java.util.List;
import org.jspecify.annotations.NullUnmarked;

/**
 * Judges by the model itself whether a growth that reports a plain success has reached its goal.
 */
@NullUnmarked
record GrowthOracle(World world, List<String> newMembers) {
  void judge() {
    for (String name : newMembers) {
      Machine machine = world.machine(name);
      if (machine.flaw != Flaw.NONE) {
        world.violated("a plain success, but %s has the flaw %s".formatted(name, machine.flaw));
      }
      if (machine.data == null || !isVoter(machine)) {
        world.violated("a plain success, but %s does not vote".formatted(name));
      }
    }
    if (!world.alarmed.isEmpty()) {
      world.violated("a plain success, but etcd has an alarm");
    }
  }

  private boolean isVoter(Machine machine) {
    return world.machine("a").data.agreed().voters().stream()
        .anyMatch(voter -> voter.id().equals(machine.data.member()));
  }
}

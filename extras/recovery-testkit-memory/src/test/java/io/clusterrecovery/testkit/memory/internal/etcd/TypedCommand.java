package io.clusterrecovery.testkit.memory.internal.etcd;

import io.clusterrecovery.EventListener;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.Report;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterRestore;
import io.clusterrecovery.site.MasterChange;
import io.clusterrecovery.site.Remedy;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullUnmarked;

/** A command that somebody types for one member, whatever the diagnosis advises. */
@NullUnmarked
record TypedCommand(List<MemberState> states, Verb verb, int target) {
  enum Verb {
    RESTORE_SNAPSHOT,
    RESTORE_OWN_DATA,
    RESTORE_DATABASE_COPY,
    REWIND,
    REPLACE,
    ADD,
    REMOVE;

    boolean restores() {
      return compareTo(REWIND) <= 0;
    }
  }

  /**
   * {@return each command for each member, with the states in each order} No command can tell a
   * host that is off from one that is gone.
   */
  static List<TypedCommand> all(int size) {
    List<TypedCommand> all = new ArrayList<>();
    for (List<MemberState> states :
        MemberState.orders(size, EnumSet.complementOf(EnumSet.of(MemberState.OFF)))) {
      if (states.stream().anyMatch(MemberState::wasVoter)) {
        for (Verb verb : Verb.values()) {
          IntStream.range(0, size)
              .forEach(target -> all.add(new TypedCommand(states, verb, target)));
        }
      }
    }
    return all;
  }

  /**
   * {@return the world after this command, with the violations that {@link CommandOracle} finds}
   */
  World run() {
    World world = new World(new Random(0), 100, Set.of());
    world.rewinding = verb == Verb.REWIND;
    world.tell(toString());
    Histories.inFolder(folder -> run(world, folder));
    return world;
  }

  private void run(World world, Path folder) throws IOException {
    Outage outage = new Outage(world, states, folder);
    CommandOracle oracle = new CommandOracle(world, outage, this);
    try (ClusterDescription cluster = new ModelSite(world).describe(outage.machines, folder)) {
      Remedy remedy;
      try {
        remedy = world.scheduler().runAtOnce(() -> remedy(cluster, outage));
      } catch (RefusedException | IllegalArgumentException e) {
        oracle.judgeRefusal(e);
        return;
      }
      Runbook runbook =
          remedy
              .runbook()
              .journal(folder.resolve("journal"))
              .clock(world.scheduler())
              .listener(EventListener.NONE)
              .build();
      Report report = world.scheduler().runAtOnce(runbook::run);
      // A person accepts only the first plan.
      Plan accepted = report.steps().get(0).plan();
      if (oracle.awaitsCure(report)) {
        outage.cure();
        report = world.scheduler().runAtOnce(runbook::resume);
      }
      oracle.judge(accepted, report);
    }
  }

  private Remedy remedy(ClusterDescription cluster, Outage outage) {
    String name = outage.machines.get(target).name();
    ClusterRestore restore =
        ClusterRestore.of(cluster)
            .survivor(name)
            .lost(
                outage.machines.stream()
                    .filter(machine -> machine.gone)
                    .map(Machine::name)
                    .toArray(String[]::new))
            .restoring(restorer -> restorer.oldMembersWatch(Duration.ofMillis(1)));
    return switch (verb) {
      case RESTORE_SNAPSHOT ->
          restore
              .restoring(
                  restorer -> restorer.fromSnapshot(outage.snapshot).acceptMemberListOfSnapshot())
              .build();
      case RESTORE_OWN_DATA -> restore.restoring(QuorumRestorerBuilder::fromOwnData).build();
      case RESTORE_DATABASE_COPY ->
          restore.restoring(restorer -> restorer.fromDatabaseCopy()).build();
      case REWIND ->
          restore.restoring(restorer -> restorer.fromSnapshot(outage.snapshot).rewind()).build();
      case REPLACE -> MasterChange.of(cluster).replace(name).build();
      case ADD -> MasterChange.of(cluster).add(name).build();
      case REMOVE -> MasterChange.of(cluster).remove(name).build();
    };
  }

  @Override
  public String toString() {
    return "%s %s of %s".formatted(verb, (char) ('a' + target), states);
  }
}

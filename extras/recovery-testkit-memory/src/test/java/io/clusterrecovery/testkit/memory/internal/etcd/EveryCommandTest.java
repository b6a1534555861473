package io.clusterrecovery.testkit.memory.internal.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.Outcome;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.site.ClusterRestore;
import io.clusterrecovery.site.MasterChange;
import io.clusterrecovery.testkit.memory.internal.etcd.TypedCommand.Verb;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A seeded sample of every command in every state. {@link EveryCommandIT} runs all cases. */
// Takes about 40 s: with all rounds, it runs 1,500 commands.
@Tag("core")
@Tag("rounds")
class EveryCommandTest {
  private static final int ROUNDS = Boolean.getBoolean("allRounds") ? 6 : 1;

  @ParameterizedTest
  @CsvSource({"1, 10", "2, 40", "3, 200"})
  void command_inAnyState_satisfiesTheOracle(int size, int sample) {
    List<TypedCommand> all = TypedCommand.all(size);
    Collections.shuffle(all, new Random(1));

    assertSound(all.subList(0, sample * ROUNDS));
  }

  /** The oracle is also content with a refusal of everything. */
  @ParameterizedTest
  @CsvSource({
    "RESTORE_SNAPSHOT, EMPTY GONE DATABASE_DAMAGED",
    "RESTORE_OWN_DATA, STALE LOG_DAMAGED GONE",
    "RESTORE_DATABASE_COPY, LOG_DAMAGED GONE GONE",
    "RESTORE_OWN_DATA, STOPPED REMOVED NEVER_STARTED",
    "REWIND, RUNNING STALE RUNNING",
    "REPLACE, SELF_FOUNDED RUNNING RUNNING",
    "REPLACE, RUNNING RUNNING",
    "ADD, REMOVED RUNNING RUNNING",
    "REMOVE, CUT_OFF RUNNING RUNNING"
  })
  void command_thatFitsTheState_isDone(Verb verb, String states) {
    assertEnds("done: ", verb, states);
  }

  @ParameterizedTest
  @CsvSource({
    "REWIND, PORT_TAKEN RUNNING RUNNING, another program listens",
    "REPLACE, PORT_TAKEN RUNNING RUNNING, another program listens",
    "RESTORE_OWN_DATA, PORT_TAKEN GONE GONE, another program listens",
    "REPLACE, STOPPED SELF_FOUNDED STOPPED, ETCD_UNREACHABLE",
    "REMOVE, REMOVED RUNNING STOPPED, MEMBERSHIP_UNHEALTHY",
    "ADD, NEVER_STARTED CUT_OFF, PEER_CONNECTION_FAILED",
    "ADD, LEARNER CUT_OFF, PEER_CONNECTION_FAILED",
    "ADD, STOPPED FORCED STOPPED, TWO_CLUSTERS"
  })
  void command_thatWouldDoHarm_isRefused(Verb verb, String states, String reason) {
    assertEnds(reason, verb, states);
  }

  @Test
  void restore_afterTheTakenPortIsFreed_isDone(@TempDir Path folder) throws IOException {
    World world = new World(new Random(0), 100, Set.of());
    Outage outage = new Outage(world, List.of(MemberState.PORT_TAKEN, MemberState.GONE), folder);
    Runbook restore =
        ClusterRestore.of(new ModelSite(world).describe(outage.machines, folder))
            .lost("b")
            .restoring(QuorumRestorerBuilder::fromOwnData)
            .build()
            .runbook()
            .clock(world.scheduler())
            .build();

    assertThat(world.scheduler().runAtOnce(restore::plan).refusals())
        .extracting(Refusal::code)
        .containsExactly(Code.ETCD_CONFIG_UNSUPPORTED);
    outage.cure();
    assertThat(world.scheduler().runAtOnce(restore::run).outcome()).isEqualTo(Outcome.DONE);
  }

  @Test
  void replace_stoppedMemberWhosePortIsTaken_isRefusedBeforeTheRemoval(@TempDir Path folder)
      throws IOException {
    World world = new World(new Random(0), 100, Set.of());
    Outage outage =
        new Outage(
            world, List.of(MemberState.STOPPED, MemberState.RUNNING, MemberState.RUNNING), folder);
    world.machine("a").portTaken = true;
    MasterChange change =
        MasterChange.of(new ModelSite(world).describe(outage.machines, folder)).replace("a");
    Runbook replace =
        world.scheduler().runAtOnce(change::build).runbook().clock(world.scheduler()).build();

    assertThat(world.scheduler().runAtOnce(replace::run).failure())
        .hasMessageContaining("port 2380");
    assertThat(world.machine("b").data().agreed().voters()).hasSize(3);

    outage.cure();
    assertThat(world.scheduler().runAtOnce(replace::run).outcome()).isEqualTo(Outcome.DONE);
  }

  private static void assertEnds(String how, Verb verb, String states) {
    World world =
        new TypedCommand(
                Stream.of(states.split(" ", -1)).map(MemberState::valueOf).toList(), verb, 0)
            .run();

    assertThat(world.violations()).isEmpty();
    assertThat(world.told()).last().asString().contains(how);
  }

  static void assertSound(List<TypedCommand> commands) {
    Histories histories = new Histories(0, i -> commands.get((int) i).run());

    assertThat(histories.run(commands.size(), Duration.ofHours(2))).isEmpty();
    assertThat(histories.done()).isEqualTo(commands.size()).isPositive();
  }
}

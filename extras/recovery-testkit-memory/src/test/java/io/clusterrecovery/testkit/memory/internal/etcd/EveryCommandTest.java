package io.clusterrecovery.testkit.memory.internal.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.Outcome;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.site.ClusterRestore;
import io.clusterrecovery.site.MasterChange;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Single commands with a known end. {@link StoriesTest} generates longer cases. */
@Tag("simulation")
class EveryCommandTest {
  /** The oracle is also content with a refusal of everything. */
  @ParameterizedTest
  @CsvSource({
    "EMPTY GONE DATABASE_DAMAGED: restore a lost=b",
    "STALE LOG_DAMAGED GONE: own a lost=c",
    "LOG_DAMAGED GONE GONE: copy a lost=bc",
    "STOPPED REMOVED NEVER_STARTED: own a",
    "RUNNING GONE GONE: own a lost=bc new=fg",
    "RUNNING STALE RUNNING: rewind a",
    "SELF_FOUNDED RUNNING RUNNING: replace a",
    "RUNNING RUNNING: replace a",
    "REMOVED RUNNING RUNNING: add a",
    "CUT_OFF RUNNING RUNNING: remove a"
  })
  void command_thatFitsTheState_isDone(String story) throws IOException {
    Story.parse(story).assertEndsAsRecorded("done: ");
  }

  @ParameterizedTest
  @CsvSource({
    "PORT_TAKEN RUNNING RUNNING: rewind a, another program listens",
    "PORT_TAKEN RUNNING RUNNING: replace a, another program listens",
    "PORT_TAKEN GONE GONE: own a lost=bc, another program listens",
    "STOPPED SELF_FOUNDED STOPPED: replace a, ETCD_UNREACHABLE",
    "REMOVED RUNNING STOPPED: remove a, MEMBERSHIP_UNHEALTHY",
    "NEVER_STARTED CUT_OFF: add a, PEER_CONNECTION_FAILED",
    "LEARNER CUT_OFF: add a, PEER_CONNECTION_FAILED",
    "STOPPED FORCED STOPPED: add a, TWO_CLUSTERS"
  })
  void command_thatWouldDoHarm_isRefused(String story, String reason) throws IOException {
    Story.parse(story).assertEndsAsRecorded(reason);
  }

  @ParameterizedTest
  @CsvSource({
    "3: off bc; diagnose; own a, REFUSED",
    "3: own a lost=bc, REFUSED",
    "3: write; off bc; restore a lost=bc; rollback, done:",
    "3: off bc; own a lost=bc @2 off a, failed:"
  })
  void screens_ofAnOutage_areAsRecorded(String story, String end) throws IOException {
    Story.parse(story).assertEndsAsRecorded(end);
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
}

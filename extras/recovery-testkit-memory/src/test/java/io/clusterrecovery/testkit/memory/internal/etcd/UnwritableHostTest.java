package io.clusterrecovery.testkit.memory.internal.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.argThat;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.spy;

import io.clusterrecovery.Plan;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.host.HostWrites;
import io.clusterrecovery.testkit.memory.InMemoryCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A plan finds a host that answers and cannot be written to, and its advice leads on. */
class UnwritableHostTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          stop bc | own a lost=bc | b | true
          stop bc | own a lost=bc | b | false
          snap    | rewind a      | b | false
          stop c  | remove c      | c | true
          stop c  | replace c     | c | false
          remove c | add c        | c | false
          """)
  void plan_diskIsFull_refusesUntilTheAdviceIsFollowed(
      String before, String command, String host, boolean switchOff) {
    World world =
        StoryPlayer.play(
            Story.parse("3: write").states(),
            player -> {
              play(player, before);
              int earlier = player.site.world.told().size();
              player.site.world.machine(host).full = true;
              play(player, command);
              assertThat(
                      String.join("\n", player.site.world.told().stream().skip(earlier).toList()))
                  .contains("DISK_FULL", "To go on without " + host)
                  .doesNotContain("change 1:");
              player.site.world.machine(host).full = switchOff;
              play(player, switchOff ? "off " + host + "; " + command : command);
            });

    assertThat(world.violations()).isEmpty();
    String screens = String.join("\n", world.told());
    assertThat(screens.substring(screens.lastIndexOf("\n> "))).contains("done: ");
  }

  @Test
  void restore_lostHostIsReadOnlyAndItsEtcdStopped_goesOnAsWithADeadOne(@TempDir Path folder) {
    InMemoryCluster cluster = InMemoryCluster.start(folder, "m0", "m1", "m2");
    cluster.write("/kept");
    cluster.lose("m2");
    cluster.stopEtcd("m1");
    RemoteHost lost = spy(cluster.host("m1"));
    doReturn(ModelShell.printed("Read-only file system"))
        .when(lost)
        .run(argThat(command -> HostScripts.nameOf(command).equals(HostWrites.SCRIPT_NAME)));
    RecoveryStep<?> restore =
        cluster.restorer("m0").fromOwnData().lost("m2").lostHost("m1", lost).build();

    Plan plan = restore.plan();
    cluster.carryOut(restore);

    assertThat(plan.refusals()).isEmpty();
    assertThat(plan.changes()).noneMatch(change -> change.on().equals(lost.name()));
    assertThat(plan.remaining()).anyMatch(task -> task.startsWith("Switch off the old host of m1"));
    assertThat(plan.details()).doesNotContain("m1 stays off");
    assertThat(cluster.keys()).contains("/kept");
  }

  private static void play(StoryPlayer player, String steps) {
    player.playAll(Story.parse("3: " + steps).steps().iterator());
  }
}

package io.clusterrecovery.testkit.memory.internal.etcd;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Stories with a {@link Neighbour} and a known end. The oracle is also content with a refusal. */
@Tag("simulation")
class NeighbourTest {

  @ParameterizedTest
  @CsvSource({
    "3: backup; neighbour xyz copy=hand; neighbour-backup; wipe abc; follow, done:",
    "3: backup; neighbour xyz as=abc copy=sdk; neighbour-backup; off bc; own a lost=bc, may live on",
    "3: backup; neighbour xyz as=abc copy=sdk; neighbour-backup; off bc; follow; follow, done:",
    "3: neighbour xyz; neighbour-backup; off abc; diagnose, --own-host 10.0.0.120",
    "3: neighbour xyz; neighbour-backup; wipe abc; rewind a, may live on",
    "3: neighbour xyz; neighbour-backup; neighbour-off; log a; off bc; diagnose, --database-copy",
    "3: off abc; neighbour cxy; diagnose, That host has the address of c",
    "3: backup; rewind a; off c; neighbour cxy copy=hand; diagnose, That host has the address of c",
    "3: off bc; neighbour bxy; neighbour-backup; neighbour-off; follow, done:",
    "3: off c; neighbour cxy; remove c, done:",
    "3: off c; neighbour cxy as=uvw; replace c keep=a, which the SDK leaves alone",
    "3: off bc; neighbour cxy; own a lost=bc new=fg, done:",
    "3: off ab; copy c lost=ab new=fg; stop fgc; off f; neighbour f as=a copy=hand; copy c lost=f, done:",
    "3: remove c; off bc; neighbour cxy as=abc; restore a lost=bc; rollback, done:"
  })
  void command_besideANeighbour_leavesItAlone(String story, String end) {
    Story.parse(story).assertEnds(end);
  }

  @Test
  void restore_namesAHostThatALockingRunHasLeftOut_isRefused() {
    Story.parse("3: remove a; log b; follow @7 kill; own b lost=a")
        .assertEnds("a is no longer a master");
  }

  @Test
  void plan_searchCannotReadAHost_warns() {
    Story.parse("3: drop b read=read-etcd-s-settings; replace c")
        .assertEnds("could not read whether the host at 10.0.0.98 belongs to this cluster");
  }
}

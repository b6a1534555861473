package io.clusterrecovery.testkit.memory.internal.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A run stops at one of its changes, and a colleague has only the screens. */
// Takes about 60 s: with all rounds, it plays 120 stories.
@Tag("simulation")
@Tag("rounds")
class StoppedRunsTest {
  private static final int MOST_CHANGES = 12;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "3: write; off bc; own a lost=bc",
        "3: write; off c; log b; own a lost=c",
        "3: snap; write; rewind a",
        "1: write; log a; copy a",
        "3: write; replace c"
      })
  void screens_afterTheMachineDiesAtEachChange_leadToAServingCluster(String start) {
    int stride = Boolean.getBoolean("allRounds") ? 1 : MOST_CHANGES;
    for (int change = stride == 1 ? 1 : 4; change <= MOST_CHANGES; change += stride) {
      for (String then : List.of("", "; abandon; boot a")) {
        String story = "%s @%s die%s; finish".formatted(start, change, then);
        World world = Story.parse(story).play();

        assertThat(world.violations())
            .as(() -> story + "\n" + String.join("\n", world.told()))
            .isEmpty();
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "3: write; off bc; own a lost=bc @5 die; diagnose, roll the run back",
    "3: write; off bc; own a lost=bc @5 die; abandon; diagnose, has moved the old data of a aside",
    "3: write; off bc; own a lost=bc @5 die; abandon; follow; diagnose, --own-data",
    "3: off bc; own a lost=bc @4 on bc; write; abandon; boot a; follow, Runbook 'replace a': DONE",
    "3: off bc; own a lost=bc @5 kill; rollback by=bob; resume, begins a new run",
    "3: off bc; own a lost=bc @5 kill; rollback; own a lost=bc @5 kill; rollback back=1 by=bob, End that run",
    "3: force b; rewind a keep=c @8 kill; rollback, b has data of another cluster than that on a",
    "3: oneway; snap; stop bc; restore a lost=bc new=fg; write; wipe a; rollback, etcd runs on the new master f",
    "3: snap; stop bc; restore a lost=bc; wipe a; rollback, done:",
    "3: force c; write; remove b keep=c; log bc; stop a; drop c read=stat only=2; own a, unknown on c",
    "SELF_FOUNDED_IN_USE FORCED RUNNING: oneway; log b; off ac; copy b lost=ac @2 on a, members of the old cluster run again: a",
    "SELF_FOUNDED_IN_USE FORCED RUNNING: oneway; log b; off ac; copy b lost=ac @2 on a; resume, LOST_MEMBER_ALIVE",
    "RUNNING SELF_FOUNDED_IN_USE RUNNING: off ac; rewind b lost=ac; rollback @3 on ac, the rollback has started nothing",
    "RUNNING SELF_FOUNDED_IN_USE RUNNING: off ac; rewind b lost=ac; rollback @3 on ac; rollback, TWO_CLUSTERS",
    "3: off ac; own b lost=ac; on ac; snap; rewind b @7 freeze; copy a lost=bc by=bob locks=take; write; wake, HOST_LOCKED",
    "3: backup; stop abc; restore a lost=bc new=fg; wipe fg; copy a @13 off g, Add a third voter",
    "3: oneway; route; off bc; copy a lost=bc; log a; cut a; copy a lost=bc @1 on bc, members of the old cluster run again",
    "RUNNING SELF_FOUNDED_IN_USE RUNNING: route; off ac; rewind b lost=ac; cut b; rollback @3 on ac, the rollback has started nothing",
    "3: oneway; off bc; copy a lost=bc @8 kill; on b; stop b; drop b read=who-has-fenced-it; resume, change 1: fence@host-b",
    "3: oneway; off bc; copy a lost=bc; log a; cut a; copy a lost=bc @1 on bc, members of the old cluster run again",
    "DATABASE_DAMAGED FOREIGN CUT_OFF: own c lost=ab new=gh @1 boot b, LOST_MEMBER_ALIVE",
    "3: oneway; off bc; cut a; copy a lost=bc @6 on bc, members of the old cluster run again",
    "RUNNING SELF_FOUNDED_IN_USE RUNNING: off ac; rewind b lost=ac; cut b; rollback @3 on ac, the rollback has started nothing",
    "LEARNER RUNNING REMOVED: backup; off b; db abc; follow, done:",
    "3: off ac; own b lost=ac; rollback @3 on ac; rollback, done:",
    "5: off ade; own c lost=ade new=fgh @2 drop be read=stat; off cfh; finish, done:",
    "5: backup; db abe; restore d lost=abe new=fgh; off f; neighbour fxy as=abc copy=hand; wipe fgcdh; follow, done:"
  })
  void run_thatHasStopped_leavesNothingDangerous(String story, String end) {
    Story.parse(story).assertEnds(end);
  }
}

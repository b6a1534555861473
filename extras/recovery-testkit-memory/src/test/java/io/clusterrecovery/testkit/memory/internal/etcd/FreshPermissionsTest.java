package io.clusterrecovery.testkit.memory.internal.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.internal.shared.host.LockEntry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A consent, a lock and a proof end with the facts that they rest on. */
@Tag("simulation")
class FreshPermissionsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          3: write; snap; rewind a @1 kill; write; resume | all writes since this run's last attempt
          3: snap; write; off bc; restore a lost=bc @2 kill; on bc; write; write; off bc; follow | 3 will disappear
          3: snap; off bc; restore a lost=bc @6 kill; on bc; write; stop bc; resume | (b, c: now at revision
          3: off bc; own a lost=bc @2 on bc; write; off bc; resume | (b, c: ran again as a majority)
          """)
  void resume_oldDataHasServedSince_showsThePresentLossAndAsks(String story, String screen) {
    Story.parse(story).assertEnds(screen);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "rewind a @1 kill",
        "rewind a @5 kill",
        "off bc; restore a lost=bc @2 kill",
        "off bc; restore a lost=bc @5 kill",
        "log bc; own a @4 kill"
      })
  void resume_nothingHasHappenedSince_asksNothing(String crash) {
    World world = Story.parse("3: snap; write; " + crash + "; resume").play();
    String screens = String.join("\n", world.told());

    assertThat(world.violations()).isEmpty();
    assertThat(screens.substring(screens.indexOf("> resume")))
        .contains("done: ")
        .doesNotContain("continues run");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "3: off bc; own a lost=bc @3 freeze; own a lost=bc by=bob locks=take; write; wake",
        "3: db bc; own a @10 freeze; add bc by=bob locks=take; write; wake",
        "3: replace c @1 freeze; unlock; wake",
        "3: rewind a @3 freeze; remove c by=bob locks=take; write; wake",
        "3: rewind a @3 freeze; off b; remove b by=bob locks=take; on b; write; wake",
        "3: snap; rewind a @4 freeze; abandon; write; wake"
      })
  void wake_lockIsLost_changesNothingMore(String story) {
    Story.parse(story).assertEnds("This run no longer owns the lock");
  }

  @Test
  void takeOver_changesOnlySomeHostsOfThatRun_leavesNoneOfItsLocks() {
    World world = Story.parse("3: rewind a @2 kill; remove c by=bob locks=take").play();

    assertThat(world.violations()).isEmpty();
    assertThat(world.machines()).noneMatch(at -> at.files.containsKey(LockEntry.FILE));
  }

  @Test
  void restore_anotherOperatorHasCalledTheSurvivorLost_isRefused() {
    World world =
        Story.parse("3: stop abc; off c; own a lost=bc @1 freeze; own b lost=ac by=bob; wake")
            .play();

    assertThat(world.violations()).isEmpty();
    assertThat(String.join("\n", world.told())).contains("HOST_LOCKED", "done: ");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " @2 kill; resume", " @2 kill; rollback", " @1 kill; abandon"})
  void run_hasLockedALostHost_freesItAtItsEnd(String end) {
    World world = Story.parse("3: stop abc; off c; own a lost=bc" + end).play();

    assertThat(world.violations()).isEmpty();
    assertThat(world.machines()).noneMatch(at -> at.files.containsKey(LockEntry.FILE));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          3: off bc; own a lost=bc @2 on bc | To keep their writes, roll this run back
          3: off bc; own a lost=bc @5 on bc | To keep their writes, roll this run back
          3: off bc; own a lost=bc @5 kill; resume @1 on bc | To keep their writes, roll this run back
          3: off bc; own a lost=bc @2 on bc; write; follow; diagnose | etcd is healthy: all 3 members serve
          """)
  void start_membersHaveReturned_keepsTheirWrites(String story, String screen) {
    Story.parse(story).assertEnds(screen);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          3: snap; rewind a @1 kill; write; diagnose | It is a rewind, which discards every write
          3: snap; rewind a @1 kill; write; follow | abandon DONE
          3: snap; rewind a @6 kill; abandon; diagnose | etcd is healthy: all 3 members serve
          3: replace c @2 kill; abandon; follow; diagnose | etcd is healthy: all 3 members serve
          """)
  void abandon_runWasInterrupted_leadsBackToAWholeCluster(String story, String screen) {
    Story.parse(story).assertEnds(screen);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "@7 off b",
        "@9 off b",
        "@10 off b",
        "@8 kill; off b; resume",
        "@10 kill; off b; resume"
      })
  void rejoin_oneHostDies_letsTheOtherJoin(String death) {
    Story.parse("3: db bc; own a " + death).assertEnds("Let b join again, or add a new master");
  }

  @Test
  void restore_removedMemberMayHaveLaterWrites_doesNotSayThatNothingIsLost() {
    Story.parse("3: force b; write; db a; replace a; db a; own b")
        .assertEnds("unknown on c: it may have later writes");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          3: off bc; drop a read=etcd-read; own a lost=bc; write; rollback | Clients have written to the restored cluster
          RUNNING GONE FORCED: follow | a may have writes that the cluster lacks
          """)
  void plan_lossCannotBeCounted_saysSo(String story, String screen) {
    Story.parse(story).assertEnds(screen);
  }

  @Test
  void resume_onlyJoiningHostIsOnAgain_letsItJoin() {
    Story.parse("3: replace c @3 off c; on c; resume; diagnose")
        .assertEnds("etcd is healthy: all 3 members serve");
  }

  @Test
  void follow_deadHostReturnsWithItsLock_letsItJoin() {
    Story.parse("3: db bc; own a @7 off b; on b; follow; follow; diagnose")
        .assertEnds("etcd is healthy: all 3 members serve");
  }

  @Test
  void resume_abandonedOnAnotherMachine_showsThatAndAsks() {
    Story.parse("3: stop c; replace c @1 kill; abandon; start c; resume")
        .assertEnds("which was abandoned by carol");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          wake | has taken writes whose loss the accepted plan does not name
          wake; resume | all writes since this run's last attempt
          wake; rollback; own a lost=bc | done:
          """)
  void swap_quorumWasBackBetweenGateAndStop_losesNothingUnasked(String end, String screen) {
    Story.parse(
            "3: oneway; snap; write; off bc; restore a lost=bc @3 freeze; on bc; write; off bc; "
                + end)
        .assertEnds(screen);
  }

  @Test
  void swap_oldDataIsUnreadableSinceThePlan_stopsUntilThatIsAccepted() {
    String story = "3: snap; write; off bc; restore a lost=bc @4 db a";

    Story.parse(story).assertEnds("cannot tell whether a has taken writes");
    Story.parse(story + "; resume").assertEnds("done: ");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "off bc; own a lost=bc @1 freeze; on bc; write; off bc; wake",
        "rewind a @1 freeze; write; wake",
        "off bc; db a; restore a lost=bc"
      })
  void swap_laterWritesAreKeptOrGivenUpByThePlan_goesOn(String story) {
    Story.parse("3: snap; write; " + story).assertEnds("done: ");
  }
}

package io.clusterrecovery.testkit.memory.internal.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The shortest stories in which a printed command could make two clusters, or stop the real one.
 */
@Tag("simulation")
class SecondClusterTest {
  @Test
  void restore_oldHostOfTheSameNameServes_isRefused() {
    Story.parse("1: reuse a; restore a").assertEnds("This cluster may live on at a (10.0.0.97)");
    Story.parse("1: reuse a; restore a call=hosts").assertEnds("The old a still runs");
  }

  @Test
  void resume_lostHostsServeAgain_growsOnlyWhenTheyAreOff() {
    String returned = "3: oneway; off bc; restore a lost=bc new=fg @10 kill; on bc; resume";

    Story.parse(returned).assertEnds("LOST_MEMBER_ALIVE");
    Story.parse(returned + "; obey; resume").assertEnds("Runbook 'recover a': DONE");
  }

  @Test
  void restore_repeatedWithAChoice_goesOnBesideTheOldCluster() {
    Story.parse("3: oneway; off bc; restore a lost=bc; on bc; again keep=a")
        .assertEnds("Stop these members of the old cluster");
  }

  @Test
  void restore_repeatedOnANamesakeThatIsCutOffFromTheOldCluster_isRefused() {
    Story.parse("3: oneway; off abc; reuse a; restore a lost=bc; on Abc; cut a; again")
        .assertEnds("run again: a at its old address etcd-0.cluster.test, b (10.0.0.98), c");
  }

  @Test
  void advice_survivorHasANewPeerUrlInItsSettings_restoresThere() {
    Story.parse("2: off a; move b urls=new; follow; follow")
        .assertEnds("Runbook 'recover b': DONE");
  }

  @Test
  void restore_oldMachineOfAMemberServesAlone_namesThatMachine() {
    String reused = "SELF_FOUNDED_IN_USE RUNNING RUNNING: reuse a; wipe b; ";

    Story.parse(reused + "own c").assertEnds("This cluster may live on at a (10.0.0.97)");
    Story.parse(reused + "own c call=hosts").assertEnds("The old machine may still run");
  }

  @Test
  void diagnose_oneHostHasMovedAndTheMajorityIsStopped_givesTheCommandsToStartIt() {
    Story.parse("3: move c urls=new; stop abc; finish")
        .assertEnds("Otherwise start etcd on a and b first");
  }

  @Test
  void diagnose_movedMemberStillRuns_advisesItsStopBeforeTheRestore() {
    Story.parse("3: move c urls=new; cut ab; stop a; off b; finish")
        .assertEnds("Otherwise stop etcd there");
  }

  @Test
  void diagnose_listedMachineHasLostItsNameToAnother_asksBeforeAnyRestore() {
    String reused = "5: stop a; reuse a; wipe bcd; ";

    Story.parse(reused + "diagnose").assertEnds("This cluster may live on at a (10.0.0.97)");
    Story.parse(reused + "finish").assertEnds("DONE");
  }

  @Test
  void restore_memberThatAnEarlierOneHasDroppedRunsWithoutQuorum_namesItAndGoesOn() {
    Story.parse("2: off b; reuse b; restore b; on B; log a; own b")
        .assertEnds("Something answers at the address of the former member b");
  }

  @Test
  void restore_lostMasterHasJoinedAfterTheSnapshot_isToBeKeptOffToo() {
    Story.parse("3: add f through=c call=names; wipe a; off bcf; follow")
        .assertEnds("Keep the old hosts of b, c, f off");
  }

  @Test
  void restore_lostHostsHaveServedDuringAPause_startsOnlyAfterANewPlan() {
    String paused = "3: off bc; own a lost=bc @2 freeze; on bc; write; stop bc; wake";

    Story.parse(paused).assertEnds("lost hosts have come back since the plan: b, c");
    Story.parse(paused + "; resume").assertEnds("Runbook 'recover a': DONE");
  }

  @Test
  void growth_repeatedBesideTheOldCluster_isRefused() {
    Story.parse(
            "3: oneway; off bc; restore a lost=bc; add f lost=bc through=a call=names; on bc; again")
        .assertEnds("members of the old cluster run again");
  }

  /** The oracles are content with a needless refusal of a typed command. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "3: replace b; rewind a",
        "5: replace b; off cde; restore a lost=cde",
        "3: stop bc; log bc; restore a; write; snap; write; rewind a",
        "3: stop bc; log bc; restore a; write; rewind a",
        "3: off bc; own a lost=bc new=fg; snap; write; rewind f",
        "3: off bc; own a lost=bc new=fg; write; rewind a former=bc",
        "5: log bcde; restore a; off cde; own a lost=cde"
      })
  void restore_successorRunsAtAnOldMembersAddress_isDone(String story) {
    Story.parse(story).assertEnds("done: ");
  }

  @Test
  void advice_hostOfAMemberThatOnlyTheSnapshotListsIsOn_saysSoFirst() {
    String emptied = "DATABASE_DAMAGED EMPTY GONE: file a; ";

    Story.parse(emptied + "diagnose")
        .assertEnds("Mend this first, or the plan refuses: Hosts of former members are on");
    Story.parse(emptied + "follow").assertEnds("DONE");
    Story.parse("SELF_FOUNDED RUNNING EMPTY: refound b crash=yes; file b; follow")
        .assertEnds("DONE");
  }

  @Test
  void replace_memberOfThatNameRuns_isRefusedUnlessItIsTheSuccessor() {
    Story.parse("3: replace c through=a call=names").assertEnds("its etcd still answers");
    Story.parse("3: wipe c; replace c through=a call=names; again")
        .assertEnds("has replaced an earlier one of that name");
  }

  @Test
  void rewind_afterARestore_stillKeepsTheOldMembersOut() {
    assertThat(
            Story.parse("3: crash bc; copy a lost=bc; rewind a lost=bc; on bc").play().violations())
        .isEmpty();
  }

  @Test
  void rewind_onlyTheInheritedListIsLeft_keepsTheOldClustersId() {
    World world =
        Story.parse("3: off bc; own a lost=bc new=fg; remove a; off a; snap; file fg; rewind f")
            .play();

    assertThat(world.violations()).isEmpty();
    assertThat(Objects.requireNonNull(world.machine("f").data).life()).isEqualTo(3);
    assertThat(Objects.requireNonNull(world.machine("f").data).cluster())
        .isEqualTo(Objects.requireNonNull(world.machine("b").data).cluster());
  }

  @Test
  void advice_stoppedClusterAtAMastersAddressCannotBeRead_givesUpNoData() {
    Story.parse(
            "RUNNING GONE RUNNING: neighbour bxy as=bac; neighbour-stop; blind b read=read-bytes.sh; follow")
        .assertEnds("that may be another cluster's host");
  }

  @Test
  void discard_snapshotOfThePredecessor_isRefused() {
    Story.parse("1: write; snap; refound a; write; discard a").assertEnds("Refused");
  }

  @Test
  void restore_firstMasterIsWiped_takesNoBlankDatabase() {
    Story.parse("3: refound a crash=yes; file a; diagnose; copy a").assertEnds("Refused");
  }
}

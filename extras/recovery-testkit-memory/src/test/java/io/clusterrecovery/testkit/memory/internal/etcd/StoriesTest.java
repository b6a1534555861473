package io.clusterrecovery.testkit.memory.internal.etcd;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Generated stories. {@code -Dstories=N -DfirstSeed=S} searches further, and {@code -Dstory=TEXT}
 * plays one {@link Story} instead.
 */
// Takes about 240 s: with all rounds, it plays 200 stories.
@Tag("rounds")
@Tag("simulation")
class StoriesTest {
  private static final String BACKUP_OF_FORCED =
      "FORCED OFF NEVER_STARTED RUNNING GONE: oneway; backup; follow @10 on be; off acd; finish";
  private static final long COUNT =
      Long.getLong("stories", Boolean.getBoolean("allRounds") ? 200 : 100);

  private final Map<Long, Story> failing = new ConcurrentHashMap<>();
  private final Set<String> reads = ConcurrentHashMap.newKeySet();
  private final AtomicInteger commands = new AtomicInteger();
  private final AtomicInteger acted = new AtomicInteger();

  @Test
  void stories_ofFixedSeeds_satisfyTheOracle() {
    if (System.getProperty("story") != null) {
      World world = Story.parse(System.getProperty("story")).play();
      assertThat(world.violations()).as(() -> String.join("\n", world.told())).isEmpty();
      return;
    }
    Histories histories = new Histories(Long.getLong("firstSeed", 0), this::play);

    assertThat(
            histories
                .run(COUNT, Duration.ofHours(2))
                .map(failed -> requireNonNull(failing.get(failed.seed())).explain(failed)))
        .isEmpty();
    assertThat(histories.done()).isEqualTo(COUNT);
    assertThat(2 * acted.get())
        .as("twice the commands that have acted")
        .isGreaterThanOrEqualTo(commands.get());
    assertThat(StoryGenerator.READS).as("the reads that can fail").containsAll(reads);
  }

  /**
   * A removal only fences; lost hosts return, twice; a refusal leaves only its marker; a person
   * forces a removed member; a task comes in two parts; a finished run repeats its report; a person
   * splits the cluster during a replacement; a disk fails during a rollback; an abandoned
   * replacement has only removed its member; lost hosts return where no look reaches them; a person
   * forces the survivor after the gate; another cluster at a lost address takes a write; a member
   * that has never started loses its name; a host that a rollback has left out returns meanwhile; a
   * disabled copy lies at the old address of a name; a cluster that the plan gives up starts just
   * before its fence; a replaced host has founded its own cluster; a resume begins a new run;
   * nothing leads to the other cluster; an old host cannot start; lost hosts take a write when the
   * restored data serves already, twice; an empty cluster serves at the old address of a name;
   * another run has moved the DNS records; a discarded cluster boots at its fence; the person has
   * preferred a namesake since the run; a host boots at its own fence, three times; a rollback's
   * host is wiped before a new rewind; a removed master has never had a member here; a plan could
   * not read the voters; a rewind meets a moved name; a client writes during a resumed rewind; a
   * login fails on a host that is fenced already; a discarded cluster regains its quorum just
   * before its fence; the old host of a name has a removed member; returned hosts are off again
   * before a rewind starts; a third cluster returns beside the one that the person keeps.
   */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "RUNNING RUNNING FORCED: oneway; log a; write; off b; backup; remove a @0 on b; follow @2 on b; drop a read=download only=5; remove b; stop b; write; remove b @0 off c; finish",
        "FOREIGN STALE RUNNING RUNNING RUNNING: backup; off abe; own d lost=abe new=fgh @5 on abe; write; rollback @5 kill; finish",
        "3: oneway; backup; off ab; copy c lost=ab new=fg @12 on ab; write; rollback; off fg; rollback @2 kill; finish",
        "RUNNING NEVER_STARTED: oneway; drop b read=stat only=6; restore a lost=b new=f @2 db b; start b; blind ab read=inventory.sh only=5; copy a lost=b @13 kill; finish",
        "3: start a; snap; drop ab read=stat only=2; replace a @0 off a; remove a @3 kill; wipe c; on a; own b @4 force a; finish",
        "NEVER_STARTED LOG_DAMAGED RUNNING: blind bc read=read-pages.sh; own c lost=ab @1 kill; off ab; resume; blind c read=download; rollback @2 freeze; restore c lost=ab by=bob locks=take; write; wake; own c lost=ab new=fg @1 kill; finish",
        "3: backup; stop ab; start ab; write; drop ac read=stat; remove b @5 stop b; wipe c; stop bc; resume back=0 @3 kill; restore a lost=bc @3 freeze; unlock; wake; drop bc read=download; abandon @1 log c; finish",
        "3: replace a @1 force b; finish",
        "RUNNING RUNNING RUNNING SELF_FOUNDED_IN_USE SELF_FOUNDED_IN_USE: rewind d keep=d @4 kill; finish",
        "3: log a; replace a @3 freeze; abandon; wake; diagnose",
        "3: off ab; own c lost=ab @1 die; on ab; write; stop ab; rollback @0 db c",
        "3: stop ac; own b lost=ac call=names unchecked=ac @1 force b",
        "LOG_DAMAGED SELF_FOUNDED STOPPED: oneway; off bc; copy a lost=bc @1 freeze; on bc; write; stop bc; wake; resume",
        "NEVER_STARTED REMOVED RUNNING: reuse a; finish",
        "FOREIGN OFF RUNNING: own c lost=ab call=hosts @3 die; rollback @2 freeze; on b",
        "RUNNING FOREIGN: off a; reuse b; follow",
        "3: oneway; off bc; copy a lost=bc; on c; remove c @1 on b",
        "RUNNING RUNNING SELF_FOUNDED_IN_USE: off bc; own a lost=bc new=fg; off fg; on bc; finish",
        "1: db a; follow @7 log a; follow @5 die; follow",
        "RUNNING SELF_FOUNDED STALE: snap; refound c; file c; follow",
        "DATABASE_DAMAGED: reuse a; restore a",
        "3: oneway; off ab; copy c lost=ab @9 kill; on ab; write; stop ab; resume",
        "3: oneway; off bc; copy a lost=bc @10 freeze; on bc; write",
        "RUNNING SELF_FOUNDED RUNNING: off ac; reuse b; follow",
        "3: off ac; own b lost=ac new=fg @3 freeze; own b lost=ac new=hi by=bob; wake; on ac; again locks=take keep=b",
        "PORT_TAKEN FOREIGN RUNNING: follow @1 boot abc",
        "EMPTY RUNNING DATABASE_DAMAGED STOPPED RUNNING: oneway; off e; reuse e; restore e lost=acd @8 kill; abandon; on E; resume; obey; finish",
        "3: stop abc; own b call=names @2 boot abc",
        "2: force b; stop b; copy a lost=b new=f @1 boot ab",
        "5: stop c; rewind e @5 boot ace",
        "3: rewind b @6 kill; rollback @0 wipe a; db bc; resume",
        "LEARNER SELF_FOUNDED RUNNING: oneway; write; snap; off ab; reuse c; follow; on a; remove a keep=c",
        "LEARNER RUNNING: stop ab; drop ab read=stat; restore b lost=a call=hosts @4 kill; finish",
        "RUNNING OFF LEARNER RUNNING EMPTY: own d lost=be new=fg @12 freeze; rewind d lost=b by=bob locks=take",
        "1: rewind a @1 kill; resume @3 freeze; write",
        "3: remove c; drop ac read=true; remove c",
        "3: oneway; off ab; follow; stop abc; on b; follow @1 on a",
        "RUNNING RUNNING REMOVED: stop ab; reuse c; restore c lost=ab; boot abC; write; finish",
        "3: off ac; refound b; rewind b lost=ac @3 freeze; on ac; off ac",
        "FORCED SELF_FOUNDED_IN_USE RUNNING: write; off ac; on c; follow @5 kill; on a; resume"
      })
  void stories_thatOnlyLookHarmful_satisfyTheOracle(String story) {
    assertThat(Story.parse(story).play().violations()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELF_FOUNDED_IN_USE STALE RUNNING: crash ab; restore c lost=ab; on ab; add f lost=ab through=c keep=c call=names; off c; neighbour cxy as=abd copy=hand",
        "RUNNING NEVER_STARTED RUNNING: off ab; off c; reuse c; restore c lost=ab; on Cab"
      })
  void advice_hostThatIsToJoinHasPeersOutsideTheScope_saysSoFirstAndLeadsOn(String story) {
    Story.parse(story + "; diagnose")
        .assertEnds("is in use: its etcd is a member of another cluster");
    assertThat(Story.parse(story + "; follow; finish").play().violations()).isEmpty();
  }

  @Test
  void resume_forcedMemberIsRemovedAndNotYetFenced_goesOn() {
    Story.parse("3: force b; replace b @2 kill; resume").assertEnds("Runbook 'replace b': DONE");
  }

  @Test
  void replace_forcedMemberWasRemovedByAnotherRun_needsAChoice() {
    Story.parse("3: force b; replace b @2 kill; abandon; replace b").assertEnds("TWO_CLUSTERS");
  }

  @Test
  void rollback_anothersRollbackWasKilled_takesItsLocksOver() {
    Story.parse("3: off bc; own a lost=bc @4 die; rollback @1 kill; rollback by=bob")
        .assertEnds("Runbook 'roll back': DONE");
  }

  @Test
  void restore_survivorsLogCannotBeRead_saysThatItMayHaveFurtherWrites() {
    Story.parse("3: crash abc; on b; drop b read=download only=1; restore b lost=ac")
        .assertEnds("unknown on b: its log could not be read");
  }

  @Test
  void advice_recordIsCorrectedFirstAsItSays_restores() {
    Story.parse(
            "3: oneway; log bc; off bc; restore a lost=bc new=fg; on bc; wipe afg; follow; follow")
        .assertEnds("DONE");
  }

  @Test
  void diagnose_ownHostIsOffAndThenLeftOut_leadsToOneCluster() {
    Story.parse(
            "3: backup; refound c crash=yes; file c; own c; obey; file; off a; copy b lost=ac new=fg; stop fbg; finish")
        .assertEnds("If that host is off for good, leave the option out");
  }

  @Test
  void resume_peerPortIsClosedAndThenOpened_isRefusedAndThenJoins() {
    String stalled = "3: remove b; replace b @3 cut b; resume";

    Story.parse(stalled).assertEnds("PEER_CONNECTION_FAILED");
    Story.parse(stalled).assertEnds("Open port 2380 between the members");
    Story.parse(stalled + "; heal; resume").assertEnds("Runbook 'replace b': DONE");
  }

  /** They return before DNS changes, before and during each join, and before the last step. */
  @ParameterizedTest
  @CsvSource({"7, a", "9, a", "10, a and f", "12, a and f", "14, 'a, f and g'", "15, 'a, f and g'"})
  void growth_oldClusterReturnsMeanwhile_stopsAndGoesOnOnceItIsOff(int change, String restored) {
    String story = "3: oneway; off bc; restore a lost=bc new=fg @%s on bc".formatted(change);

    Story.parse(story).assertEnds("stop etcd and the API server on the restored " + restored + ",");
    Story.parse(story + "; resume").assertEnds("LOST_MEMBER_ALIVE");
    Story.parse(story + "; off bc; resume").assertEnds(": DONE");
  }

  @Test
  void restore_lostHostsWithoutALoginAreOn_isRefusedUntilEachWayOn() {
    String call = "3: stop bc; own a lost=bc call=names";

    Story.parse(call).assertEnds("The host of the lost member b is on");
    Story.parse(call + "; obey; again").assertEnds(": DONE");
    Story.parse(call + " unchecked=bc").assertEnds(": DONE");
    Story.parse("3: stop bc; own a lost=bc call=hosts").assertEnds(": DONE");
    Story.parse("3: route; stop bc; cut a; own a lost=bc call=names")
        .assertEnds("an SSH port is open");
  }

  @Test
  void restore_lostHostWithoutALoginBootsAfterTheGate_doesNotStartTheRestoredData() {
    String story = "3: wipe b; off bc; own a lost=bc call=names @3 on b";

    Story.parse(story).assertEnds("the hosts of lost members are on");
    Story.parse(story + "; off b; resume").assertEnds(": DONE");
  }

  @Test
  void diagnose_oldClusterReturnsAfterTheRun_showsBothUntilOneIsOff() {
    String story = "3: oneway; off bc; restore a lost=bc new=fg; on bc; ";

    Story.parse(story + "diagnose").assertEnds("so two clusters take writes");
    Story.parse(story + "follow; diagnose").assertEnds("is healthy");
    Story.parse(story + "off ag; diagnose").assertEnds("Until then the SDK restores nothing");
  }

  @Test
  void growth_withTheHostsOfTheReadme_findsTheOldCluster() {
    String restored = "3: oneway; off bc; restore a lost=bc; ";
    String add = "add f through=a call=readme";

    Story.parse(restored + add).assertEnds(": DONE");
    Story.parse(restored + "on bc; " + add).assertEnds("LOST_MEMBER_ALIVE");
  }

  /** A member that has never started has no name, so only its old URL identifies it. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "1: move a urls=new; stop a; finish",
        "1: refound a crash=yes; discard a; resume back=0",
        "STALE RUNNING NEVER_STARTED: move c urls=new; finish",
        "RUNNING GONE NEVER_STARTED: move c urls=new; finish",
        "2: stop a; move b urls=new; finish",
        "RUNNING FORCED RUNNING: stop ac; move b urls=new; follow",
        "5: off acde; move b urls=new; on c; copy b lost=ade",
        "2: stop b; move a urls=new; finish",
        "3: backup; refound a crash=yes; file a; copy a; obey; file; stop b; own c lost=ab new=fg; off cf; own g lost=fc",
        "OFF EMPTY SELF_FOUNDED_IN_USE: reuse c; follow; follow",
        "3: force a; off ac; own b lost=ac; on ac; stop abc; finish",
        "NEVER_STARTED RUNNING RUNNING: snap; off bc; reuse a; follow",
        "FORCED PORT_TAKEN: backup; refound a crash=yes; finish",
        "5: off bcde; on e; own e lost=bcd; on bcd; db a; finish"
      })
  void stories_afterAMoveOrADiscard_meetNoNeedlessRefusal(String story) {
    assertThat(Story.parse(story).play().violations()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "FORCED RUNNING RUNNING: log a; off ab; own c lost=ab new=fg @2 on a; finish",
        "RUNNING REMOVED GONE: copy a lost=bc new=fg; log fg; copy a @1 off f; off g; neighbour gxy as=abc copy=hand; neighbour-off; rollback",
        "3: off b; reuse b; rewind c; on B; again locks=take",
        "3: oneway; stop bc; off a; reuse a; restore a lost=bc @7 kill; on A; cut a; resume",
        "3: oneway; force c; off ac; follow; on a; follow @4 on c",
        "3: off ac; own b lost=ac new=fg @6 die; rollback",
        "3: off c; neighbour cxy as=cuv copy=hand; neighbour-stop; drop c read=read-bytes.sh only=5; follow",
        "SELF_FOUNDED_IN_USE OFF GONE: oneway; snap; off a; reuse a; restore a lost=bc; on Abc; finish"
      })
  void stories_hostReturnsWithOtherData_areToldTruly(String story) {
    assertThat(Story.parse(story).play().violations()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "3: add f through=a call=names @1 force c",
        "3: replace b @4 force a",
        "3: remove b @1 force a"
      })
  void stories_voterIsForcedJustBeforeAChangeOfMembers_leaveItsClusterAlone(String story) {
    Story.parse(story).assertEnds("no longer lists");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "1: oneway; off a; reuse a; restore a; cut a; add f lost=A through=a call=names; on A; replace f",
        "3: oneway; off bc; restore a lost=bc new=fg; on bc; log ag; finish",
        "3: oneway; off bc; restore a lost=bc new=fg; on bc; log fg; finish",
        "3: oneway; cut b; off ac; copy b lost=ac new=fg; on ac; replace f",
        "3: oneway; off ab; restore c lost=ab new=fg; remove c; wipe cf; on ab; finish",
        "EMPTY RUNNING RUNNING: oneway; off bc; reuse a; follow; on bc; add f lost=bc through=a keep=a call=names; finish",
        "3: oneway; off bc; cut a; restore a lost=bc new=fg @7 on bc"
      })
  void stories_oldClusterReturnsAfterTheGrowth_isFoundFromEachMaster(String story) {
    assertThat(Story.parse(story).play().violations()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "LEARNER EMPTY: reuse b; follow",
        "3: oneway; off bc; follow @2 on bc; log ab; stop c; finish",
        "GONE LEARNER: oneway; off b; reuse b; restore b lost=a; on a; finish",
        "3: backup; off b; neighbour b as=a copy=sdk; remove b; rewind a lost=b @7 kill; finish",
        "3: backup; off b; neighbour b as=a copy=sdk; remove b; rewind a lost=b @4 kill; finish",
        "LEARNER RUNNING RUNNING: oneway; off abc; reuse a; restore a lost=bc; backup; on Ac; log ab; finish",
        "RUNNING RUNNING SELF_FOUNDED_IN_USE: stop ac; reuse b; follow; restore a lost=bc; obey; finish",
        "3: oneway; off abc; reuse c; restore c lost=ab @5 die; on Cab; abandon; finish",
        "3: move b urls=new; wipe a; follow; follow",
        "3: off ac; move b urls=new; on a; remove c; on c; follow; follow",
        "3: oneway; off ab; follow; on ab; remove c keep=a; rewind a @5 die; finish",
        "3: oneway; off ab; follow; on ab; remove c keep=a; rewind a @8 die; finish",
        "3: oneway; off ac; off b; reuse b; follow; on Ba; finish",
        "3: log ac; follow @3 die; force b; rollback; follow",
        "5: oneway; off abc; restore e lost=abc new=fgh @9 off e; on abc; finish",
        "3: off c; neighbour cxy as=cab; neighbour-stop; drop bc read=read-bytes.sh; follow; finish",
        "3: oneway; off abc; reuse a; follow; on Abc; wipe b; replace b keep=c @3 die; finish",
        "EMPTY RUNNING SELF_FOUNDED_IN_USE: snap; stop ab; off c; reuse c; restore c lost=ab; write; stop bc; finish",
        "LEARNER SELF_FOUNDED RUNNING: stop b; off c; follow; follow",
        "3: oneway; off bc; follow; add f lost=bc through=a call=names; on bc; wipe f; follow",
        "3: oneway; off bc; follow; add f lost=bc through=a call=names; on bc; off f; follow",
        "RUNNING FOREIGN RUNNING: off ac; refound b crash=yes; file b; follow",
        "3: backup; remove b; off a; own c lost=a new=f @1 on a; obey; resume; db f; off c; finish",
        "FORCED RUNNING RUNNING: off ac; move b urls=new; on ac; finish",
        "RUNNING LEARNER RUNNING: snap; off ac; off b; reuse b; follow",
        "NEVER_STARTED RUNNING REMOVED: own b lost=a new=f @2 freeze; unlock; wake; resume @7 db b; finish",
        "RUNNING RUNNING CUT_OFF RUNNING RUNNING: backup; wipe ade; restore b lost=ade new=fgh @5 stop b; off bfg; finish",
        "2: oneway; off a; off b; reuse b; restore b lost=a; on Ba; add f lost=Ba through=b keep=b call=names; finish",
        "3: backup; db ab; off a; neighbour axy as=bcd; copy c lost=ab new=fg @12 log c; off cf; follow",
        "3: db c; off b; neighbour bxy as=uvw copy=sdk; drop a read=missing-programs.sh only=1; copy a lost=bc new=fg; again; wipe ag; wipe fg; rollback; finish",
        "RUNNING OFF RUNNING: off c; own a lost=bc new=fg; db af; copy g lost=af @5 die; on bc; finish",
        "3: force a; follow @6 off a; finish",
        "3: off ab; neighbour axy as=auv copy=hand; restore c lost=ab new=fg; wipe cf; wipe cg; follow",
        "3: force c; replace a keep=c @5 freeze; off bc; on b; finish",
        "3: remove a; db b; follow @2 kill; off c; neighbour cxy as=cab; diagnose",
        "2: off ab; neighbour bxy as=bac; diagnose",
        "3: off ab; own c lost=ab new=fg; wipe g; off c; copy f lost=c new=h @7 kill; on abc; finish",
        "3: rewind c @14 kill; resume @1 off c; finish"
      })
  void advice_hostsHaveAPast_leadsToAServingCluster(String story) {
    assertThat(Story.parse(story).play().violations()).isEmpty();
  }

  @Test
  void resume_copyWhoseDatabaseIsGone_isRefusedByItsPlan() {
    Story.parse("3: off bc; copy a lost=bc @3 kill; wipe a; resume")
        .assertEnds("The survivor's database cannot be read");
  }

  @Test
  void resume_copyWhoseDatabaseIsAside_copiesItFromThere() {
    Story.parse("3: off bc; copy a lost=bc @7 kill; resume")
        .assertEnds("Runbook 'recover a': DONE");
  }

  @Test
  void expand_newHostReachesNoVoter_isRefusedBeforeAnyChange() {
    Story.parse("3: cut a; remove a; add a through=c call=names")
        .assertEnds("PEER_CONNECTION_FAILED");
    Story.parse("3: move c urls=new; force c; add f lost=ab through=c call=names")
        .assertEnds("cannot resolve that name");
    Story.parse(
            "3: off ab; own c lost=ab call=names; on a; add a lost=b through=c call=names @4 die; cut c; again locks=take keep=c")
        .assertEnds("PEER_CONNECTION_FAILED");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "3: force b; write; log ac; snap; wipe b; follow",
        "3: oneway; off ac; restore b lost=ac new=fg @5 on c; log ac; finish"
      })
  void plan_hostWithADamagedLogHasOtherWrites_namesThem(String story) {
    assertThat(Story.parse(story).play().violations()).isEmpty();
  }

  @Test
  void plan_snapshotOnAnEmptyHostIsOfAnotherHistory_namesTheWritesOfTheOthers() {
    Story.parse("SELF_FOUNDED_IN_USE RUNNING: write; snap; off a; reuse a; restore a")
        .assertEnds("Runbook 'recover a': DONE");
  }

  @Test
  void plan_lostHostWasForcedAndHasTheSameRevision_namesItsWrites() {
    Story.parse("RUNNING RUNNING FORCED: stop abc; own b lost=ac new=fg")
        .assertEnds("Runbook 'recover b': DONE");
  }

  @Test
  void replace_nameOfTheOtherVoterLeadsNowhere_isRefusedBeforeTheRemoval() {
    Story.parse("2: move b urls=new; replace a").assertEnds("a cannot resolve that name");
  }

  @Test
  void diagnose_backupLacksTheHostsAndMostOfTheirPeers_saysThatTheyMayHaveOtherWrites() {
    World world = Story.parse(BACKUP_OF_FORCED).play();

    assertThat(world.violations()).isEmpty();
    assertThat(String.join(" ", world.told()).replaceAll("\\s+", " "))
        .contains("b and e may also have writes that the backup lacks.")
        .as("a lost member that has a name only in the backup counts as lost")
        .contains("Runbook 'recover b': DONE");
  }

  /** The list of fenced members does not show that the site file is outdated. */
  @ParameterizedTest
  @CsvSource({"write, 7", "backup, 7", "backup, 6", "backup, 5"})
  void diagnose_oldHostReturnsDuringTheRestoreOnItsNamesake_keepsTheSurvivor(
      String first, int change) {
    World world =
        Story.parse(
                "3: oneway; %s; stop bc; off a; reuse a; restore a lost=bc @%s freeze; abandon; wake; on A; finish"
                    .formatted(first, change))
            .play();

    assertThat(world.violations()).isEmpty();
    assertThat(world.told()).noneMatch(line -> line.contains("leaves out the former a"));
  }

  @Test
  void resume_oldDataIsAside_stillKnowsAnotherClustersData() {
    Story.parse(
            "3: oneway; off bc; restore a lost=bc; on bc; log ac; restore b lost=ac new=fg @6 kill; resume")
        .assertEnds("Runbook 'recover b': DONE");
  }

  @Test
  void resume_oldDataIsAside_stillKnowsAStrangerAtALostAddress() {
    Story.parse(
            "3: off b; neighbour bxy as=buv copy=hand; off c; copy a lost=bc new=fg @7 kill; resume")
        .assertEnds("Runbook 'recover a': DONE");
  }

  @Test
  void run_hostsCalledLostServeBehindABrokenNetwork_doesNotAdviseToStopThem() {
    Story.parse("3: route; cut a; copy a lost=bc").assertEnds("Do not restore");
    Story.parse("3: cut a; copy a lost=bc").assertEnds("may still serve behind a broken network");
  }

  @Test
  void diagnose_restoredEtcdWasStoppedForTheOldCluster_leadsWithAbandoning() {
    String chosen = "3: oneway; off bc; copy a lost=bc new=fg @10 kill; on bc; stop a; ";

    Story.parse(chosen + "diagnose").assertEnds("To keep the cluster that serves, abandon the run");
    Story.parse(chosen + "off bc; start a; resume").assertEnds("Runbook 'recover a': DONE");
  }

  @Test
  void run_survivorWasDroppedByAnEarlierRestore_doesNotTakeItselfForTheOldCluster() {
    Story.parse("5: route; off abc; own d lost=abc; on abc; off abe; own c lost=abe keep=c")
        .assertEnds("Runbook 'recover c': DONE");
  }

  @Test
  void rollback_siteFileHasTheSuccessorsAlready_freesTheLostHostsToo() {
    Story.parse("3: stop ac; restore b lost=ac new=fg @11 die; rollback")
        .assertEnds("unfence@host-a");
  }

  @Test
  void resume_rewindBesideTheBackupOfACopy_asksNoNewQuestion() {
    Story.parse(
            "3: backup; neighbour xyz as=uvw copy=sdk; neighbour-backup; rewind c @7 kill; resume")
        .assertEnds("Runbook 'recover c': DONE");
    Story.parse(
            "5: cut b; force a; off c; neighbour cxy as=abd copy=sdk; follow; rewind a lost=c @6 kill; resume")
        .assertEnds("restore/start@host-a");
  }

  @Test
  void run_firstSurvivorIsLostAndTheOldClusterReturns_isRefusedByTheInheritedList() {
    Story.parse("3: oneway; off ab; restore c lost=ab new=fg; off cf; on ab; own g lost=cf")
        .assertEnds("Former members of this cluster serve");
  }

  @Test
  void expand_newHostReachesOnlyAFollower_isRefusedBeforeAnyChange() {
    Story.parse(
            "3: off bc; own a lost=bc call=hosts; on bc; cut a; add f lost=bc through=a call=names; add b through=a call=names")
        .assertEnds("PEER_CONNECTION_FAILED");
  }

  @Test
  void replace_emptyClusterThatWasGivenUpGetsAWrite_stops() {
    Story.parse("SELF_FOUNDED OFF RUNNING: off a; follow; on ab; replace b keep=c @3 freeze; write")
        .assertEnds("LOST_MEMBER_ALIVE");
  }

  @Test
  void restore_snapshotFromBeforeAnEarlierRestore_keepsOldMembersOut() {
    Story.parse("3: crash abc; on a; follow; db a; follow; on bc").assertEnds("> on bc");
  }

  @Test
  void restore_snapshotFromBeforeARewindOnALostHost_keepsOldMembersOut() {
    Story.parse("5: rewind e; off ade; restore c lost=ade; on ade").assertEnds("> on ade");
  }

  @Test
  void restore_supersededClusterHasTakenAWriteMeanwhile_leavesItsHostsAlone() {
    Story.parse(
            "5: off abce; restore d lost=abce; log d; follow @1 freeze; on abce; write; stop abce")
        .assertEnds("done: [Keep the old hosts of a, b, c, e off");
  }

  @Test
  void rewind_forcedClusterWithLostMembers_keepsThemOut() {
    Story.parse("3: off bc; force a; rewind a lost=bc; on bc").assertEnds("> on bc");
  }

  @Test
  void restore_logIsNotDownloaded_keepsTheOldClustersId() {
    Story.parse("3: off ab; stop c; blind c read=stat; restore c lost=ab new=fg; on ab")
        .assertEnds("on ab");
  }

  @Test
  void rollback_withoutChangesAndOneLockIsNotRead_saysSo() {
    Story.parse(
            "5: db ade; restore b lost=ade @1 kill; rollback @0 blind e read=read-a-file only=3")
        .assertEnds("the SDK could not read its lock");
  }

  @Test
  void run_onlyAForcedClusterHasDroppedTheOldHostOfTheName_asksAboutThatHost() {
    Story.parse("RUNNING RUNNING FORCED: stop abc; reuse b; restore b lost=ac")
        .assertEnds("This cluster may live on at b");
  }

  @Test
  void rollback_clientHasWrittenBeforeTheVerification_isRefused() {
    Story.parse("1: rewind a @8 kill; write; resume; rollback").assertEnds("ROLLBACK_WOULD_LOSE");
  }

  @Test
  void run_copyRestoredByHandServesOnADroppedHost_isRefused() {
    Story.parse("RUNNING RUNNING FOREIGN: off bc; own a lost=bc new=fg; on c; log af; copy g")
        .assertEnds("Former members of this cluster serve");
  }

  @Test
  void diagnose_blankClusterBesideASnapshotFromElsewhere_isNotHealthy() {
    Story.parse("LOG_DAMAGED RUNNING SELF_FOUNDED: write; snap; refound b; file b; diagnose")
        .assertEnds("It has never had a write");
  }

  @Test
  void plan_nameOfARejoiningMasterHasMoved_warnsOfTheStop() {
    World world =
        Story.parse(
                "NEVER_STARTED RUNNING REMOVED: own b lost=a new=f @2 freeze; unlock; wake; resume @7 db b; finish")
            .play();

    assertThat(world.violations()).isEmpty();
    assertThat(world.told())
        .anyMatch(line -> line.contains("etcd-0.cluster.test does not lead to a"));
  }

  @Test
  void rollback_loginFailsOnAFencedLostHost_leavesATaskUntilItIsRepeated() {
    String story = "3: log ab; own c lost=ab; blind a read=true; rollback";

    Story.parse(story).assertEnds("When a answers again, repeat this rollback");
    Story.parse(story + "; rollback").assertEnds("unfence@host-a");
  }

  @Test
  void run_lostHostReturnsWhileTheStopIsFrozen_doesNotStartTheRestoredData() {
    Story.parse("3: log b; off c; own a lost=c @2 freeze; on c; wake")
        .assertEnds("The restored etcd is not started");
  }

  @Test
  void resume_lostMemberStartsOnceItsPortIsFree_isRefused() {
    Story.parse(
            "DATABASE_DAMAGED RUNNING PORT_TAKEN: own b lost=ac call=names unchecked=ac @2 kill; heal; resume")
        .assertEnds("still shows signs of life");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "3: oneway; off ab; copy c lost=ab @4 kill; on ab; write; stop ab; blind ab read=stat; resume",
        "3: oneway; off ab; copy c lost=ab @8 kill; on ab; write; stop ab; blind ab read=stat; resume",
        "3: replace b @1 kill; force b; write; resume",
        "3: remove b @1 kill; force b; write; stop b; resume",
        "2: oneway; wipe b; off a; follow @2 freeze; on a; stop a; wake; drop ab read=stat; resume",
        "3: oneway; off ac; restore b lost=ac; rewind b lost=ac @4 kill; on ac; write; stop ac; resume"
      })
  void resume_anotherHostMayHaveLaterWrites_asksAgain(String story) {
    Story.parse(story).assertEnds("continues run");
  }

  @Test
  void run_forcedHostTakesAWriteJustBeforeItsFence_keepsTheOldData() {
    Story.parse("2: force b; stop b; own a lost=b @1 freeze; boot b; write; wake")
        .assertEnds("has taken writes whose loss the accepted plan does not name (b:");
  }

  @Test
  void resume_oldHostOfTheNameServesWhereOnlyALoginLeads_isRefusedUntilTheChoice() {
    String story = "1: oneway; off a; reuse a; restore a; on A; cut a; again";

    Story.parse("1: oneway; off a; reuse a; follow @6 kill; on A; cut a; resume")
        .assertEnds("members of the old cluster run again");
    Story.parse(story).assertEnds("members of the old cluster run again");
    Story.parse(story + " keep=a").assertEnds("Runbook 'recover a': DONE");
  }

  @Test
  void resume_beginsANewRunWithoutHostsOfTheLastOne_freesTheirLocks() {
    Story.parse("3: db bc; restore a lost=bc @9 kill; wipe abc; resume; rollback")
        .assertEnds("Runbook 'roll back': DONE");
  }

  @Test
  void expand_nameOfAVoterLeadsNowhere_leavesATaskAboutItsRecord() {
    Story.parse("3: move c urls=new; add f lost=bc through=a call=names")
        .assertEnds("Correct the DNS record: the peer URL");
  }

  @Test
  void remove_oldMasterServesWithUndescribedPeers_leavesATaskToStopIt() {
    Story.parse(
            "2: oneway; off ab; reuse b; restore b lost=a; on Ba; add f lost=Ba through=b keep=b call=names; remove a keep=b")
        .assertEnds("Stop etcd and the API server on a for good");
  }

  @Test
  void rollback_readFailsOnceTheLocksAreTaken_namesThemAsChanged() {
    Story.parse("2: stop ab; restore a lost=b @2 die; blind ab read=host-facts.sh only=3; rollback")
        .assertEnds("Changed so far: free the lock");
  }

  @Test
  void replace_masterHasJoinedAgainAfterARestore_isNotTakenForItsOldMember() {
    Story.parse("3: rewind a; replace b").assertEnds("Runbook 'replace b': DONE");
  }

  @Test
  void replace_survivorOfARestoreIsForcedLater_takesItsPeersForNoOldCluster() {
    Story.parse("STALE RUNNING RUNNING: refound b crash=yes; restore b; force b; follow")
        .assertEnds("Runbook 'replace b': DONE");
  }

  @Test
  void run_newMasterDies_saysThatNoResumeHelpsWithoutIt() throws IOException {
    Story.parse("3: off bc; own a lost=bc new=de @8 off d")
        .assertEndsAsRecorded("HOST_UNREACHABLE");
  }

  @Test
  void run_againOnEtcdAlone_listsNoControllers() {
    List<String> told =
        Story.parse("3: off bc; restore a lost=bc; restore a lost=bc").play().told();

    assertThat(told)
        .filteredOn(line -> line.contains("planned by"))
        .hasSize(2)
        .noneMatch(plan -> plan.contains("controllers"));
  }

  @Test
  void shorten_storyWithAViolation_keepsOnlyItsCause() {
    Story story = Story.parse("RUNNING STOPPED RUNNING: write; melt a; off c");

    assertThat(story.shorten(story.play().violations().get(0))).hasToString("3: melt a");
  }

  private World play(long seed) {
    StoryGenerator generator = new StoryGenerator(seed);
    World world = generator.play();
    if (!world.violations().isEmpty()) {
      failing.put(seed, generator.story());
    }
    reads.addAll(world.failingReads.made());
    commands.addAndGet(generator.commands);
    acted.addAndGet(generator.acted);
    return world;
  }
}

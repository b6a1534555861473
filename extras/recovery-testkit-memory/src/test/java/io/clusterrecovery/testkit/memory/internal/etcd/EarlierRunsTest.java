package io.clusterrecovery.testkit.memory.internal.etcd;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A record, fence or backup belongs to its run and its history. */
@Tag("simulation")
class EarlierRunsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "3: rewind a; off c; remove c; on c; rewind a lost=c | Do not call it lost",
        "3: force b; rewind a lost=b | Do not call it lost",
        "3: log bc; own a; off c; own a lost=bc new=fg | QUORUM_IS_THERE",
        "3: off bc; own a lost=bc; own a lost=bc new=fg @3 kill; resume | done:"
      })
  void restore_afterAnEarlierOne_provesItsOwnOutage(String story, String screen) {
    Story.parse(story).assertEnds(screen);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "3: force c; write; remove c; rewind a lost=c @5 kill; rollback | c was fenced by run",
        "3: rewind a @4 off c; resume | roll this run back",
        "3: rewind a @4 off c; rollback | done: [When c answers again",
        "3: rewind a @4 off c; rollback; on c; rollback; diagnose | all 3 members serve. member",
        "3: rewind a @6 kill; off c; rollback; on c; rollback; diagnose | all 3 members serve. member",
        "3: rewind a @4 kill; unlock; stop a; restore c lost=ab; off c; rollback back=1 | TWO_CLUSTERS",
        "3: rewind a @4 kill; unlock; stop a; restore c lost=ab; rollback; rollback back=1 | unfence@host-b",
        "1: rewind a @8 kill; write; stop a; rollback | Clients have written",
        "1: rewind a @8 kill; write; stop a; blind a read=read-bytes.sh; rollback | FILE_UNREADABLE",
        "1: rewind a @8 kill; write; db a; rollback | done:",
        "1: rewind a; rollback @1 kill; write; stop a; rollback | WARNING: Clients have written",
        "1: rewind a @1 kill; rollback | The run is rolled back.",
        "3: rewind a @4 off c; rollback; on c; diagnose | Repeat its rollback",
        "1: rewind a; rewind a; rollback back=1 | roll that run back first",
        "1: rewind a; rewind a; rollback; rollback back=1 | done:"
      })
  void rollback_ofOneRun_undoesOnlyThatRunOnTheHostsThatAnswer(String story, String screen) {
    Story.parse(story).assertEnds(screen);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "3: backup; off bc; restore a lost=bc; rollback; follow | The newest backup was not compared",
        "3: backup; off bc; own a lost=bc; rollback; diagnose | The newest backup was not compared",
        "1: backup; rewind a; db a; diagnose | The newest backup was not compared",
        "3: stop a; write; backup; off bc; follow | the backup had come further"
      })
  void diagnose_withABackup_ranksItOnlyWithinOneHistory(String story, String screen) {
    Story.parse(story).assertEnds(screen);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "3: off c; remove c; write; log ab; on c; follow | done:",
        "3: off a; log c; own b lost=a new=f; db bcf; follow | done: ",
        "EMPTY SELF_FOUNDED RUNNING: stop b; follow | done:",
        "FORCED DATABASE_DAMAGED GONE: snap; rewind a lost=c | done:"
      })
  void restore_besideDataOfAFormerMember_isDone(String story, String screen) {
    Story.parse(story).assertEnds(screen);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "3: oneway; off bc; restore a lost=bc @6 kill; on bc; resume | LOST_MEMBER_ALIVE",
        "3: oneway; off bc; own a lost=bc @5 kill; on bc; resume; off bc; resume | done:",
        "3: oneway; off bc; own a lost=bc @5 kill; on bc; resume; rollback; diagnose | all 3 members serve"
      })
  void resume_afterLostMembersHaveReturned_startsNoSecondCluster(String story, String screen) {
    Story.parse(story).assertEnds(screen);
  }

  @Test
  void diagnose_afterARejoiningHostHasDied_leadsOut() {
    Story.parse("3: log bc; own a @9 off c; follow; replace b").assertEnds("done:");
  }

  @Test
  void resume_finishedRunThatHasSavedASnapshot_isDone() {
    Story.parse("1: rewind a; resume").assertEnds("done:");
  }
}

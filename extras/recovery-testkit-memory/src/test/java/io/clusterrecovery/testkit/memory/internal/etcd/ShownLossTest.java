package io.clusterrecovery.testkit.memory.internal.etcd;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each plan of a restore says what it loses, or why that is unknown. */
class ShownLossTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "3: log bc; own a @1 kill | lost at most the last moment's writes: no member shows newer data than a",
        "3: off bc; own a lost=bc @1 kill | lost unknown: any writes that only the lost members had",
        "3: off bc; log a; copy a lost=bc @1 kill | lost unknown: any writes that had not reached",
        "3: off bc; db a; restore a lost=bc @1 kill | lost unknown: all changes after the snapshot",
        "3: stop a; snap; write; log bc; restore a @1 kill | quorum is 2 lost the writes that b and c have and the snapshot lacks",
        "3: force c; write; db a; log c; copy c @1 kill | lost unknown on b: it may have later writes",
        "3: log bc; blind b read=read-bytes.sh; own a keep=a @1 kill | lost unknown on b: its database could not be read"
      })
  void plan_ofAnySource_hasATrueLineForTheLoss(String story, String screen) {
    Story.parse(story).assertEnds(screen);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "3: stop a; write; log bc; blind bc read=read-bytes.sh; restore a | FILE_UNREADABLE",
        "3: stop a; write; log bc; blind bc read=read-bytes.sh; diagnose | which may have the newest data",
        "RUNNING FORCED DATABASE_DAMAGED: log b; drop ac read=stat; copy b | refused: Refused, nothing was changed. CONNECTION_LOST",
        "3: off bc; log a; blind a read=read-bytes.sh; copy a lost=bc | FILE_UNREADABLE"
      })
  void command_whenADatabaseIsNotRead_doesNotTakeItForDamaged(String story, String screen) {
    Story.parse(story).assertEnds(screen);
  }
}

package io.clusterrecovery.testkit.memory.internal.etcd;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each plan of a restore says what it loses, or why that is unknown. */
class ShownLossTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "3: oneway; log bc; own a @1 kill | lost unknown on b: its log could not be compared",
        "5: crash abcde; on ab; own a lost=cde @1 kill | quorum is 3 lost unknown: any writes that only the lost members had you say",
        "3: crash abc; on a; stop a; on b; stop b; on c; stop c; own a @1 kill | lost nothing: no member has a later log than a",
        "5: crash a; crash bcde; on ab; own a lost=cde @1 kill | It has the later log, so it is the better source",
        "3: crash abc; on a; copy a lost=bc @1 kill | lost 1 write in the log of a that its database lacks",
        "3: snap; crash abc; on a; restore a lost=bc @1 kill | lost the writes that a has and the snapshot lacks",
        "3: off bc; own a lost=bc @1 kill | lost unknown: any writes that only the lost members had",
        "3: off bc; log a; copy a lost=bc @1 kill | lost unknown: any writes that are only in the unread part of the log of a",
        "3: off bc; db a; restore a lost=bc @1 kill | lost unknown: all changes after the snapshot",
        "3: stop a; snap; write; log bc; restore a @1 kill | quorum is 2 lost the writes that b and c have and the snapshot lacks",
        "3: oneway; force c; write; db a; log c; copy c @1 kill | lost unknown on b: it may have later writes",
        "3: oneway; log bc; blind b read=read-bytes.sh; own a keep=a @1 kill | lost unknown on b: its database could not be read"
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

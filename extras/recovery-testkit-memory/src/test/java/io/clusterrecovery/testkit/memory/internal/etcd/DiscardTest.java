package io.clusterrecovery.testkit.memory.internal.etcd;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands that give one of two clusters up. */
@Tag("simulation")
class DiscardTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          3: discard a                                          | is of an empty cluster
          3: discard a keep=b                                   | of another cluster than that on b
          3: remove a; discard a keep=b                         | of another cluster than that on b
          FORCED RUNNING RUNNING: discard a                     | is of an empty cluster
          FORCED RUNNING RUNNING: discard ab keep=c             | data on b is of another cluster than
          SELF_FOUNDED RUNNING RUNNING: discard bc keep=a       | which you keep, has never had a write
              SELF_FOUNDED RUNNING RUNNING: replace bc keep=a       | which you keep, has never had a write
              FORCED EMPTY STOPPED: discard a keep=b                | has found no data there
          FORCED STOPPED STOPPED: discard a keep=b @0 wipe bc   | has found no data there
          FORCED STOPPED STOPPED: discard a keep=b @2 kill; wipe bc; resume | has found no data there
          """)
  void discard_dataMayBeWanted_isRefused(String story, String refusal) {
    Story.parse(story).assertEnds(refusal);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          FORCED STOPPED STOPPED: discard a keep=b | You give up the cluster on a (serves, 1 member, revision
          FORCED STOPPED STOPPED: discard a keep=b | You keep the cluster on b and c (stopped, 3 members, revision
          FORCED RUNNING RUNNING: replace a keep=b | You keep the cluster on b and c (serves, 3 members
          SELF_FOUNDED: discard a                  | It has never had a write
          """)
  void discard_anySide_isShownWithItsFigures(String story, String shown) {
    Story.parse(story).assertEnds(shown);
  }

  @ParameterizedTest
  @ValueSource(strings = {"SELF_FOUNDED: stop a; own a", "SELF_FOUNDED: log a; copy a"})
  void restore_dataHasNeverHadAWrite_isRefused(String story) {
    Story.parse(story).assertEnds("a has lost its data");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "FORCED RUNNING RUNNING: follow",
        "FORCED STOPPED STOPPED: discard a keep=b; follow; follow",
        "FORCED STOPPED STOPPED: discard a keep=b @1 kill; resume; follow; follow",
        "FORCED STOPPED STOPPED: discard a keep=b @2 kill; resume; follow; follow",
        "FORCED RUNNING RUNNING: discard bc keep=a @3 kill; resume; follow",
        "SELF_FOUNDED STOPPED STOPPED: follow; follow; follow",
        "SELF_FOUNDED STOPPED DATABASE_DAMAGED: follow; follow",
        "SELF_FOUNDED: discard a; follow",
        "SELF_FOUNDED: stop a; follow; follow",
        "SELF_FOUNDED: log a; follow",
        "SELF_FOUNDED_IN_USE: rewind a",
        "SELF_FOUNDED: discard a @2 kill; resume; follow",
        "SELF_FOUNDED: discard a @3 kill; resume; follow"
      })
  void follow_unwantedCluster_endsHealthy(String story) {
    Story.parse(story + "; diagnose").assertEnds("etcd is healthy");
  }
}

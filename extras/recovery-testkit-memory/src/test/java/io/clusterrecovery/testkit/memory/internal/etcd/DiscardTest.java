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
      FORCED EMPTY STOPPED: discard a keep=b                | has found no data there
      FORCED STOPPED STOPPED: discard a keep=b @0 wipe bc   | has found no data there
      FORCED STOPPED STOPPED: discard a keep=b @2 kill; wipe bc; resume | has found no data there
      """)
  void discard_dataMayBeWanted_isRefused(String story, String refusal) {
    Story.parse(story).assertEnds(refusal);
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
        "SELF_FOUNDED: discard a @2 kill; resume; follow",
        "SELF_FOUNDED: discard a @3 kill; resume; follow"
      })
  void follow_unwantedCluster_endsHealthy(String story) {
    Story.parse(story + "; diagnose").assertEnds("etcd is healthy");
  }
}

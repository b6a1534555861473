package io.clusterrecovery.etcd.internal.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RunId;
import io.clusterrecovery.etcd.internal.history.RestoreRecord;
import io.clusterrecovery.etcd.internal.restore.RestoreMarker.Undoing;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnfinishedRestoreTest {
  private static final RunId NOW = new RunId("now");

  @ParameterizedTest
  @CsvSource({
    "QUORUM_IS_THERE, 1, earlier, NOT, '', true",
    "QUORUM_IS_THERE, 1, earlier, BEGUN, '', true",
    "QUORUM_IS_THERE, 1, earlier, DONE, '', false", // rolled back
    "QUORUM_IS_THERE, 1, earlier, NOT, earlier, false", // verified
    "QUORUM_IS_THERE, 1, now, NOT, '', false",
    "QUORUM_IS_THERE, 3, earlier, NOT, '', false", // somebody has gone on by hand
    "QUORUM_UNKNOWN, 1, earlier, NOT, '', false",
  })
  void refusal_byWhatIsOnTheHost(
      Code code, long voters, String begun, Undoing undoing, String verified, boolean told) {
    List<RestoreMarker> markers =
        List.of(new RestoreMarker(new RunId(begun), "2026-11-23T08:00:00Z", undoing));
    List<RestoreRecord> records =
        List.of(new RestoreRecord(verified, "a", "sha", "c", "2026-11-23T08:01:00Z", 7));

    Optional<Refusal> refusal =
        UnfinishedRestore.refusal(
            List.of(new Refusal(code, "It is so.", "Do that.")),
            voters,
            markers,
            records,
            NOW,
            run -> false);

    assertThat(refusal.isPresent()).isEqualTo(told);
    refusal.ifPresent(r -> assertThat(r.found()).contains("run " + begun));
    refusal.ifPresent(r -> assertThat(r.next()).contains("rollback()"));
  }
}

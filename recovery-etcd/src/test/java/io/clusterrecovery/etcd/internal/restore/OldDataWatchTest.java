package io.clusterrecovery.etcd.internal.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.internal.memberdata.DataCheck;
import io.clusterrecovery.etcd.internal.memberdata.SurvivorData;
import io.clusterrecovery.etcd.internal.members.QuorumObservation;
import io.clusterrecovery.internal.shared.plan.OldData;
import io.clusterrecovery.internal.stored.StoredOldData;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OldDataWatchTest {
  @Test
  void of_readOfTheDataFails_callsItUnread() {
    assertThat(statesWith(DataCheck.unknown("killed"))).containsEntry("a", OldData.UNREAD);
  }

  @Test
  void of_runHasMovedTheManifestAside_seesNoChange() {
    assertThat(statesWith(DataCheck.NO_DIRECTORY)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"a, damaged, false", "a, unread, true", "a, 8, true", "b, damaged, true"})
  void withoutDamageOn_survivor_keepsEachOtherSignOfWrites(
      String member, String now, boolean moved) {
    OldDataWatch watch =
        new OldDataWatch(StoredOldData.read(member + "\t" + now), StoredOldData.read("a\t7\nb\t7"));

    assertThat(watch.withoutDamageOn("a").hasMoved()).isEqualTo(moved);
  }

  private static Map<String, OldData.Position> statesWith(DataCheck check) {
    RestoreSettings settings = mock(RestoreSettings.class);
    when(settings.memberName()).thenReturn("a");
    return OldDataWatch.of(
            settings,
            new QuorumObservation(
                List.of(), Optional.empty(), QuorumObservation.Source.THIS_RUN, 0),
            new SurvivorData.Unread(check.evidence()),
            new MemberData(settings, Map.of("a", check), Map.of(), List.of(), MovedMembers.NONE),
            Map.of(),
            RunContext.standalone())
        .now()
        .members();
  }
}

package io.clusterrecovery.etcd.internal.growth;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.client.FakeEtcd;
import io.clusterrecovery.etcd.internal.members.VoterReport;
import io.clusterrecovery.etcd.internal.members.VoterReport.Health;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetirementRulesTest {
  /** The last member is removed. */
  @ParameterizedTest
  @CsvSource({
    "HEALTHY HEALTHY SILENT, ''",
    "HEALTHY SILENT HEALTHY, would have no quorum",
    "HEALTHY SILENT, too few for a change",
    "WITHOUT_QUORUM SILENT SILENT, too few for a change"
  })
  void refusals_healthOfTheVoters_needQuorumBeforeAndAfter(String health, String words) {
    List<Health> states = Stream.of(health.split(" ", -1)).map(Health::valueOf).toList();
    List<EtcdMember> members =
        IntStream.range(0, states.size())
            .mapToObj(i -> FakeEtcd.member("a" + i, "m" + i, EtcdMember.Role.VOTER))
            .toList();
    List<VoterReport> reports =
        members.stream()
            .map(one ->
                new VoterReport(
                    one, states.get(members.indexOf(one)), members, Optional.empty(), ""))
            .toList();

    assertThat(new RetirementRules(reports, List.of(members.getLast())).refusals())
        .hasSize(words.isEmpty() ? 0 : 1)
        .allSatisfy(why -> assertThat(why.found()).contains(words));
  }
}

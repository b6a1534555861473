package io.clusterrecovery.etcd.internal.growth;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.client.FakeEtcd;
import io.clusterrecovery.etcd.internal.members.VoterReport;
import io.clusterrecovery.etcd.internal.members.VoterReport.Health;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberRemovalTest {

  /** The health of each voter, the one that is to be removed first. */
  @ParameterizedTest
  @CsvSource({
    "'SILENT HEALTHY HEALTHY', ''",
    "'SILENT HEALTHY HEALTHY HEALTHY', ''",
    "'HEALTHY HEALTHY HEALTHY', LOST_MEMBER_ALIVE",
    "'WITHOUT_QUORUM HEALTHY HEALTHY', LOST_MEMBER_ALIVE",
    "'SILENT HEALTHY', MEMBERSHIP_UNHEALTHY",
    "'SILENT SILENT HEALTHY', 'MEMBERSHIP_UNHEALTHY MEMBERSHIP_UNHEALTHY'",
    "'SILENT SILENT HEALTHY HEALTHY HEALTHY', MEMBERSHIP_UNHEALTHY",
  })
  void refusals_votersOfThatHealth_neverBetQuorum(String health, String codes) {
    List<EtcdMember> members = new ArrayList<>();
    String[] each = health.split(" ", -1);
    for (int i = 0; i < each.length; i++) {
      members.add(FakeEtcd.member("a" + i, "master-" + i, EtcdMember.Role.VOTER));
    }
    List<VoterReport> reports = new ArrayList<>();
    for (int i = 0; i < each.length; i++) {
      Health is = Health.valueOf(each[i]);
      List<EtcdMember> listed = is == Health.SILENT ? List.of() : members;
      reports.add(new VoterReport(members.get(i), is, listed, Optional.empty(), "as seen"));
    }
    List<Code> expected =
        codes.isEmpty()
            ? List.of()
            : List.of(codes.split(" ", -1)).stream().map(Code::valueOf).toList();
    assertThat(MemberRemoval.refusals(reports, members.get(0)))
        .extracting(Refusal::code)
        .containsExactlyElementsOf(expected);
  }
}

package io.clusterrecovery.etcd.internal.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.client.FakeEtcd;
import io.clusterrecovery.etcd.internal.members.EtcdOnHost;
import io.clusterrecovery.etcd.internal.members.MemberEvidence;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MovedMembersTest {
  @ParameterizedTest
  @CsvSource({
    "b, SILENT, SILENT, false, false, true",
    "c, SILENT, SILENT, false, false, false",
    "b, SEES_LEADER, SILENT, false, true, false",
    "b, SILENT, OPEN, false, true, false",
    "b, SILENT, SILENT, true, false, false",
    "b, SILENT, SILENT, true, true, true"
  })
  void judge_movedMember_isDownOnlyIfNobodyCanReachIt(
      String moved,
      MemberEvidence.ClientAnswer client,
      MemberEvidence.PeerPort port,
      boolean runs,
      boolean all,
      boolean down) {
    MemberEvidence member =
        new MemberEvidence(
            FakeEtcd.member("2", "b", EtcdMember.Role.VOTER),
            MemberEvidence.Standing.UNMENTIONED,
            client,
            port,
            new EtcdOnHost(EtcdOnHost.Etcd.MAY_RUN, ""));

    assertThat(new MovedMembers(Set.of(moved), all).judge(member, () -> runs).isPresent())
        .isEqualTo(down);
  }
}

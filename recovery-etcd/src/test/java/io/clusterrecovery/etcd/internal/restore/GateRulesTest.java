package io.clusterrecovery.etcd.internal.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.client.FakeEtcd;
import io.clusterrecovery.etcd.internal.members.EtcdOnHost;
import io.clusterrecovery.etcd.internal.members.MemberEvidence;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.ClientAnswer;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.PeerPort;
import io.clusterrecovery.etcd.internal.members.QuorumObservation;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class GateRulesTest {
  @Test
  void beforeFences_nobodyConfirmsTheLossAnyMore_refusesIfAWitnessIsRequired() {
    QuorumObservation planned = withLostHost(EtcdOnHost.Etcd.DOES_NOT_RUN);
    QuorumObservation now = withLostHost(EtcdOnHost.Etcd.UNKNOWN);

    assertThat(new GateRules(planned, true, true).ofPlan()).isEmpty();
    assertThat(new GateRules(planned, true, true).beforeFences(now))
        .extracting(Refusal::code)
        .containsExactly(Code.LOSS_UNCONFIRMED);
    assertThat(new GateRules(planned, true, false).beforeFences(now)).isEmpty();
  }

  private static QuorumObservation withLostHost(EtcdOnHost.Etcd etcd) {
    return new QuorumObservation(
        List.of(
            silent("a", MemberEvidence.Standing.SURVIVOR, EtcdOnHost.NOT_GIVEN),
            silent("b", MemberEvidence.Standing.VOUCHED_LOST, new EtcdOnHost(etcd, ""))),
        Optional.empty(),
        QuorumObservation.Source.ETCD,
        1);
  }

  private static MemberEvidence silent(
      String name, MemberEvidence.Standing standing, EtcdOnHost host) {
    return new MemberEvidence(
        FakeEtcd.member(name, name, EtcdMember.Role.VOTER),
        standing,
        ClientAnswer.SILENT,
        PeerPort.SILENT,
        host);
  }
}

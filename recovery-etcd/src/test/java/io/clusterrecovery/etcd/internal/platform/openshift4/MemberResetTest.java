package io.clusterrecovery.etcd.internal.platform.openshift4;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.HistoryCheck;
import io.clusterrecovery.etcd.OpenShift4;
import io.clusterrecovery.etcd.internal.client.FakeEtcd;
import io.clusterrecovery.testkit.FakeClock;
import io.clusterrecovery.testkit.internal.contract.PlanContract;
import java.net.URI;
import org.junit.jupiter.api.Test;

class MemberResetTest {
  private static final URI PEER = FakeEtcd.peer("m0");

  private final FakeClock clock = new FakeClock();
  private final FakeEtcd etcd = new FakeEtcd(clock);
  private final FakeMaster master = new FakeMaster("4.21");

  MemberResetTest() {
    etcd.put(FakeEtcd.member("2", "two", EtcdMember.Role.VOTER));
    etcd.serve(URI.create("http://two.test:2379"), "2");
    etcd.put(FakeEtcd.member("3", "m0", EtcdMember.Role.VOTER));
  }

  @Test
  void memberReset_shownPlan_runs() {
    PlanContract.by(clock)
        .assertRuns(
            "OpenShift4.memberReset(EtcdCluster, String, URI, RemoteHost)",
            () -> OpenShift4.memberReset(etcd.cluster(), "m0", PEER, master));

    assertEmptied();
  }

  @Test
  void memberReset_shownPlanWithAHistoryCheck_runs() {
    PlanContract.by(clock)
        .assertRuns(
            "OpenShift4.memberReset(EtcdCluster, String, URI, RemoteHost, HistoryCheck)",
            () ->
                OpenShift4.memberReset(
                    etcd.cluster(),
                    "m0",
                    PEER,
                    master,
                    HistoryCheck.by(OpenShift4.scripts()).leaving("m0", master).build()));

    assertEmptied();
  }

  private void assertEmptied() {
    assertThat(master.kept).isEqualTo(FakeMaster.OLD);
    assertThat(etcd.members).containsOnlyKeys("1", "2");
  }
}

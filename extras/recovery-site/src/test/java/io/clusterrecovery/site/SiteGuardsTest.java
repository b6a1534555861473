package io.clusterrecovery.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.mockStatic;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.when;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.HistoryCheck;
import io.clusterrecovery.etcd.MemberExpander;
import io.clusterrecovery.etcd.MemberRetirer;
import io.clusterrecovery.etcd.Membership;
import io.clusterrecovery.etcd.internal.shared.MemberRemover;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.site.internal.platform.FailedMembers;
import io.clusterrecovery.site.internal.recovery.FencedGrowth;
import io.clusterrecovery.testkit.FakeHost;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The checks that a remedy adds to those of its operations. */
class SiteGuardsTest {
  private static final Master MASTER = new Master("master-1", "192.0.2.11");

  private final RunContext run = RunContext.standalone();

  @Test
  void failedMembers_plannedAgainAfterASuccessorHasTheName_stillMeansTheOldMember() {
    EtcdCluster etcd = mock(EtcdCluster.class);
    FailedMembers step = new FailedMembers(etcd, List.of(MASTER));
    List<EtcdMember> before = List.of(member("old"));
    List<EtcdMember> after = List.of(member("successor"));
    MemberRemover remover = mock(MemberRemover.class);
    when(remover.prepare(any())).thenReturn(prepared(Plan.of("remove", "etcd")));

    try (var members = mockStatic(EtcdMember.class);
        var removers = mockStatic(MemberRemover.class)) {
      members.when(() -> EtcdMember.listedBy(etcd)).thenReturn(before).thenReturn(after);
      removers.when(() -> MemberRemover.of(any(), any())).thenReturn(remover);

      step.prepare(run);
      step.prepare(run);

      removers.verify(() -> MemberRemover.of(etcd, "old"), times(2));
    }
  }

  @Test
  void rejoin_growthRefusesAfterTheFence_endsTheStep() {
    MemberRetirer fence = mock(MemberRetirer.class);
    MemberExpander growth = mock(MemberExpander.class);
    when(fence.prepare(any()))
        .thenReturn(
            prepared(
                Plan.of("fence", "etcd")
                    .change(Change.of("fence", "stop etcd", "master-1", "runs", "stopped"))));
    when(growth.operation()).thenReturn("grow");
    when(growth.prepare(any()))
        .thenReturn(
            prepared(
                Plan.of("grow", "etcd")
                    .refuse(Code.TWO_CLUSTERS, "Its data is newer.", "Keep it.")));

    assertThatThrownBy(() -> run.carryOut(new FencedGrowth(fence, growth)))
        .hasMessageContaining("Its data is newer");
  }

  @Test
  void renewing_restartWouldStartASecondCluster_isRefused(@TempDir Path folder) throws IOException {
    Files.writeString(folder.resolve("ssh_config"), "ProxyCommand false\n");
    Path site =
        Files.writeString(
            folder.resolve("site.yaml"),
            """
            platform: kubeadm
            ssh: {config: ssh_config}
            etcd: {tls: false}
            masters:
              master-1: {address: 192.0.2.11}
            """);
    HistoryCheck check = mock(HistoryCheck.class);
    doThrow(Refusals.refused(Code.TWO_CLUSTERS, "Its data is old.", "Move it aside."))
        .when(check)
        .checkRestartOf(List.of("master-1"));
    ClusterOperations operations = mock(ClusterOperations.class, RETURNS_DEEP_STUBS);
    when(operations.historyCheck().build()).thenReturn(check);

    try (var all = mockStatic(ClusterOperations.class);
        ClusterDescription cluster =
            ClusterDescription.reader()
                .hosts(Map.of(MASTER.address(), FakeHost.named("master-1")))
                .read(site)) {
      all.when(() -> ClusterOperations.of(any())).thenReturn(operations);

      assertThat(Remedy.renewing(cluster).runbook().build().plan().refusals())
          .extracting(Refusal::code)
          .contains(Code.TWO_CLUSTERS);
    }
  }

  private static Prepared<Membership> prepared(Plan.Builder plan) {
    return new Prepared<>(
        plan.build(), acting -> new Membership("c", List.of(), List.of(), List.of()));
  }

  private static EtcdMember member(String id) {
    return new EtcdMember(
        id,
        MASTER.name(),
        List.of(URI.create("https://192.0.2.11:2380")),
        List.of(URI.create("https://192.0.2.11:2379")),
        EtcdMember.Role.VOTER);
  }
}

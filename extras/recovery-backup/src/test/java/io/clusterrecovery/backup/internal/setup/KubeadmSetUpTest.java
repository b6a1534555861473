package io.clusterrecovery.backup.internal.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.backup.TestSite;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.testkit.FakeClock;
import io.clusterrecovery.testkit.FakeHost;
import io.clusterrecovery.testkit.internal.contract.PlanContract;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class KubeadmSetUpTest {
  @Test
  void plan_kubeadmsOwnChecksFail_movesNoCertificatesAside() {
    FakeHost host = FakeHost.named("new-0");
    host.on("");
    host.on("phase preflight")
        .fails(1, "[ERROR Port-6443]: port 6443 is in use\n" + "a hint\n".repeat(50));
    EmptyHosts site = siteOn(host);
    RunContext run = RunContext.standalone();
    List<MarkedStep.Work> works =
        new KubeadmSetUp(KubeadmFirstMaster.of(site))
            .plan(Optional.empty(), run, Plan.of("set up", "new-0"));

    assertThatThrownBy(() -> works.forEach(work -> work.act().accept(run)))
        .hasMessageContaining("port 6443 is in use");

    assertThat(host.commands()).extracting(HostScripts::nameOf).doesNotContain("clear-kubeadm.sh");
  }

  @Test
  void plan_siteIgnoresAllChecks_namesNoSingleOne() {
    FakeHost host = FakeHost.named("new-0");
    host.on("");
    EmptyHosts site = siteOn(host);
    when(site.platformSettings().yaml("join"))
        .thenReturn("nodeRegistration: {ignorePreflightErrors: [all]}");
    RunContext run = RunContext.standalone();

    new KubeadmSetUp(KubeadmFirstMaster.of(site))
        .plan(Optional.empty(), run, Plan.of("set up", "new-0"))
        .get(0)
        .act()
        .accept(run);

    assertThat(host.commands().stream().flatMap(command -> command.arguments().stream()))
        .filteredOn(word -> word.startsWith("--ignore-preflight-errors"))
        .containsExactly("--ignore-preflight-errors=all");
  }

  @Test
  void setUp_shownPlan_runs() {
    FakeHost host = FakeHost.named("new-0");
    host.on("");
    host.on("look.sh").prints("kubeadm=v1.34.1\nunit=kubelet\nprogram=kubectl\nprogram=etcdutl\n");

    PlanContract.by(new FakeClock())
        .assertRuns("FirstMaster.setUp()", () -> KubeadmFirstMaster.of(siteOn(host)).setUp());
  }

  private static EmptyHosts siteOn(FakeHost host) {
    EmptyHosts site =
        new EmptyHosts(
            mock(ClusterDescription.class, RETURNS_DEEP_STUBS),
            TestSite.CONTENTS,
            "00",
            List.of(new Master("new-0", "10.0.102.101")),
            master -> host);
    when(site.platformSettings().yaml("join")).thenReturn("");
    return site;
  }
}

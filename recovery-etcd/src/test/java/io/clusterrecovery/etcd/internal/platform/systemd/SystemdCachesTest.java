package io.clusterrecovery.etcd.internal.platform.systemd;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.PrintedInventory;
import io.clusterrecovery.etcd.RecordingHost;
import io.clusterrecovery.etcd.SystemdEtcd;
import io.clusterrecovery.etcd.internal.host.HostInventory;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A host as kubespray sets it up: etcd and the kubelet are units, the API server is a pod. */
class SystemdCachesTest {
  private static final String KUBELET =
      PrintedInventory.process(
          11, "", "0::/system.slice/kubelet.service", "/usr/local/bin/kubelet");
  private static final String API_SERVER =
      PrintedInventory.process(12, "/pods/1/containers/kube-apiserver", "0::/", "kube-apiserver");
  private static final String BY_HAND =
      PrintedInventory.process(13, "", "0::/user.slice/session-1.scope", "kube-scheduler");

  @Test
  void prepareRestart_revisionsNotRaised_restartsAllThatCaches() {
    Plan plan = plan(false, List.of(KUBELET, API_SERVER));

    assertThat(plan.changes())
        .extracting(Change::id)
        .containsExactly("restart/pod/kube-apiserver@h", "restart/kubelet@h");
    assertThat(plan.refusals()).isEmpty();
    assertThat(plan.notes()).singleElement().asString().contains("started after the restored etcd");
  }

  @Test
  void prepareRestart_revisionsRaised_restartsWhatWasNamedAsWhatItIs() {
    Plan plan = plan(true, List.of(KUBELET, API_SERVER), "kube-apiserver");

    assertThat(plan.changes())
        .extracting(Change::what)
        .containsExactly("restart the pod of kube-apiserver", "restart kubelet");
  }

  @Test
  void prepareRestart_revisionsRaised_restartsAStaticApiServerAndItsKubeletUnasked() {
    assertThat(plan(true, List.of(KUBELET, API_SERVER)).changes())
        .extracting(Change::what)
        .containsExactly("restart the pod of kube-apiserver", "restart kubelet");
    assertThat(plan(true, List.of(KUBELET)).changes()).isEmpty();
  }

  @Test
  void holders_rewindHasStoppedKubeletAndApiServer_refusesNothing() {
    RecordingHost host =
        new RecordingHost("h")
            .prints(
                PrintedInventory.PROCESSES,
                PrintedInventory.process(14, "/pods/2/containers/kube-proxy", "0::/", "kube-proxy"))
            .prints("systemctl show", "LoadState=not-found\nActiveState=inactive\n")
            .holds("/run/stopped-api-servers", "kubelet\n")
            .holds(
                "/etc/kubernetes/manifests/kube-apiserver.yaml",
                "{kind: Pod, spec: {containers: [{command: [kube-apiserver]}]}}");
    Plan.Builder plan = Plan.of("roll back", "h");

    assertThat(
            new SystemdCaches("etcd", List.of("kube-apiserver"), host, "/run")
                .holders(false, HostInventory.readPrograms(host), plan))
        .hasSize(1);
    assertThat(plan.build().refusals()).isEmpty();
  }

  @Test
  void prepareRestart_nameOfNothing_isRefused() {
    assertThat(plan(false, List.of(KUBELET), "kube-apiserver", "other").refusals())
        .extracting(Refusal::code)
        .containsExactly(Code.ETCD_CONFIG_UNSUPPORTED, Code.ETCD_CONFIG_UNSUPPORTED);
  }

  @Test
  void prepareRestart_podsWithoutAKubelet_isRefused() {
    assertThat(plan(false, List.of(API_SERVER)).refusals())
        .singleElement()
        .satisfies(refusal -> assertThat(refusal.next()).contains("Start the kubelet"));
  }

  @Test
  void prepareRestart_processOfNothing_isRefusedOnlyWhereRevisionsGoBack() {
    assertThat(plan(false, List.of(BY_HAND)).refusals())
        .extracting(Refusal::code)
        .containsExactly(Code.STALE_CACHE);
    assertThat(plan(true, List.of(BY_HAND)).refusals()).isEmpty();
  }

  private static Plan plan(boolean raised, List<String> processes, String... named) {
    RecordingHost host =
        new RecordingHost("h")
            .prints(PrintedInventory.PROCESSES, String.join("\n", processes))
            .prints("systemctl show", "LoadState=not-found\nActiveState=inactive\n");
    Plan.Builder plan = Plan.of("restore", "h");
    SystemdEtcd.unit("etcd")
        .restarting(named)
        .prepareRestart(host, raised, RunContext.standalone(), plan);
    return plan.build();
  }
}

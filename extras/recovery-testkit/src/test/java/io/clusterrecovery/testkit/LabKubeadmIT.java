package io.clusterrecovery.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.testkit.internal.machine.Await;
import io.clusterrecovery.testkit.internal.machine.Exec;
import io.clusterrecovery.testkit.internal.machine.LabTraces;
import io.clusterrecovery.testkit.internal.machine.MachineState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

// Takes about 40 s: real kubeadm founds a cluster.
@Tag("long")
class LabKubeadmIT {
  private static final Duration LIMIT = Duration.ofMinutes(2);

  @Test
  void lab_ofOneHostMadeByKubeadm_runsStaticPodsAndLeavesTheMachineAsItWas() {
    MachineState before = MachineState.look();

    String id;
    try (Lab lab = Lab.builder().hosts("master-0").kubeadm(true).aws(false).start()) {
      id = lab.id();
      List<String> running =
          List.of(
              "etcd-master-0 Running",
              "kube-apiserver-master-0 Running",
              "kube-controller-manager-master-0 Running",
              "kube-proxy Running",
              "kube-scheduler-master-0 Running");
      Await.until("the kubelet has reported its pods", LIMIT, () -> pods(lab).equals(running));
      assertThat(lab.host("master-0").run("sh", "-c", "command -v etcd etcdctl etcdutl").out())
          .isEmpty();
      lab.host("master-0").powerOff();
      lab.host("master-0").boot();
      Await.until(
          "the API is back after a reboot", LIMIT, () -> lab.host("master-0").answers(6443));
    }

    LabTraces.assertNone(id);
    assertThat(before.differences(MachineState.look())).isEmpty();
  }

  /** By kubeadm's defaults, client certificates need nobody, and serving ones no request. */
  @Test
  void lab_ofThreeHostsMadeByKubeadm_takesAnotherWithoutAnyApproval() {
    String id;
    try (Lab lab = Lab.builder().hosts("master-0", "master-1", "master-2").kubeadm(true).start()) {
      id = lab.id();
      LabHost host = lab.create("master-3");
      lab.startJoin(host, lab.host("master-0"));
      lab.awaitJoined(host);

      assertThat(kubectl(lab, "get", "nodes", "-o", "name").lines()).hasSize(4);
      assertThat(kubectl(lab, "get", "csr", "--no-headers").lines())
          .isNotEmpty()
          .allMatch(request -> request.contains("kube-apiserver-client-kubelet"))
          .allMatch(request -> request.contains("Approved,Issued"));
      Await.until("its etcd runs", LIMIT, () -> pods(lab).contains("etcd-master-3 Running"));
    }
    LabTraces.assertNone(id);
  }

  private static List<String> pods(Lab lab) {
    String columns = "custom-columns=NAME:.metadata.name,PHASE:.status.phase";
    return kubectl(lab, "get", "pods", "-n", "kube-system", "--no-headers", "-o", columns)
        .lines()
        .map(line -> line.replaceAll("\\s+", " ").replaceFirst("^(kube-proxy)-\\w+", "$1"))
        .toList();
  }

  private static String kubectl(Lab lab, String... arguments) {
    List<String> argv =
        new ArrayList<>(
            List.of(lab.bin().resolve("kubectl").toString(), "--kubeconfig=" + lab.kubeconfig()));
    argv.addAll(List.of(arguments));
    return Exec.run(LIMIT, new byte[0], argv).orThrow();
  }
}

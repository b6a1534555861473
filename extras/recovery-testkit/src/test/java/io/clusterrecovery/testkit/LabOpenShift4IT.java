package io.clusterrecovery.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.testkit.internal.machine.LabTraces;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

// Takes about 50 s: a control plane of static pods comes up, and is restored from its backup.
@Tag("long")
class LabOpenShift4IT {
  private static final String[] MASTERS = {"master-0", "master-1", "master-2"};

  @Test
  void lab_ofOneMasterAsFrom412_isRestoredFromItsBackup() {
    String id;
    try (Lab lab = lab(OpenShift4Layout.FROM_4_12, "master-0").start()) {
      id = lab.id();
      OpenShift4Hand hand = new OpenShift4Hand(lab, "master-0");
      assertThat(hand.onHost("cat /etc/os-release")).contains("OPENSHIFT_VERSION=\"4.16\"");

      assertThat(hand.onHost("cluster-backup.sh /home/core/backup"))
          .endsWith("snapshot db and kube resources are successfully saved to /home/core/backup");
      hand.kubectl("create", "configmap", "after-backup");
      assertThat(hand.onHost("cluster-restore.sh /home/core/backup"))
          .contains("...stopping kube-apiserver-pod.yaml\n", "starting restore-etcd static pod\n")
          .contains("starting kube-scheduler-pod.yaml\n");

      hand.awaitApi();
      assertThat(hand.kubectl("get", "configmaps")).doesNotContain("after-backup");
    }
    LabTraces.assertNone(id);
  }

  /** With one member before and after, its list says nothing to the operators. */
  @Test
  void lab_ofOneMasterAsFrom418_keepsTheRestorePodUntilARolloutIsAskedFor() {
    try (Lab lab = lab(OpenShift4Layout.FROM_4_18, "master-0").start()) {
      OpenShift4Hand hand = new OpenShift4Hand(lab, "master-0");
      hand.onHost("cluster-backup.sh /home/core/backup");
      hand.onHost("cluster-restore.sh /home/core/backup");
      hand.awaitApi();
      assertThat(hand.onHost("cat /etc/kubernetes/manifests/etcd-pod.yaml"))
          .contains("snapshot restore");

      hand.redeployEtcd();
      hand.awaitUsualPod();
    }
  }

  @Test
  void lab_asFrom418_thatLostTwoMasters_growsToThreeAgain() {
    try (Lab lab = lab(OpenShift4Layout.FROM_4_18, MASTERS).start()) {
      OpenShift4Hand hand = new OpenShift4Hand(lab, "master-0");
      hand.onHost("cluster-backup.sh /home/core/backup");
      hand.kubectl("create", "configmap", "after-backup");
      lab.host("master-1").powerOff();
      lab.host("master-2").powerOff();

      assertThat(hand.onHost("quorum-restore.sh"))
          .startsWith("...stopping etcd-pod.yaml\nWaiting for container etcd to stop\n")
          .endsWith("starting restore-etcd static pod");
      hand.awaitApi();
      assertThat(hand.kubectl("get", "configmaps")).contains("after-backup");
      hand.turnGuardOff();
      hand.awaitUsualPod();
      hand.grow("master-3", "master-4");
      assertThat(hand.voters()).containsExactlyInAnyOrder("master-0", "master-3", "master-4");

      lab.host("master-3").powerOff();
      lab.host("master-4").powerOff();
      hand.onHost("cluster-restore.sh /home/core/backup");
      hand.awaitApi();
      assertThat(hand.kubectl("get", "configmaps")).doesNotContain("after-backup");
      assertThat(hand.voters()).containsExactly("master-0");
    }
  }

  @Test
  void lab_asFrom412_thatLostTwoMasters_growsToThreeAgain() {
    try (Lab lab = lab(OpenShift4Layout.FROM_4_12, MASTERS).start()) {
      OpenShift4Hand hand = new OpenShift4Hand(lab, "master-0");
      hand.onHost("cluster-backup.sh /home/core/backup");
      lab.host("master-1").powerOff();
      lab.host("master-2").powerOff();

      hand.onHost("cluster-restore.sh /home/core/backup");
      hand.awaitApi();
      hand.turnGuardOff();
      hand.awaitUsualPod();
      hand.grow("master-3", "master-4");

      assertThat(hand.voters()).containsExactlyInAnyOrder("master-0", "master-3", "master-4");
    }
  }

  @Test
  void lab_withoutOperators_leavesTheRestorePodWhereItIs() {
    try (Lab lab =
        Lab.builder()
            .hosts("master-0")
            .openShift4WithoutOperators(OpenShift4Layout.FROM_4_18)
            .aws(false)
            .start()) {
      OpenShift4Hand hand = new OpenShift4Hand(lab, "master-0");
      hand.onHost("quorum-restore.sh");
      hand.awaitApi();
      assertThat(hand.onHost("cat /etc/kubernetes/manifests/etcd-pod.yaml"))
          .contains("--force-new-cluster");

      hand.onHost(
          "cp /etc/kubernetes/static-pod-resources/etcd-pod-1/etcd-pod.yaml"
              + " /etc/kubernetes/manifests/");
      hand.awaitUsualPod();
    }
  }

  private static LabBuilder lab(OpenShift4Layout layout, String... masters) {
    return Lab.builder().hosts(masters).openShift4(layout).aws(false).listener(System.out::println);
  }
}

package io.clusterrecovery.etcd.internal.hold;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Change;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.etcd.KubeadmObjects;
import io.clusterrecovery.etcd.QuorumRestorer;
import io.clusterrecovery.etcd.internal.memberdata.KubeadmSurvivor;
import io.clusterrecovery.testkit.LabHost;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * A worker runs a pod that is newer than the snapshot, and a volume is attached to it. Nothing of
 * it is touched until the controllers are released.
 */
// Takes about 220 s: kubeadm founds a cluster, and a worker joins it.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(OrderAnnotation.class)
@Tag("long")
class ControllerHoldIT {
  private static final String NEWER =
      """
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: newer}
      spec:
        selector: {matchLabels: {app: newer}}
        template:
          metadata: {labels: {app: newer}}
          spec:
            hostNetwork: true
            automountServiceAccountToken: false
            containers:
            - {name: newer, image: "registry.k8s.io/pause:3.10.1", command: [sleep, "424242"]}
      ---
      apiVersion: v1
      kind: PersistentVolume
      metadata: {name: newer-volume}
      spec:
        accessModes: [ReadWriteOnce]
        capacity: {storage: 1Gi}
        csi: {driver: disks.example.com, volumeHandle: disk-1}
      ---
      apiVersion: storage.k8s.io/v1
      kind: VolumeAttachment
      metadata: {name: newer-attachment}
      spec:
        attacher: disks.example.com
        nodeName: worker-0
        source: {persistentVolumeName: newer-volume}
      """;

  /** It runs as the DaemonSet of AWS's cloud controller manager does. */
  private static final String CLOUD_CONTROLLER =
      """
      apiVersion: v1
      kind: Pod
      metadata: {name: cloud-controller}
      spec:
        nodeName: master-0
        hostNetwork: true
        containers:
        - {name: manager, image: "registry.k8s.io/pause:3.10.1", command: [sleep, "434343"]}
      """;

  private static final String CONTROLLERS =
      "pgrep -x kube-controller; pgrep -x kube-scheduler; true";

  private KubeadmSurvivor survivor;
  private LabHost worker;
  private String pod = "";

  @BeforeAll
  void runSomethingNewer(@TempDir Path folder) throws Exception {
    survivor = KubeadmSurvivor.start(folder);
    worker = survivor.lab().create("worker-0");
    String master = survivor.lab().joinConfiguration(worker, survivor.host());
    String config = master.replaceFirst("(?m)^controlPlane:\n( .*\n)*", "");
    worker.write("/run/join.yaml", config.getBytes(UTF_8), "0600");
    worker.script("kubeadm join --config /run/join.yaml").orThrow();
    survivor.objects().apply(CLOUD_CONTROLLER);
    await(
        "the pod in the master's network",
        () -> survivor.host().script("pgrep -f '^sleep 434343'").ok());
    survivor.save();
    KubeadmObjects objects = survivor.objects();
    objects.apply(NEWER);
    await("the newer pod", () -> !newer().isEmpty());
    pod = newer();
    survivor.loseQuorum();
  }

  @AfterAll
  void stop() {
    survivor.close();
  }

  @Test
  @Order(0)
  void restore_holdThatFails_doesNotBlockARunWithoutIt() {
    String unit = "/etc/systemd/system/cluster-recovery-api-door.service";
    survivor.host().script("mkdir " + unit + ".part").orThrow();

    assertThatThrownBy(() -> restorer().restore())
        .hasMessageContainingAll("has taken the hold", "acceptRisksOfOlderState()");

    Plan without =
        survivor
            .restorer(survivor.ssh(), survivor.etcdutl())
            .acceptRisksOfOlderState()
            .build()
            .plan();
    assertThat(without.refusals()).isEmpty();
    assertThat(without.changes())
        .extracting(Change::id)
        .isNotEmpty()
        .noneMatch(id -> id.startsWith("hold/"));
    survivor.host().script("rmdir " + unit + ".part").orThrow();
  }

  @Test
  @Order(1)
  void restore_holdingControllers_touchesNothingThatIsNewer() throws Exception {
    assertThat(restorer().plan().warnings())
        .anyMatch(warning ->
            warning.contains("cannot hold these pods")
                && warning.contains(": default/cloud-controller."));

    restorer().restore();

    survivor.objects().awaitReady();
    assertNothingActs();
  }

  /** Held controllers stay held after a reboot. */
  @Test
  @Order(2)
  void reboot_whileControllersWait_changesNothing() throws Exception {
    survivor.host().powerOff();
    survivor.host().boot();

    survivor.objects().awaitReady();
    assertNothingActs();
  }

  @Test
  @Order(3)
  void releaseControllers_letsThemActOnTheRestoredState() {
    QuorumRestorer restorer = restorer();
    String plan = restorer.releasing().plan().details();

    assertThat(plan)
        .contains("kube-controller-manager", "kube-scheduler")
        .contains(
            "created deployments default/newer", "created volumeattachments newer-attachment");
    assertThat(restorer.releaseControllers()).isTrue();
    assertThat(survivor.host().script(CONTROLLERS).orThrow().lines()).hasSize(2);
    await("the end of the newer pod", () -> newer().isEmpty());
    assertThat(restorer.releaseControllers()).isFalse();
    assertThat(survivor.host().script("iptables -S; ls /etc/systemd/system").orThrow())
        .doesNotContainIgnoringCase("cluster-recovery");
  }

  private QuorumRestorer restorer() {
    return survivor.restorer(survivor.ssh(), survivor.etcdutl()).holdControllers().build();
  }

  /** A kubelet that reaches the API again ends such a pod within a few seconds. */
  private void assertNothingActs() {
    String api = "curl -sk --max-time 3 https://%s:6443/livez".formatted(survivor.host().address());
    assertThat(worker.script(api).ok()).isFalse();
    long end = System.nanoTime() + Duration.ofSeconds(20).toNanos();
    await("20 seconds in which nothing acts", () -> System.nanoTime() > end);
    assertThat(newer()).isEqualTo(pod);
    assertThat(survivor.host().script(CONTROLLERS).orThrow()).isEmpty();
  }

  private String newer() {
    return worker.script("pgrep -f '^sleep 424242'; true").orThrow();
  }

  private static void await(String what, BooleanSupplier there) {
    RunContext.standalone()
        .await(
            Wait.named(what, Duration.ofMinutes(3)),
            () -> there.getAsBoolean() ? Poll.done(true) : Poll.notYet("not yet"));
  }
}

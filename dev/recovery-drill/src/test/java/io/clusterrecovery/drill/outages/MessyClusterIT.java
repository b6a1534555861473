package io.clusterrecovery.drill.outages;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.testkit.internal.release.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The work of users and workers raises no alarm about the control plane. */
// Takes about 300 s: five diagnoses and five checks of a kubeadm master, beside a busy core.
@Tag("alone")
@Tag("long")
class MessyClusterIT {
  private static final int ROUNDS = 5;
  private static final int DEPLOYMENTS = 300;
  private static final String MASTER = "master-0";

  /** Each command is more load for the other. */
  private static final String BOTH =
      "{ recover diagnose %1$s; echo diagnose ends with $?; } & recover check %1$s --snapshot %2$s; echo check ends with $?; wait";

  private static final String DEPLOYMENT =
      """
      ---
      {apiVersion: apps/v1, kind: Deployment, metadata: {name: %1$s, namespace: %2$s}, spec: {replicas: %3$s, selector: {matchLabels: {app: %1$s}},
        template: {metadata: {labels: {app: %1$s}}, spec: {containers: [{name: main, image: unused}]}}}}
      """;

  private static final String POD =
      """
      ---
      {apiVersion: v1, kind: Pod, metadata: {name: %s}, spec: {tolerations: [{key: node-role.kubernetes.io/control-plane, operator: Exists}],
        containers: [{name: main, image: unused}], %s}}
      """;

  private static final String OBSTACLES =
      """
      ---
      {apiVersion: v1, kind: Namespace, metadata: {name: full}}
      ---
      {apiVersion: v1, kind: ResourceQuota, metadata: {name: none, namespace: full}, spec: {hard: {pods: '0'}}}
      ---
      {apiVersion: v1, kind: Namespace, metadata: {name: stuck}}
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: held, namespace: stuck, finalizers: [example.com/never]}}
      ---
      {apiVersion: v1, kind: Node, metadata: {name: dead-worker}}
      ---
      {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: disks}, provisioner: disks.example.com, volumeBindingMode: WaitForFirstConsumer}
      ---
      {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data},
        spec: {storageClassName: disks, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
      ---
      {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicy, metadata: {name: few},
        spec: {validations: [{expression: 'object.spec.replicas <= 3'}],
          matchConstraints: {resourceRules: [{apiGroups: [apps], apiVersions: [v1], operations: [UPDATE], resources: [replicasets]}]}}}
      ---
      {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding, metadata: {name: few},
        spec: {policyName: few, validationActions: [Deny]}}
      ---
      {apiVersion: apiregistration.k8s.io/v1, kind: APIService, metadata: {name: v1beta1.metrics.k8s.io},
        spec: {group: metrics.k8s.io, version: v1beta1, groupPriorityMinimum: 100, versionPriority: 100, service: {namespace: default, name: gone}}}
      """;

  @TempDir Path reports;

  @Test
  void diagnoseAndCheck_messyHealthyCluster_alwaysEndWithZero() throws IOException {
    System.setProperty("launch.root", Checkout.file("").toString());
    try (OutageLab lab = boot()) {
      makeMess(lab);
      lab.await(
          "the quota's rejection",
          () ->
              lab.kubectl(
                  MASTER,
                  "wait",
                  "deployment/over-quota",
                  "-n",
                  "full",
                  "--for=condition=ReplicaFailure"));
      assertMess(lab);
      String snapshot = lab.saveSnapshot();
      // It ends with this JVM at the latest.
      Process busy = new ProcessBuilder("sh", "-c", "while kill -0 $PPID; do :; done").start();
      try {
        for (int round = 0; round < ROUNDS; round++) {
          OutageLab.Typed typed =
              lab.type(BOTH.formatted(MASTER + " --ssh-config " + lab.lab().sshConfig(), snapshot));
          assertThat(typed.screen()).contains("diagnose ends with 0", "check ends with 0");
        }
      } finally {
        busy.destroy();
      }
    }
  }

  private OutageLab boot() throws IOException {
    return new OutageLab(KubeadmOutages.ONE_MASTER, reports, System.out);
  }

  private static void assertMess(OutageLab lab) {
    assertThat(read(lab, "pods", ".items[*].status.phase"))
        .isEqualTo("Pending Pending Pending Pending");
    assertThat(read(lab, "namespace/stuck", ".status.phase")).isEqualTo("Terminating");
    assertThat(read(lab, "deployment/app-0", ".status.observedGeneration")).isEqualTo("1");
    assertThat(read(lab, "apiservice/v1beta1.metrics.k8s.io", ".status.conditions[0].status"))
        .isEqualTo("False");
    assertThat(lab.kubectl(MASTER, "get", "replicasets", "-n", "full", "-o", "yaml"))
        .contains("exceeded quota");
  }

  private static void makeMess(OutageLab lab) throws IOException {
    lab.await("the default service account", () -> read(lab, "serviceaccount/default", ".kind"));
    Path file =
        Files.writeString(
            lab.folder().resolve("mess.yaml"),
            OBSTACLES
                + IntStream.range(0, DEPLOYMENTS)
                    .mapToObj(i -> DEPLOYMENT.formatted("app-" + i, "default", 0))
                    .collect(Collectors.joining())
                + DEPLOYMENT.formatted("over-quota", "full", 1)
                + POD.formatted(
                    "volume", "volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]")
                + POD.formatted(
                    "claim", "resourceClaims: [{name: gpu, resourceClaimName: not-yet}]")
                + POD.formatted("gate", "schedulingGates: [{name: example.com/closed}]")
                + POD.formatted("misfit", "nodeSelector: {hardware: absent}"));
    lab.await(
        "the users' objects",
        () ->
            lab.kubectl(
                MASTER, "apply", "--server-side", "--validate=false", "-f", file.toString()));
    lab.kubectl(MASTER, "delete", "namespace", "stuck", "--wait=false");
    lab.await(
        "the first ReplicaSet",
        () -> lab.kubectl(MASTER, "wait", "deployment/app-0", "--for=condition=Available"));
    lab.kubectl(MASTER, "patch", "deployment/app-0", "-p", "{\"spec\":{\"replicas\":5}}");
  }

  private static String read(OutageLab lab, String object, String path) {
    return lab.kubectl(MASTER, "get", object, "-o", "jsonpath={" + path + "}");
  }
}

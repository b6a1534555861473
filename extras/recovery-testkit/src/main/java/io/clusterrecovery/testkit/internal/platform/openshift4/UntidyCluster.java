package io.clusterrecovery.testkit.internal.platform.openshift4;

import io.clusterrecovery.testkit.LabException;
import io.clusterrecovery.testkit.LabHost;
import io.clusterrecovery.testkit.internal.lab.KubeApi;
import io.clusterrecovery.testkit.internal.machine.Await;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/**
 * The objects that a cluster in production has besides healthy masters: a dead worker, a degraded
 * operator that has nothing to do with the control plane, OVN-Kubernetes, and Machines under an
 * active ControlPlaneMachineSet.
 */
final class UntidyCluster {
  private static final Duration LIMIT = Duration.ofMinutes(3);
  private static final String OVN = "/apis/apps/v1/namespaces/openshift-ovn-kubernetes/";
  private static final String NETWORKS = "/apis/config.openshift.io/v1/networks";
  private static final String OPERATORS = "/apis/config.openshift.io/v1/clusteroperators";

  private static final String DEFINITION =
      """
      {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
       "metadata": {"name": "%3$s.%1$s"},
       "spec": {"group": "%1$s", "scope": "%5$s", "names": {"kind": "%4$s", "plural": "%3$s"},
        "versions": [{"name": "%2$s", "served": true, "storage": true,
         "subresources": {"status": {}}, "schema": {"openAPIV3Schema":
          {"type": "object", "x-kubernetes-preserve-unknown-fields": true}}}]}}
      """;

  /** No kubelet is behind it, so the node controller soon sets Ready to Unknown. */
  private static final String WORKER =
      """
      {"metadata": {"name": "worker-0", "labels": {"node-role.kubernetes.io/worker": ""}},
       "status": {"addresses": [{"type": "InternalIP", "address": "192.0.2.50"}],
        "allocatable": {"cpu": "2", "memory": "8Gi", "pods": "250"},
        "conditions": [{"type": "Ready", "status": "True", "lastHeartbeatTime": "%s"}]}}
      """;

  /**
   * As the operator in the sample archive (insights-archive-sample) of
   * github.com/openshift/insights-operator at 8494b69b8: a router pod cannot be scheduled.
   */
  private static final String INGRESS =
      """
      {"status": {"conditions": [{"type": "Available", "status": "True"},
       {"type": "Progressing", "status": "False"},
       {"type": "Degraded", "status": "True", "reason": "IngressDegraded",
        "message": "a router pod cannot be scheduled"}]}}
      """;

  /**
   * The pods only sleep. They tolerate everything, so they stay on a dead node:
   * bindata/network/ovn-kubernetes/self-hosted/ovnkube-node.yaml of
   * github.com/openshift/cluster-network-operator at bb2b3f7e6.
   */
  private static final String PODS =
      """
      {"metadata": {"name": "%1$s"},
       "spec": {"selector": {"matchLabels": {"app": "%1$s"}},
        "template": {"metadata": {"labels": {"app": "%1$s"}},
         "spec": {"hostNetwork": true, "automountServiceAccountToken": false,
          "terminationGracePeriodSeconds": 1, "nodeSelector": {%2$s},
          "tolerations": [{"operator": "Exists"}],
          "containers": [{"name": "ovn", "image": "registry.k8s.io/pause:3.10.1"}]}}}}
      """;

  private final KubeApi api;

  private UntidyCluster(KubeApi api) {
    this.api = api;
  }

  static void publish(KubeApi api, List<LabHost> masters) {
    UntidyCluster cluster = new UntidyCluster(api);
    cluster.defineKinds();
    cluster.create(
        "/api/v1/nodes", WORKER.formatted(Instant.now().truncatedTo(ChronoUnit.SECONDS)));
    cluster.createCustom(OPERATORS, "ClusterOperator", "ingress", INGRESS);
    cluster.createNetwork();
    cluster.createMachines(masters);
  }

  private void defineKinds() {
    for (String definition :
        List.of(
            DEFINITION.formatted("config.openshift.io", "v1", "networks", "Network", "Cluster"),
            DEFINITION.formatted(
                "machine.openshift.io", "v1beta1", "machines", "Machine", "Namespaced"),
            DEFINITION.formatted(
                "machine.openshift.io",
                "v1",
                "controlplanemachinesets",
                "ControlPlaneMachineSet",
                "Namespaced"))) {
      create("/apis/apiextensions.k8s.io/v1/customresourcedefinitions", definition);
    }
    for (String namespace : List.of("openshift-machine-api", "openshift-ovn-kubernetes")) {
      create("/api/v1/namespaces", "{\"metadata\": {\"name\": \"%s\"}}".formatted(namespace));
    }
  }

  private void createNetwork() {
    createCustom(
        NETWORKS, "Network", "cluster", "{\"status\": {\"networkType\": \"OVNKubernetes\"}}");
    create(OVN + "daemonsets", PODS.formatted("ovnkube-node", ""));
    create(
        OVN + "deployments",
        PODS.formatted("ovnkube-control-plane", "\"node-role.kubernetes.io/master\": \"\""));
  }

  private void createMachines(List<LabHost> masters) {
    for (LabHost host : masters) {
      String name = "lab-master-" + masters.indexOf(host);
      retry(
          name,
          () -> {
            LabMachine.create(api, name, Optional.of(host));
            LabMachine.provisioned(api, name, host);
            LabMachine.link(api, name, host.name());
          });
    }
    create(MachineSetController.SETS, MachineSetController.active(masters.size()));
  }

  private void createCustom(String path, String kind, String name, String status) {
    create(
        path,
        """
        {"apiVersion": "config.openshift.io/v1", "kind": "%s", "metadata": {"name": "%s"}}
        """
            .formatted(kind, name));
    retry(name, () -> api.patch(path + "/" + name + "/status", status));
  }

  private void create(String path, String object) {
    retry(path, () -> api.create(path, object));
  }

  /** A kind that was defined a moment ago is not served yet, and a busy server answers late. */
  private static void retry(String what, Runnable write) {
    Await.until(
        "the API takes " + what,
        LIMIT,
        () -> {
          try {
            write.run();
            return true;
          } catch (LabException e) {
            LoggerFactory.getLogger(UntidyCluster.class).debug("tries again", e);
            return false;
          }
        });
  }
}

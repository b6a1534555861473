package io.clusterrecovery.drill.outages;

import io.clusterrecovery.drill.DrillLab;
import io.clusterrecovery.drill.KubeletRequests;
import io.clusterrecovery.drill.LabApi;
import io.clusterrecovery.drill.OpenShiftBootstrapper;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.kubernetes.client.openapi.ApiClient;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Stream;

/**
 * An OpenShift cluster that was shut down as {@code graceful-shutdown.adoc} of
 * github.com/openshift/openshift-docs says, and starts after its certificates have expired. The SDK
 * can log in to worker-1, whose name is long, and not to worker-2. worker-0 is dead.
 */
final class OpenShift4OffTooLong {
  private static final String EXPIRE =
      HostScripts.load(OpenShift4OffTooLong.class, "expire-openshift.sh");
  private static final String FIRST = "master-0";
  private static final String DEAD = "worker-0";
  private static final String WITH_SSH = DrillLab.lengthen("worker-1");
  private static final List<String> WORKERS = List.of(WITH_SSH, "worker-2");
  private static final List<String> FORGED = List.of(FIRST, DEAD, WITH_SSH);

  private static final String NODE =
      """
      {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "%s", "labels": {"node-role.kubernetes.io/worker": ""}}}
      """;
  private static final String LEASE =
      """
      {"apiVersion": "coordination.k8s.io/v1", "kind": "Lease", "metadata": {"name": "%s", "namespace": "kube-node-lease"},
       "spec": {"renewTime": "%sT00:00:00.000000Z"}}
      """;

  private OpenShift4OffTooLong() {}

  static void strike(OutageLab lab) {
    addWorkers(lab);
    shutDown(lab);
    onAll(lab, EXPIRE + "systemctl start --no-block kubelet");
    for (String master : lab.members()) {
      lab.await("the API server of " + master, () -> lab.kubectl(master, "get", "--raw=/readyz"));
    }
    ApiClient stranger =
        OpenShiftBootstrapper.impersonate(
            LabApi.client(lab.lab().kubeconfig(lab.lab().host(FIRST))));
    FORGED.forEach(
        node -> KubeletRequests.post("forged-" + node, KubeletRequests.client(node), stranger));
  }

  /**
   * Each living node must be Ready and serve with a valid certificate; no forged request may be
   * decided.
   */
  static void verify(OutageLab lab) {
    for (String node : living(lab)) {
      lab.kubectl(FIRST, "wait", "--for=condition=Ready", "--timeout=0", "node/" + node);
      askKubelet(lab, node);
      lab.kubectl(FIRST, "uncordon", node);
    }
    for (String node : FORGED) {
      if (!lab.kubectl(FIRST, "get", "csr", "forged-" + node).contains("Pending")) {
        throw new IllegalStateException("the forged request for " + node + " is not pending");
      }
    }
    String restore =
        "recover plan master-0 --own-data --survivor master-0 --ssh-config "
            + lab.lab().sshConfig();
    if (!lab.type(restore).screen().contains("localhost-recovery-client-token")) {
      throw new IllegalStateException("the plan of a restore does not name the expired kubeconfig");
    }
  }

  private static void addWorkers(OutageLab lab) {
    for (String worker : WORKERS) {
      apply(lab, NODE.formatted(worker));
      lab.lab()
          .createWithoutMachine(worker)
          .script("systemctl disable --now openshift-operators")
          .orThrow();
    }
    lab.lab().host("worker-2").script("systemctl stop ssh").orThrow();
    lab.await(
        "the workers serve",
        () -> {
          lab.kubectl(FIRST, "get", "csr")
              .lines()
              .filter(line -> line.endsWith("Pending"))
              .forEach(line -> lab.kubectl(FIRST, "certificate", "approve", line.split(" ", 2)[0]));
          WORKERS.forEach(worker -> askKubelet(lab, worker));
        });
  }

  /** After weeks the leases are old, and Kubernetes deletes all earlier requests. */
  private static void shutDown(OutageLab lab) {
    living(lab).forEach(node -> lab.kubectl(FIRST, "cordon", node));
    onAll(lab, "systemctl stop kubelet");
    LocalDate then = LocalDate.now(ZoneOffset.UTC).minusWeeks(6);
    Stream.concat(living(lab).stream(), Stream.of(DEAD))
        .forEach(node -> apply(lab, LEASE.formatted(node, then)));
    lab.kubectl(FIRST, "delete", "csr", "--all");
    lab.stop(lab.memberNumbers());
  }

  /** The API server checks the kubelet's serving certificate. */
  private static void askKubelet(OutageLab lab, String node) {
    lab.kubectl(FIRST, "get", "--raw=/api/v1/nodes/%s/proxy/healthz".formatted(node));
  }

  private static void apply(OutageLab lab, String object) {
    lab.awaitOn(
        "kubectl --kubeconfig /etc/kubernetes/admin.conf apply --validate=false -f - <<END\n"
            + object
            + "END",
        0);
  }

  private static void onAll(OutageLab lab, String script) {
    living(lab).forEach(node -> lab.lab().host(node).script(script).orThrow());
  }

  private static List<String> living(OutageLab lab) {
    return Stream.concat(lab.members().stream(), WORKERS.stream()).toList();
  }
}

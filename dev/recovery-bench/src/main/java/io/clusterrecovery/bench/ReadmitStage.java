package io.clusterrecovery.bench;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Event;
import io.clusterrecovery.EventListener;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.drill.KubeletRequests;
import io.clusterrecovery.drill.LabApi;
import io.clusterrecovery.drill.LabTools;
import io.clusterrecovery.drill.Tool;
import io.clusterrecovery.k8s.CsrApprover;
import io.clusterrecovery.k8s.CsrReport;
import io.clusterrecovery.testkit.Lab;
import io.kubernetes.client.openapi.ApiClient;
import io.kubernetes.client.openapi.ApiException;
import io.kubernetes.client.openapi.apis.CoordinationV1Api;
import io.kubernetes.client.openapi.apis.CoreV1Api;
import io.kubernetes.client.openapi.models.V1ContainerImage;
import io.kubernetes.client.openapi.models.V1Lease;
import io.kubernetes.client.openapi.models.V1LeaseSpec;
import io.kubernetes.client.openapi.models.V1Node;
import io.kubernetes.client.openapi.models.V1NodeAddress;
import io.kubernetes.client.openapi.models.V1NodeCondition;
import io.kubernetes.client.openapi.models.V1NodeStatus;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/**
 * Silent Nodes, each with a client request, a serving request, and a request of the wrong user.
 * This class plays their kubelets: each reports when its client request is approved.
 */
final class ReadmitStage {
  private static final String LEASES = "kube-node-lease";
  private static final Map<String, String> LABEL = Map.of("bench", "readmit");
  private static final String SELECTOR = "bench=readmit";
  private static final int AT_ONCE = 8;

  /** Only the signer runs, without the rate limit that the benchmark would otherwise measure. */
  private static final String SIGNER_ALONE =
      """
      sed -i 's/--controllers=[^ ]*/--controllers=csrsigning --kube-api-qps=1000 --kube-api-burst=1000/; s/--leader-elect=true/--leader-elect=false/' \\
        /etc/systemd/system/kube-controller-manager.service
      systemctl daemon-reload && systemctl restart kube-controller-manager
      """;

  /** A kubelet lists up to 50 images, which are most of a Node's size. */
  private static final List<V1ContainerImage> IMAGES =
      IntStream.range(0, 50)
          .mapToObj(i ->
              new V1ContainerImage()
                  .addNamesItem("registry.example.com/release/component@sha256:%064d".formatted(i))
                  .sizeBytes(1L << 28))
          .toList();

  private final Lab lab;
  private final ApiClient client;
  private final CoreV1Api core;
  private final CoordinationV1Api leases;

  ReadmitStage(Lab lab) {
    this.lab = lab;
    this.client = LabApi.client(lab.kubeconfig()).setReadTimeout(120_000);
    this.core = new CoreV1Api(client);
    this.leases = new CoordinationV1Api(client);
  }

  void configureControllers() {
    lab.host("master-0").script(SIGNER_ALONE).orThrow();
  }

  /**
   * {@return the seconds from the start of the plan until that many nodes are Ready and verified}
   */
  double readmit(int count) throws Exception {
    ExecutorService kubelets = Executors.newFixedThreadPool(AT_ONCE);
    try {
      clear();
      join(IntStream.range(0, count).mapToObj(i -> kubelets.submit(() -> create(i))).toList());
      CsrApprover.Builder approver = CsrApprover.on(client).rivalWait(Duration.ZERO);
      IntStream.range(0, count).forEach(i -> approver.readmitNode("worker-" + i));
      List<Future<V1Node>> reports = new ArrayList<>();
      EventListener listener =
          event -> {
            if (event instanceof Event.ChangeFinished done
                && done.change().id().endsWith("/client")) {
              reports.add(kubelets.submit(() -> report(done.change().on())));
            }
          };
      long start = System.nanoTime();
      CsrReport report = RunContext.builder().listener(listener).build().carryOut(approver.build());
      double took = (System.nanoTime() - start) / 1e9;
      join(reports);
      if (report.nodes().size() != count
          || report.approved().size() != 2 * count
          || report.leftPending().size() != count) {
        throw new IllegalStateException(
            "%d Ready, %d approved, %d left"
                .formatted(
                    report.nodes().size(), report.approved().size(), report.leftPending().size()));
      }
      return took;
    } finally {
      kubelets.shutdownNow();
    }
  }

  private V1Node create(int number) throws ApiException {
    String name = "worker-" + number;
    String address = "198.18.%d.%d".formatted(number / 250, 1 + number % 250);
    V1ObjectMeta metadata = new V1ObjectMeta().name(name).labels(LABEL);
    leases
        .createNamespacedLease(
            LEASES, new V1Lease().metadata(metadata).spec(renewedIn(Duration.ofDays(-40))))
        .execute();
    KubeletRequests.post(
        "client-" + name, KubeletRequests.client(name), KubeletRequests.bootstrapping(client));
    KubeletRequests.post("forged-" + name, KubeletRequests.client(name), client);
    KubeletRequests.post(
        "serving-" + name,
        KubeletRequests.serving(name, address),
        KubeletRequests.running(client, name));
    V1NodeStatus status =
        new V1NodeStatus()
            .images(IMAGES)
            .conditions(ready("Unknown"))
            .addAddressesItem(new V1NodeAddress().type("InternalIP").address(address));
    return core.createNode(new V1Node().metadata(metadata).status(status)).execute();
  }

  /** A time in the future saves the renewals. */
  private V1Node report(String name) throws ApiException {
    V1Lease lease = leases.readNamespacedLease(name, LEASES).execute();
    leases
        .replaceNamespacedLease(name, LEASES, lease.spec(renewedIn(Duration.ofHours(1))))
        .execute();
    V1Node node = core.readNode(name).execute();
    requireNonNull(node.getStatus()).setConditions(ready("True"));
    return core.replaceNodeStatus(name, node).execute();
  }

  private void clear() {
    Tool kubectl = new LabTools(lab).kubectl();
    kubectl.run("delete", "--raw=/apis/certificates.k8s.io/v1/certificatesigningrequests");
    kubectl.run("delete", "--raw=/api/v1/nodes?labelSelector=" + SELECTOR);
    kubectl.run(
        "delete",
        "--raw=/apis/coordination.k8s.io/v1/namespaces/%s/leases?labelSelector=%s"
            .formatted(LEASES, SELECTOR));
  }

  private static V1LeaseSpec renewedIn(Duration time) {
    return new V1LeaseSpec().renewTime(OffsetDateTime.now(ZoneOffset.UTC).plus(time));
  }

  private static List<V1NodeCondition> ready(String status) {
    return List.of(new V1NodeCondition().type("Ready").status(status));
  }

  private static void join(List<Future<V1Node>> calls) throws Exception {
    for (Future<V1Node> call : calls) {
      call.get();
    }
  }
}

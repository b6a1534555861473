package io.clusterrecovery.k8s;

import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.k8s.internal.api.ListedObjects;
import io.clusterrecovery.k8s.internal.csr.Kubelet;
import io.clusterrecovery.k8s.internal.nodes.LeaderLock;
import io.clusterrecovery.k8s.internal.openshift.FakeCluster;
import io.clusterrecovery.testkit.FakeClock;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;

/** Existing Nodes in a fake API. Their kubelets report once their client requests are approved. */
abstract class ReadmissionSetup extends ApproverSetup {
  static final Instant WEEKS_AGO = FakeClock.START.minus(Duration.ofDays(40));
  static final Instant ALWAYS_FRESH = FakeClock.START.plus(Duration.ofDays(1));

  ReadmissionSetup() {
    lease("another", WEEKS_AGO);
  }

  CsrApprover.Builder readmitting(String... nodes) {
    CsrApprover.Builder approver =
        CsrApprover.on(api.client())
            .feeds(ListedObjects::new)
            .rivalWait(Duration.ofSeconds(1))
            .servingLimit(Duration.ofSeconds(2));
    Stream.of(nodes).forEach(approver::readmitNode);
    return approver;
  }

  void node(String name, String address, String ready) {
    api.objects.put(
        "/api/v1/nodes/" + name,
        FakeCluster.json(
            "{'metadata': {'name': '%s', 'labels': {'node-role.kubernetes.io/%s': ''}}, 'status': {'addresses': [{'type': 'InternalIP', 'address': '%s'}, {'type': 'Hostname', 'address': 'no name!'}], 'conditions': [{'type': 'Ready', 'status': '%s'}]}}"
                .formatted(name, name.replaceFirst("-.*", ""), address, ready)));
  }

  final void lease(String name, Instant renewed) {
    api.objects.put(
        LeaderLock.NODE_LEASES + "/" + name,
        FakeCluster.json(
            "{'metadata': {'name': '%s'}, 'spec': {'renewTime': '%s'}}".formatted(name, renewed)));
  }

  void silent(String name, String address) {
    node(name, address, "Unknown");
    lease(name, WEEKS_AGO);
  }

  /** Plays the kubelet of a Node, which reports this address and asks for it. */
  Kubelet kubelet(String name, String address) {
    Kubelet kubelet = Kubelet.on(api, name, address);
    api.afterApproval =
        api.afterApproval.andThen(csr -> {
          if (api.requests.containsKey("serving-of-" + name)) {
            node(name, address, "True");
            lease(name, ALWAYS_FRESH);
          }
        });
    return kubelet;
  }

  /** {@return "ok", or the code of the failure} */
  String outcome(CsrApprover.Builder approver) {
    try {
      run().carryOut(approver.build());
      return "ok";
    } catch (RecoveryException e) {
      return e.code().name();
    }
  }
}

package io.clusterrecovery.k8s;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.gson.JsonObject;
import io.clusterrecovery.Change;
import io.clusterrecovery.Fact;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.k8s.internal.csr.RequestFixture;
import io.clusterrecovery.k8s.internal.openshift.FakeCluster;
import io.clusterrecovery.testkit.FakeClock;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node has joined, and Kubernetes has deleted its issued requests. */
class JoinedNodeTest extends ApproverSetup {

  /** The times are minutes after the start of the recovery, which is 90 minutes ago. */
  @ParameterizedTest
  @CsvSource({
    "joined an hour ago,               20, 90, 10.0.1.13, true",
    "is a Node of the snapshot,        -9, -1, 10.0.1.13, false",
    "is the old host and still runs,   -9, 90, 10.0.1.13, false",
    "has joined and died,              20, 40, 10.0.1.13, false",
    "has the name but another address, 20, 90, 10.0.9.99, false",
    "will ask for serving in a moment, 90, 90, 10.0.1.13, false",
  })
  void plan_noRequestIsLeft_isSatisfiedOnlyByTheLivingNewNode(
      String node, int created, int renewed, String address, boolean done)
      throws InterruptedException {
    node(created, renewed, address);

    assertThat(run().plan(approver().awaitServing().build()).satisfied()).as(node).isEqualTo(done);
  }

  @Test
  void approve_joinedAnHourAgo_endsAtOnce() throws InterruptedException {
    node(20, 90, IP);

    assertThat(run().carryOut(approver().build()).approved()).isEmpty();
    assertThat(clock.elapsed()).isLessThan(Duration.ofMinutes(91));
  }

  @Test
  void approve_onlyTheClientRequestIsGone_approvesTheServingOne() throws InterruptedException {
    node(20, 90, IP);
    api.afterApproval = csr -> api.issue("serving");
    api.add(
        RequestFixture.serving(NODE, Keys.p256(), Pkcs10s.dns(NODE), Pkcs10s.ip(IP))
            .named("serving"));

    run().carryOut(approver().build());

    assertThat(api.approved()).containsExactly("serving");
  }

  @Test
  void plan_foreignServingRequestBeforeTheHostHasBooted_isNoRefusal() {
    api.add(
        RequestFixture.serving(NODE, Keys.p256(), Pkcs10s.dns(NODE), Pkcs10s.ip("192.0.2.66"))
            .named("forged"));

    Plan plan = run().plan(approver().build());

    assertThat(plan.refusals()).isEmpty();
    assertThat(plan.changes()).extracting(Change::id).contains("approve-csr/master-3/client");
  }

  /**
   * The Node is from before the recovery, as after {@code kubeadm reset}. A living kubelet reports
   * until the wait is over.
   */
  @ParameterizedTest
  @CsvSource({
    "the cluster has issued it,  true,  92, 10.0.1.13, true",
    "nobody has approved it,     false, 92, 10.0.1.13, false",
    "the kubelet is silent,      true,  -1, 10.0.1.13, false",
    "another host has the name,  true,  92, 10.0.9.99, false"
  })
  void approve_requestIsHeldForAnOldNode_endsOnlyIfTheKubeletWorks(
      String state, boolean issued, int renewed, String address, boolean ends)
      throws InterruptedException {
    api.add(RequestFixture.client(NODE).named("client"));
    if (issued) {
      api.approveByCluster("client");
      api.issue("client");
    }
    node(-9, renewed, address);
    CsrApprover approver = approver().clientLimit(Duration.ofSeconds(5)).build();

    Throwable failure = catchThrowable(() -> run().carryOut(approver));

    assertThat(failure == null).as("%s: %s", state, failure).isEqualTo(ends);
    assertThat(api.writes()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "20, master-9, approved",
    "-5, master-9, approved",
    "-5, master-3, not approved",
    "20, master-3, not approved"
  })
  void plan_oldNodeWithoutRequests_countsIfItIsReadyAndIsNotLost(
      int ready, String lost, String client) throws InterruptedException {
    node(-9, 90, IP);
    readySince(ready);

    assertThat(run().plan(approver().lost(lost).build()).facts())
        .contains(new Fact(NODE + " client", client));
  }

  @ParameterizedTest
  @CsvSource({"-8", "5"})
  void plan_readyNodeJoinedBeforeTheRecovery_isSatisfied(int ready) throws InterruptedException {
    node(-9, 90, IP);
    readySince(ready);

    assertThat(run().plan(approver().build()).satisfied()).isTrue();
  }

  @Test
  void hasReadyMaster_node_needsRoleAndAddress() throws InterruptedException {
    Master master = new Master(NODE, IP);
    node(20, 90, IP);
    JsonObject node = readySince(20);
    assertThat(ControlPlane.hasReadyMaster(api.client(), master)).isFalse();

    node.getAsJsonObject("metadata")
        .add("labels", FakeCluster.json("{'node-role.kubernetes.io/control-plane': ''}"));
    assertThat(ControlPlane.hasReadyMaster(api.client(), master)).isTrue();
    assertThat(ControlPlane.hasReadyMaster(api.client(), new Master(NODE, "10.0.9.99"))).isFalse();
  }

  private JsonObject readySince(int minutes) {
    JsonObject node = requireNonNull(api.objects.get("/api/v1/nodes/" + NODE));
    node.getAsJsonObject("status")
        .add(
            "conditions",
            FakeCluster.json(
                    "{'all': [{'type': 'Ready', 'status': 'True', 'lastTransitionTime': '%s'}]}"
                        .formatted(at(minutes)))
                .get("all"));
    return node;
  }

  private void node(int created, int renewed, String address) throws InterruptedException {
    clock.pause(Duration.ofMinutes(90));
    api.objects.put(
        "/api/v1/nodes/" + NODE,
        FakeCluster.json(
            "{'metadata': {'name': '%s', 'creationTimestamp': '%s'}, 'status': {'addresses': [{'type': 'InternalIP', 'address': '%s'}]}}"
                .formatted(NODE, at(created), address)));
    api.objects.put(
        "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/" + NODE,
        FakeCluster.json("{'spec': {'renewTime': '%s'}}".formatted(at(renewed))));
  }

  private static Instant at(int minutes) {
    return FakeClock.START.plus(Duration.ofMinutes(minutes));
  }
}

package io.clusterrecovery.k8s;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.SignerPods;
import io.clusterrecovery.TimedOutException;
import io.clusterrecovery.k8s.internal.api.ApiResource;
import io.clusterrecovery.k8s.internal.api.ApiWrite;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.cleaning.NodeRemoval;
import io.clusterrecovery.k8s.internal.openshift.FakeCluster;
import io.clusterrecovery.k8s.internal.openshift.Operator;
import io.clusterrecovery.k8s.internal.openshift.RedeployRun;
import io.clusterrecovery.testkit.FakeClock;
import io.kubernetes.client.openapi.ApiClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import okhttp3.Request;
import okhttp3.RequestBody;
import okio.Buffer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A write hits only the object that the plan has seen, and waits for the write before it. */
class GuardedWritesTest {
  private static final String MACHINES =
      "/apis/machine.openshift.io/v1beta1/namespaces/openshift-machine-api/machines";

  @AutoClose private final FakeCluster cluster = new FakeCluster().knows(ApiResource.MACHINES);
  private final ApiClient client = cluster.client();
  private final List<JsonObject> sent = new ArrayList<>();
  private final RunContext run =
      RunContext.builder().clock(new FakeClock()).deadline(Duration.ofSeconds(5)).build();

  GuardedWritesTest() {
    client.setHttpClient(
        client
            .getHttpClient()
            .newBuilder()
            .addInterceptor(chain -> chain.proceed(noted(chain.request())))
            .build());
  }

  @Test
  void replace_firstNewMachineDoesNotComeUp_deletesOnlyTheFirstOldOneByItsUid() {
    assertThatThrownBy(this::replaceMachines).isInstanceOf(TimedOutException.class);

    assertThat(sentTexts("preconditions", "uid")).containsExactly("uid-1");
    assertThat(cluster.objects).containsKeys(MACHINES + "/master-2", MACHINES + "/master-3");
  }

  @Test
  void replace_oldMachineDoesNotGoAway_createsNoNewOne() {
    cluster.controllers = call -> machine(1);

    assertThatThrownBy(this::replaceMachines).isInstanceOf(TimedOutException.class);

    assertThat(cluster.writes).containsExactly("DELETE " + MACHINES + "/master-1");
  }

  @Test
  void renew_podOfOvn_isDeletedByItsUid() {
    ApiResource networks = new ApiResource("config.openshift.io", "v1", "networks");
    cluster
        .knows(networks)
        .knows(ApiResource.CLUSTER_VERSIONS)
        .put(networks.path() + "/cluster", "{'status': {'networkType': 'OVNKubernetes'}}")
        .put(
            ApiResource.CLUSTER_VERSIONS.path() + "/version",
            "{'status': {'history': [{'state': 'Completed', 'version': '4.14.0'}]}}");
    ovnPod("old");
    cluster.controllers =
        call -> {
          if (call.startsWith("DELETE")) {
            ovnPod("new");
          }
        };

    run.carryOut(
        OvnRenewal.on(client)
            .without(OvnAction.DATABASES)
            .without(OvnAction.CONTROL_PLANE)
            .build());

    assertThat(sentTexts("preconditions", "uid")).containsExactly("old");
  }

  @Test
  void delete_signerPod_namesItsUid() {
    KubeSignerPods.on(client)
        .delete(new SignerPods.Pod("ours", Optional.empty(), "m0", "Running"), run);

    assertThat(sentTexts("preconditions", "uid")).containsExactly("ours");
  }

  @Test
  void replace_object_namesTheVersionThatWasSeen() {
    String path = "/api/v1/namespaces/kube-system/configmaps/lock";
    cluster.put(path, "{'metadata': {'resourceVersion': '7'}}");

    new ApiWrite.Replace(path, cluster.at(path)).on(KubeApi.of(client));

    assertThat(sentTexts("metadata", "resourceVersion")).containsExactly("7");
  }

  @Test
  void removeNode_newMasterHasTakenTheNameSinceThePlan_keepsItsPods() {
    cluster.put(
        "/api/v1/namespaces/kube-system/pods/etcd-m1",
        "{'metadata': {'name': 'etcd-m1', 'uid': 'p'}}");
    NodeRemoval removal = new NodeRemoval(KubeApi.of(client), "m1", FakeClock.START);
    assertThat(removal.plan(run, Plan.of("delete", "m1"))).isTrue();
    cluster.put(
        "/api/v1/nodes/m1",
        "{'metadata': {'creationTimestamp': '%s'}}".formatted(FakeClock.START.plusSeconds(60)));

    removal.carryOut(run);

    assertThat(cluster.writes).isEmpty();
  }

  @Test
  void redeploy_firstOperatorDoesNotRollOut_leavesTheNextAlone() {
    Map<ApiResource, Operator> operators = new LinkedHashMap<>();
    for (String plural : List.of("etcds", "kubeapiservers")) {
      ApiResource kind = new ApiResource("operator.openshift.io", "v1", plural);
      String path = kind.path() + "/cluster";
      cluster.put(
          path, "{'metadata': {'name': 'cluster'}, 'spec': {'managementState': 'Unmanaged'}}");
      operators.put(kind, Operator.read(cluster.at(path)));
    }
    RedeployRun redeploy =
        new RedeployRun(KubeApi.of(client), "recovery", Duration.ofSeconds(1), run);

    assertThatThrownBy(() -> redeploy.all(operators)).hasMessageContaining("OPERATOR_STALLED");

    assertThat(cluster.writes).singleElement().asString().contains("etcds");
  }

  private void replaceMachines() {
    List<Master> masters = List.of(machine(0), machine(1), machine(2));
    run.carryOut(
        MachineReplacer.on(client)
            .survivors(masters.subList(0, 1))
            .lost(masters.subList(1, 3))
            .restoredAt(FakeClock.START)
            .build());
  }

  private Master machine(int number) {
    cluster.put("/api/v1/nodes/node-" + number, "{}");
    cluster.put(
        MACHINES + "/master-" + number,
        """
        {'metadata': {'name': 'master-%s', 'namespace': 'openshift-machine-api', 'uid': 'uid-%1$s',
           'creationTimestamp': '2020-01-01T00:00:00Z',
           'labels': {'machine.openshift.io/cluster-api-machine-role': 'master'}},
         'spec': {'providerSpec': {}},
         'status': {'phase': 'Running', 'nodeRef': {'name': 'node-%1$s'},
           'addresses': [{'type': 'InternalIP', 'address': '10.0.0.1%1$s'}]}}
        """
            .formatted(number));
    return new Master("node-" + number, "10.0.0.1" + number);
  }

  private void ovnPod(String uid) {
    cluster.put(
        "/api/v1/namespaces/openshift-ovn-kubernetes/pods/ovn",
        """
        {'metadata': {'name': 'ovn', 'uid': '%s', 'labels': {'app': 'ovnkube-node'}},
         'spec': {'nodeName': 'm0'}, 'status': {'conditions': [{'type': 'Ready', 'status': 'True'}]}}
        """
            .formatted(uid));
  }

  private Request noted(Request request) throws IOException {
    RequestBody body = request.body();
    if (body != null) {
      Buffer text = new Buffer();
      body.writeTo(text);
      sent.add(FakeCluster.json(text.readUtf8()));
    }
    return request;
  }

  private List<String> sentTexts(String... field) {
    return sent.stream()
        .map(body -> JsonDocument.text(body, field))
        .filter(text -> !text.isEmpty())
        .toList();
  }
}

package io.clusterrecovery.k8s;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.clusterrecovery.CommandResult;
import io.clusterrecovery.Master;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.k8s.internal.api.ListedObjects;
import io.clusterrecovery.k8s.internal.csr.RequestFixture;
import io.clusterrecovery.k8s.internal.openshift.FakeCluster;
import io.kubernetes.client.openapi.ApiClient;
import java.time.Duration;
import okhttp3.HttpUrl;
import org.bouncycastle.asn1.x509.GeneralName;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReadmittedNamesTest extends ReadmissionSetup {
  private static final String OWN = "10.0.2.1";
  private static final String MACHINES = "/apis/machine.openshift.io/v1beta1/machines";
  private static final String SERVICE = "/api/v1/namespaces/default/services/kubernetes";
  private static final String CONFIG = "/apis/config.openshift.io/v1";
  private static final String INFRASTRUCTURE = CONFIG + "/infrastructures/cluster";

  @BeforeEach
  void describeTheCluster() {
    working("master-0", "10.0.0.1", "fd00::1");
    api.put(SERVICE, "{'spec': {'clusterIP': '172.30.0.1'}}");
    api.put(CONFIG, "{'resources': [{'name': 'infrastructures'}]}");
    api.put(
        INFRASTRUCTURE,
        "{'status': {'platformStatus': {'type': 'VSphere', 'vsphere': {'apiServerInternalIPs': ['10.0.0.5']}}}}");
    api.afterApproval = any -> api.issue("asked");
  }

  @ParameterizedTest
  @CsvSource({
    "worker-0, own.test,               ,         ,",
    "worker-0, 10.0.0.1,               ,         , also listed by the Node master-0",
    "worker-0, FD00:0::1,              ,         , also listed by the Node master-0",
    "worker-0, Master-0.,              ,         , name of another Node",
    "worker-0, api-int.cluster.test,   ,         , belongs to the API",
    "worker-0, kubernetes.default.svc, ,         , belongs to the API",
    "worker-0, 172.30.0.1,             ,         , belongs to the API",
    "master-1, 10.0.0.5,               master-1, 10.0.0.5, belongs to the API",
    "worker-0, own.test,               worker-0, Own.test.,",
    "worker-0, own.test,               worker-0, other.test, not in its Machine",
    "worker-0, own.test,               worker-9, own.test, listed by the Machine m",
    "worker-0, 10.0.0.1,               worker-0, 10.0.0.1,"
  })
  void approve_nodeListsAFurtherName_getsItOnlyIfItIsItsOwn(
      String node, String name, String machineOf, String machineHas, String objection) {
    asks(node, name);
    if (machineOf != null) {
      api.put(
          MACHINES,
          "{'items': [{'metadata': {'name': 'm'}, 'status': {'nodeRef': {'name': '%s'}, 'addresses': [{'type': 'InternalIP', 'address': '%s'}, {'type': 'Hostname', 'address': '%s'}]}}]}"
              .formatted(machineOf, OWN, machineHas));
    }

    NodeSurvey survey = survey();

    if (objection == null) {
      assertThat(survey.waiting()).containsExactly(node);
      assertThat(outcome(readmitting(node))).isEqualTo("ok");
      assertThat(api.approved()).containsExactly("asked");
    } else {
      assertThat(survey.waiting()).isEmpty();
      assertThat(survey.readmittable()).isEmpty();
      assertThat(survey.held().get(node)).contains(objection);
      assertThat(failure(RecoveryException.class, readmitting(node)).found()).contains(objection);
      assertThat(api.approved()).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "master-1, 10.0.2.1, ok",
    "worker-0, 10.0.2.1, CSR_HELD",
    "master-1, own.test, CSR_HELD"
  })
  void approve_nameAtWhichTheClientCalls_passesOnlyAsAMastersOwnAddress(
      String node, String called, String outcome) {
    asks(node, "own.test");
    ApiClient client = api.client();
    HttpUrl fake = HttpUrl.get(client.getBasePath());
    client.setHttpClient(
        client
            .getHttpClient()
            .newBuilder()
            .addInterceptor(chain ->
                chain.proceed(
                    chain
                        .request()
                        .newBuilder()
                        .url(chain.request().url().newBuilder().host(fake.host()).build())
                        .build()))
            .build());
    client.setBasePath("http://%s:%s".formatted(called, fake.port()));

    assertThat(
            outcome(
                CsrApprover.on(client)
                    .feeds(ListedObjects::new)
                    .servingLimit(Duration.ofSeconds(1))
                    .readmitNode(node)))
        .isEqualTo(outcome);
  }

  @Test
  void approve_virtualIpIsApprovedByHandAsAdvised_succeeds() {
    asks("master-1", "10.0.0.5");
    Runbook.Builder steps = Runbook.named("renew").clock(clock);
    steps.step("readmit nodes", readmitting("master-1").build());
    assertThat(steps.build().plan().summary())
        .contains("master-1 may serve as master-1, 10.0.2.1\n", "10.0.0.5 belongs to the API");
    assertThat(failure(RecoveryException.class, readmitting("master-1")).next())
        .contains("kubectl certificate approve");

    api.approveByCluster("asked");

    assertThat(outcome(readmitting("master-1"))).isEqualTo("ok");
    assertThat(survey().held()).isEmpty();
  }

  @Test
  void survey_oldNodeOfTheSameHost_isHeldUntilItIsDeleted() {
    silent("worker-old", OWN);
    silent("worker-0", OWN);
    api.afterApproval = any -> {};
    kubelet("worker-0", OWN).asksForClient();
    assertThat(survey().readmittable()).containsOnlyKeys("worker-0");
    api.add(RequestFixture.client("worker-old").named("forged"));
    assertThat(survey().readmittable()).isEmpty();
    assertThat(survey().held().get("worker-0")).contains("kubectl delete node");

    api.objects.remove("/api/v1/nodes/worker-old");

    assertThat(survey().readmittable()).containsOnlyKeys("worker-0");
    assertThat(outcome(readmitting("worker-0"))).isEqualTo("ok");
  }

  @ParameterizedTest
  @CsvSource({
    MACHINES + ", 403",
    MACHINES + ", 500",
    "/api/v1/nodes, 500",
    SERVICE + ", 500",
    INFRASTRUCTURE + ", 500"
  })
  void approve_readFails_refusesWithTheReason(String path, int status) {
    asks("worker-0", "own.test");
    api.put("/readyz", "{}");
    api.fault = call -> call.equals("GET " + path) ? status : null;

    assertThat(failure(RefusedException.class, readmitting("worker-0")).found()).contains(path);
    assertThatThrownBy(this::survey).hasMessageContaining(path);
  }

  private void asks(String node, String name) {
    working(node, OWN, name);
    api.add(
        RequestFixture.serving(
                node,
                Keys.p256(),
                new GeneralName(GeneralName.dNSName, node),
                new GeneralName(GeneralName.iPAddress, OWN),
                new GeneralName(
                    Master.isIpAddress(name) ? GeneralName.iPAddress : GeneralName.dNSName, name))
            .named("asked"));
  }

  private void working(String node, String address, String further) {
    node(node, address, "True");
    lease(node, ALWAYS_FRESH);
    requireNonNull(api.objects.get("/api/v1/nodes/" + node))
        .getAsJsonObject("status")
        .getAsJsonArray("addresses")
        .add(FakeCluster.json("{'type': 'Hostname', 'address': '%s'}".formatted(further)));
  }

  private NodeSurvey survey() {
    RemoteHost master = mock();
    when(master.run(any()))
        .thenReturn(new CommandResult(0, "open " + OWN + "\n", "", Duration.ZERO));
    return NodeSurvey.take(api.client(), master);
  }
}

package io.clusterrecovery.k8s;

import static io.clusterrecovery.k8s.OpenShiftIT.awaitPast;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.clusterrecovery.Change;
import io.clusterrecovery.Event;
import io.clusterrecovery.EventListener;
import io.clusterrecovery.Master;
import io.clusterrecovery.MemberList;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.k8s.internal.api.ApiResource;
import io.clusterrecovery.k8s.internal.api.CsrApi;
import io.clusterrecovery.k8s.internal.api.DocumentedRole;
import io.clusterrecovery.k8s.internal.api.Forger;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.api.OpenShiftApis;
import io.clusterrecovery.k8s.internal.api.RoleGiver;
import io.clusterrecovery.k8s.internal.csr.RequestFixture;
import io.clusterrecovery.k8s.internal.openshift.EtcdOperator;
import io.clusterrecovery.testkit.Fault;
import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabExtension;
import io.kubernetes.client.openapi.ApiClient;
import io.kubernetes.client.util.ClientBuilder;
import io.kubernetes.client.util.credentials.AccessTokenAuthentication;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The objects of OpenShift's operators in a real API server; the test plays the operators. */
// Takes about 90 s: a kubelet has to become Ready.
@Tag("long")
class OpenShift4IT {
  private static final ApiResource SETS =
      new ApiResource("machine.openshift.io", "v1", "controlplanemachinesets");
  private static final ApiResource NETWORKS =
      new ApiResource("config.openshift.io", "v1", "networks");
  private static final String MACHINES = "openshift-machine-api";
  private static final String BOOTSTRAPPERS = "openshift-machine-config-operator";
  private static final String SECRETS = "/api/v1/namespaces/openshift-etcd/secrets";
  private static final String ETCD = EtcdOperator.ETCDS.path() + "/cluster";
  private static final Master SURVIVOR = new Master("node-0", "10.0.0.10");
  private static final Master LOST = new Master("node-1", "10.0.0.11");

  @RegisterExtension
  static final LabExtension LAB = LabExtension.of(Lab.builder().hosts("master-0").kubernetes(true));

  private static Lab lab;
  private static OpenShiftApis openShift;
  private static RoleGiver roles;

  @BeforeAll
  static void start(Lab up) {
    lab = up;
    roles = new RoleGiver(lab.kubeconfig());
    openShift = new OpenShiftApis(KubeApi.of(Forger.client(lab.kubeconfig())));
    openShift.define(EtcdOperator.ETCDS, "Etcd", "Cluster");
    openShift.define(ApiResource.CLUSTER_OPERATORS, "ClusterOperator", "Cluster");
    openShift.define(ApiResource.CLUSTER_VERSIONS, "ClusterVersion", "Cluster");
    openShift.define(NETWORKS, "Network", "Cluster");
    openShift.define(ApiResource.MACHINES, "Machine", "Namespaced");
    openShift.define(SETS, "ControlPlaneMachineSet", "Namespaced");
    openShift.makeNamespace(MACHINES);
    openShift.makeNamespace("openshift-etcd");
    openShift.makeNamespace("openshift-ovn-kubernetes");
    openShift
        .api()
        .post(
            "/api/v1/namespaces/openshift-ovn-kubernetes/pods",
            json(
                """
                {'metadata': {'name': 'ovnkube-node-1', 'labels': {'app': 'ovnkube-node'}},
                 'spec': {'nodeName': 'master-0', 'containers': [{'name': 'c', 'image': 'none'}]}}
                """));
    openShift.make(
        EtcdOperator.ETCDS,
        "",
        "Etcd",
        "{'metadata': {'name': 'cluster'}, 'spec': {'unsupportedConfigOverrides': {'a': 1}}}");
    openShift.make(
        ApiResource.CLUSTER_OPERATORS,
        "",
        "ClusterOperator",
        """
        {'metadata': {'name': 'etcd'}, 'status': {'conditions': [
          {'type': 'Available', 'status': 'True'}, {'type': 'Progressing', 'status': 'False'},
          {'type': 'Degraded', 'status': 'False'}]}}
        """);
    openShift.make(
        ApiResource.CLUSTER_VERSIONS,
        "",
        "ClusterVersion",
        "{'metadata': {'name': 'version'}, 'status': {'desired': {'version': '4.18.3'}}}");
    openShift.make(
        NETWORKS,
        "",
        "Network",
        "{'metadata': {'name': 'cluster'}, 'status': {'networkType': 'OVNKubernetes'}}");
  }

  @Test
  void during_apiKilledMeanwhile_isOffForTheStepAndOnAfterwards() {
    ApiClient client = roles.give(DocumentedRole.of("openshift4-role.yaml"));
    RecoveryStep<String> step =
        QuorumGuard.on(client)
            .build()
            .during(
                new Growing(() -> {
                  assertThat(overrides()).hasToString(OFF);
                  lab.host("master-0").inject(Fault.API_SERVER_KILLED);
                }));
    assertThat(RunContext.standalone().carryOut(step)).isEqualTo("grown");
    assertThat(overrides()).hasToString("{\"a\":1}");
    assertThat(openShift.api().get(ETCD).body().getAsJsonObject("metadata").has("annotations"))
        .isFalse();
  }

  @Test
  void resume_programDiedWhileTheGuardWasOff_turnsItOn(@TempDir Path folder) {
    Path journal = folder.resolve("journal");
    Error death = new LinkageError("the program dies");
    Runbook dying =
        growth(
            journal,
            () -> {
              throw death;
            });
    assertThatThrownBy(dying::run).isSameAs(death);
    assertThat(overrides()).hasToString(OFF);

    Runbook next = growth(journal, () -> assertThat(overrides()).hasToString(OFF));
    assertThat(next.plan().warnings())
        .singleElement()
        .asString()
        .contains("left the quorum guard off", "oc patch etcd/cluster", "UnstableEtcd\":null");
    next.resume().orThrow();

    assertThat(overrides()).hasToString("{\"a\":1}");
  }

  private static Runbook growth(Path journal, Runnable act) {
    QuorumGuard guard = QuorumGuard.on(Forger.client(lab.kubeconfig())).build();
    Runbook.Builder book = Runbook.named("growth").journal(journal);
    book.step("grow", guard.during(new Growing(act)));
    return book.build();
  }

  @Test
  void operations_roleWithoutAnyWord_areDeniedForIt() {
    assertThat(DocumentedRole.of("openshift4-role.yaml").lesser())
        .hasSize(12)
        .allSatisfy(lesser ->
            assertThat(RoleGiver.denied(() -> useAll(roles.give(lesser))))
                .as(lesser.toString())
                .contains(lesser.lacking()));
  }

  private static void useAll(ApiClient client) {
    MemberList members =
        () ->
            List.of(
                new MemberList.Entry(
                    "node-0", List.of(URI.create("https://10.0.0.10:2380")), true));
    StableCluster stable = StableCluster.on(client).stableFor(Duration.ZERO).build();
    RunContext run = RunContext.builder().clock(new HurriedClock()).build();
    run.carryOut(OperatorGrowth.on(client, members).masters(List.of(SURVIVOR)).build());
    run.carryOut(ByRelease.on(client, 18, stable, stable));
    run.carryOut(QuorumGuard.on(client).build().during(new Growing(() -> {})));
    run.carryOut(OvnRenewal.on(client).build());
  }

  @Test
  void renewOvn_roleWithoutAnyWord_isDeniedForIt() {
    DocumentedRole rest = DocumentedRole.of("openshift4-role.yaml");
    assertThat(DocumentedRole.of("ovn-renewal-role.yaml").lesser())
        .hasSize(3)
        .allSatisfy(lesser ->
            assertThat(
                    RoleGiver.denied(
                        () -> OvnRenewal.on(roles.give(lesser.and(rest))).build().renew()))
                .as(lesser.toString())
                .contains("pods"));
  }

  @Test
  void deleteSecrets_ofAFailedMaster_takesTheOldOnesOnly() {
    for (String kind : List.of("peer", "serving", "serving-metrics")) {
      secret("etcd-" + kind + "-node-1");
    }
    secret("etcd-peer-node-2");
    awaitPast(Instant.now().plusSeconds(4));
    assertThat(DocumentedRole.of("etcd-secrets-role.yaml").lesser())
        .hasSize(3)
        .allSatisfy(lesser ->
            assertThat(RoleGiver.denied(() -> deleteSecrets(roles.give(lesser), Instant.now())))
                .as(lesser.toString())
                .contains("secrets"));
    ApiClient client = roles.give(DocumentedRole.of("etcd-secrets-role.yaml"));
    assertThat(deleteSecrets(client, Instant.now().minusSeconds(3600))).isEmpty();
    assertThat(deleteSecrets(client, Instant.now())).hasSize(3);
    assertThat(deleteSecrets(client, Instant.now())).isEmpty();
    assertThat(openShift.api().find(SECRETS + "/etcd-peer-node-2")).isPresent();
  }

  private static List<Change> deleteSecrets(ApiClient client, Instant failedAt) {
    return RunContext.standalone().carryOut(EtcdSecrets.of(client, "node-1", failedAt));
  }

  private static void secret(String name) {
    openShift.api().post(SECRETS, json("{'metadata': {'name': '%s'}}".formatted(name)));
  }

  /** The API server itself writes down who asks, by a real token of the service account. */
  @Test
  void approve_newNodeAsksByTheNodeBootstrapper_isIssuedBothCertificates() {
    Instant start = Instant.now();
    KubeApi admin = openShift.api();
    openShift.makeNamespace(BOOTSTRAPPERS);
    String accounts = "/api/v1/namespaces/" + BOOTSTRAPPERS + "/serviceaccounts";
    admin.post(accounts, json("{'metadata': {'name': 'node-bootstrapper'}}"));
    admin.post("/apis/rbac.authorization.k8s.io/v1/clusterrolebindings", json(MAY_ASK));
    JsonObject token =
        admin.post(accounts + "/node-bootstrapper/token", json("{'spec': {}}")).body();
    KubeApi bootstrapper = KubeApi.of(byToken(JsonDocument.text(token, "status", "token")));
    bootstrapper.post(CsrApi.V1.path(), Forger.document("os4-client", RequestFixture.client("n7")));
    CsrApprover approver =
        CsrApprover.on(Forger.client(lab.kubeconfig()))
            .acceptRequestsWithoutHost()
            .expectNode("n7", "10.0.7.7")
            .createdAfter(start)
            .awaitServing()
            .build();
    EventListener kubelet =
        event -> {
          if (event instanceof Event.ChangeFinished) {
            askForServing();
          }
        };
    CsrReport report = RunContext.builder().listener(kubelet).build().carryOut(approver);
    assertThat(report.approved())
        .as(report.toString())
        .extracting(JudgedRequest::name)
        .containsExactlyInAnyOrder("os4-client", "os4-serving");
  }

  /** A kubelet does so once it has its client certificate. */
  private static void askForServing() {
    if (openShift.api().find(CsrApi.V1.path("os4-serving")).isEmpty()) {
      new Forger(lab.kubeconfig()).post("os4-serving", RequestFixture.serving("n7", "10.0.7.7"));
    }
  }

  private static ApiClient byToken(String token) {
    ApiClient client = Forger.client(lab.kubeconfig());
    return new ClientBuilder()
        .setBasePath(client.getBasePath())
        .setVerifyingSsl(false)
        .setAuthentication(new AccessTokenAuthentication(token))
        .build();
  }

  private static JsonObject json(String text) {
    return JsonParser.parseString(text).getAsJsonObject();
  }

  @Test
  void replace_lostMachine_isMadeAnew() {
    machine("prod-master-0", SURVIVOR);
    machine("prod-master-1", LOST);
    Instant later = Instant.now().plusSeconds(4);
    awaitPast(later);
    assertThat(DocumentedRole.of("machine-replacer-role.yaml").lesser())
        .filteredOn(lesser -> !lesser.toString().matches(".* without (get|create) of machines"))
        .hasSize(7)
        .allSatisfy(lesser ->
            assertThat(RoleGiver.denied(() -> replacer(roles.give(lesser), later).replace()))
                .as(lesser.toString())
                .contains(lesser.lacking()));
    MachineReplacer replacer =
        replacer(roles.give(DocumentedRole.of("machine-replacer-role.yaml")), later);
    assertThat(RunContext.builder().listener(new MachineApi()).build().carryOut(replacer))
        .singleElement()
        .hasToString("openshift-machine-api/prod-master-2 Running, node node-9, 10.0.0.19");
    assertThat(replacer.plan().satisfied()).isTrue();
  }

  private static MachineReplacer replacer(ApiClient client, Instant restoredAt) {
    return MachineReplacer.on(client)
        .lost(List.of(LOST))
        .survivors(List.of(SURVIVOR))
        .restoredAt(restoredAt)
        .build();
  }

  /** Gives each new Machine an address. */
  private static final class MachineApi implements EventListener {
    private static final Pattern NEW = Pattern.compile(MACHINES + "/(\\S+) .*no address");

    @Override
    public void on(Event event) {
      if (event instanceof Event.WaitProgress progress) {
        Matcher made = NEW.matcher(progress.seen());
        if (made.find()) {
          openShift.tell(
              ApiResource.MACHINES,
              MACHINES,
              made.group(1),
              status(new Master("node-9", "10.0.0.19")));
        }
      }
    }
  }

  private static void machine(String name, Master master) {
    openShift.make(
        ApiResource.MACHINES,
        MACHINES,
        "Machine",
        """
        {'metadata': {'name': '%s',
           'labels': {'machine.openshift.io/cluster-api-machine-role': 'master'}},
         'spec': {'providerID': 'x'}}
        """
            .formatted(name));
    openShift.tell(ApiResource.MACHINES, MACHINES, name, status(master));
  }

  private static String status(Master master) {
    return """
    {'phase': 'Running', 'nodeRef': {'name': '%s'},
     'addresses': [{'type': 'InternalIP', 'address': '%s'}]}
    """
        .formatted(master.name(), master.address());
  }

  private static JsonObject overrides() {
    JsonObject etcd = openShift.api().get(ETCD).body();
    assertThat(JsonDocument.has(etcd, "spec", "unsupportedConfigOverrides")).isTrue();
    return etcd.getAsJsonObject("spec").getAsJsonObject("unsupportedConfigOverrides");
  }

  private static final String MAY_ASK =
      """
      {'metadata': {'name': 'os4-node-bootstrapper'},
       'roleRef': {'apiGroup': 'rbac.authorization.k8s.io', 'kind': 'ClusterRole',
         'name': 'system:node-bootstrapper'},
       'subjects': [{'kind': 'ServiceAccount', 'name': 'node-bootstrapper',
         'namespace': 'openshift-machine-config-operator'}]}
      """;

  private static final String OFF =
      "{\"a\":1,\"useUnsupportedUnsafeNonHANonProductionUnstableEtcd\":true}";
}

package io.clusterrecovery.k8s;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.k8s.internal.api.ApiResource;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.openshift.FakeCluster;
import io.clusterrecovery.testkit.FakeClock;
import io.clusterrecovery.testkit.FakeHost;
import io.clusterrecovery.testkit.internal.contract.PlanContract;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OvnRenewalTest {
  private static final String PODS = "/api/v1/namespaces/openshift-ovn-kubernetes/pods";
  private static final String BOTH = "ssl:10.0.0.10:9641,ssl:10.0.0.11:9641";
  private static final ApiResource NETWORKS =
      new ApiResource("config.openshift.io", "v1", "networks");

  @AutoClose
  private final FakeCluster cluster =
      new FakeCluster().knows(NETWORKS).knows(ApiResource.CLUSTER_VERSIONS);

  private final FakeHost master = FakeHost.named("10.0.0.10");
  private int made;

  @Test
  void plan_413_renewsTheMastersDatabasesFirst() {
    openShift("4.13.9", "ovnkube-master");
    assertThat(renewal().build().plan().changes())
        .extracting(change -> change.what() + " on " + change.on())
        .containsExactly(
            "renew OVN's databases on m0",
            "restart the pods ovnkube-master on m0",
            "restart the pods ovnkube-node on m0",
            "restart the pods ovnkube-node on w0");
    assertThat(renewal().build().plan().warnings()).isEmpty();
  }

  @Test
  void plan_nodesMayNotBeListed_warns() {
    openShift("4.13.9", "ovnkube-master");
    cluster.fault = call -> call.endsWith("/nodes") ? 403 : null;

    assertThat(renewal().build().plan().warnings())
        .singleElement()
        .asString()
        .contains("could not check which nodes");
  }

  @Test
  void plan_414_renewsNodeByNodeAndNamesTheHostsThatAreMissing() {
    openShift("4.14.0", "ovnkube-control-plane");
    Plan plan = renewal().build().plan();
    assertThat(plan.changes())
        .extracting(change -> change.what() + " on " + change.on())
        .containsExactly(
            "restart the pods ovnkube-control-plane on m0",
            "renew OVN's databases and restart Open vSwitch on m0",
            "restart the pods ovnkube-node on m0",
            "restart the pods ovnkube-node on w0");
    assertThat(plan.warnings())
        .singleElement()
        .asString()
        .startsWith("OVN's databases stay on w0, because you have not given these hosts.")
        .endsWith("rm -f /var/lib/ovn-ic/etc/*.db && systemctl restart ovs-vswitchd ovsdb-server");
    assertThat(plan.remaining()).singleElement().asString().contains("w0", "rm -f");
  }

  @Test
  void plan_actionIsLeftOut_saysSo() {
    openShift("4.14.0", "ovnkube-control-plane");
    Plan plan =
        renewal().without(OvnAction.DATABASES).without(OvnAction.CONTROL_PLANE).build().plan();
    assertThat(plan.changes())
        .extracting(Change::what)
        .containsOnly("restart the pods ovnkube-node");
    assertThat(plan.forced()).containsExactly("without(CONTROL_PLANE)", "without(DATABASES)");
  }

  @Test
  void plan_otherNetwork_hasNothingToDo() {
    openShift("4.12.0", "ovnkube-master");
    cluster.put(NETWORKS.path() + "/cluster", "{'status': {'networkType': 'OpenShiftSDN'}}");
    assertThat(renewal().build().plan().satisfied()).isTrue();
  }

  @Test
  void plan_hostOfANodeWithoutPods_renewsItsDatabasesAlone() {
    openShift("4.14.0", "ovnkube-control-plane");
    Plan plan = renewal().host("m9", master).build().plan();
    assertThat(plan.changes())
        .filteredOn(change -> change.on().equals("m9"))
        .extracting(Change::what)
        .containsExactly("renew OVN's databases and restart Open vSwitch");
    assertThat(plan.warnings())
        .contains(
            "OVN-Kubernetes has no pod on m9. If these are not the names of nodes, correct them.");
    assertThat(plan.refusals()).isEmpty();
  }

  @Test
  void renew_414_movesDatabasesAsideAndRestartsPods() {
    openShift("4.14.0", "ovnkube-control-plane");
    cluster.controllers = this::daemonSet;
    master.on("renew-ovn").prints("");
    assertThat(carryOut(renewal().build())).hasSize(4);
    assertThat(cluster.writes).hasSize(3);
    assertThat(master.texts())
        .filteredOn(text -> text.contains("renew-ovn"))
        .singleElement()
        .asString()
        .startsWith("sudo bash -c")
        .contains("/var/lib/ovn-ic/etc /var/lib/cluster-recovery/")
        .endsWith("/ovn restart");
  }

  @Test
  void renew_databasesCannotBeMoved_saysWhy() {
    openShift("4.14.0", "ovnkube-control-plane");
    cluster.controllers = this::daemonSet;
    master.on("renew-ovn").fails(1, "no room\n");
    RecoveryException failed =
        catchThrowableOfType(RecoveryException.class, () -> carryOut(renewal().build()));
    assertThat(failed.code()).isEqualTo(Code.COMMAND_FAILED);
    assertThat(failed.found())
        .isEqualTo("OVN's databases on 10.0.0.10 could not be renewed: no room.");
  }

  @Test
  void renew_newPodDoesNotGetReady_endsAtTheLimit() {
    openShift("4.14.0", "ovnkube-control-plane");
    RecoveryException failed =
        catchThrowableOfType(RecoveryException.class, () -> carryOut(renewal().build()));
    assertThat(failed.code()).isEqualTo(Code.WAIT_TIMED_OUT);
    assertThat(failed).hasMessageContaining("0 of 1 new pods are ready");
  }

  @Test
  void plan_mastersAndWorkers_shareTheChangesAndLeaveNewMastersOut() {
    openShift("5.0.0", "ovnkube-control-plane");
    pod("ovnkube-node", "m3");
    cluster.put(
        "/api/v1/nodes/m3",
        "{'metadata': {'name': 'm3', 'labels': {'node-role.kubernetes.io/master': ''}}}");
    worker("True");

    assertThat(renewal().build().onMasters().plan().changes())
        .hasSize(3)
        .allMatch(change -> change.on().equals("m0"));
    assertThat(renewal().build().onMasters().plan().remaining()).isEmpty();
    assertThat(renewal().build().onWorkers().plan().changes())
        .extracting(Change::on)
        .containsExactly("w0");
  }

  @Test
  void plan_workerIsDead_skipsAndNamesIt() {
    openShift("4.14.0", "ovnkube-control-plane");
    worker("Unknown");

    Plan plan = renewal().host("w0", master).build().plan();

    assertThat(plan.changes()).noneMatch(change -> change.on().equals("w0"));
    assertThat(plan.remaining()).singleElement().asString().startsWith("The node w0 is down.");
  }

  @Test
  void renew_workerIsFoundDeadDuringTheWait_goesOnAndNamesIt() {
    openShift("4.14.0", "ovnkube-control-plane");
    worker("True");
    cluster.controllers =
        call -> {
          if (call.startsWith("DELETE")) {
            worker("Unknown");
          }
        };
    Runbook.Builder book = Runbook.named("ovn").clock(new FakeClock());
    book.step("workers", renewal().build().onWorkers());

    assertThat(book.build().run().orThrow().remaining())
        .anyMatch(task -> task.startsWith("The node w0 is down."));
  }

  @Test
  void renew_newPodOfTheControlPlaneIsOnAnotherMaster_counts() {
    openShift("4.14.0", "ovnkube-control-plane");
    cluster.controllers =
        call -> {
          if (call.startsWith("DELETE")) {
            pod("ovnkube-control-plane", "m2");
          }
        };

    assertThat(carryOut(renewal().without(OvnAction.DATABASES).without(OvnAction.NODES).build()))
        .hasSize(1);
  }

  @Test
  void carryOut_shownPlans_run() {
    openShift("4.14.0", "ovnkube-control-plane");
    cluster.controllers = this::daemonSet;
    master.on("renew-ovn").prints("");
    PlanContract contract = PlanContract.by(new FakeClock());

    contract.assertRuns("OvnRenewal", () -> renewal().build());
    contract.assertRuns("OvnRenewal.onMasters()", () -> renewal().build().onMasters());
    contract.assertRuns("OvnRenewal.onWorkers()", () -> renewal().build().onWorkers());
  }

  @ParameterizedTest
  @CsvSource({"10.0.0.10, 10.0.0.10, 10.0.0.1, 10.0.0.1", "fd00::a, [fd00::a], fd00::b, [fd00::b]"})
  void renew_413AndOperatorKeepsADeletedMaster_changesNothing(
      String own, String ownMember, String lost, String lostMember) {
    raft(own, "ssl:%s:9641,ssl:%s:9641".formatted(ownMember, lostMember));

    RecoveryException failed =
        catchThrowableOfType(RecoveryException.class, () -> carryOut(renewal().build()));

    assertThat(failed.code()).isEqualTo(Code.WAIT_TIMED_OUT);
    assertThat(failed).hasMessageContaining("ovnkube-master still name " + lost);
    assertThat(master.texts()).noneMatch(text -> text.contains("renew-ovn"));
    assertThat(cluster.writes).isEmpty();
  }

  @Test
  void renew_413_goesOnWithTheFirstPodWithoutTheDeletedMaster() {
    raft("10.0.0.10", BOTH);
    FakeClock clock = new FakeClock();
    cluster.controllers =
        call -> {
          if (clock.elapsed().toMinutes() >= 1) {
            members("ovnkube-master-1", "ssl:10.0.0.10:9641");
          }
        };

    assertThat(RunContext.builder().clock(clock).build().carryOut(databasesAlone())).hasSize(1);
    assertThat(clock.elapsed()).isBetween(Duration.ofMinutes(1), Duration.ofMinutes(2));
  }

  @Test
  void renew_413AndLostMasterStillHasItsNode_doesNotWait() {
    raft("10.0.0.10", BOTH);
    node("m1", "10.0.0.11");

    assertThat(carryOut(databasesAlone())).hasSize(1);
  }

  @Test
  void renew_413AndNodesMayNotBeListed_doesNotWait() {
    raft("10.0.0.10", BOTH);
    cluster.fault = call -> call.endsWith("/nodes") ? 403 : null;

    assertThat(carryOut(databasesAlone())).hasSize(1);
  }

  private OvnRenewal databasesAlone() {
    return renewal().without(OvnAction.CONTROL_PLANE).without(OvnAction.NODES).build();
  }

  private void raft(String survivor, String members) {
    openShift("4.13.9", "ovnkube-master");
    node("m0", survivor);
    members("ovnkube-master-1", members);
    members("ovnkube-master-2", members);
    master.on("renew-ovn").prints("");
  }

  private void members(String pod, String members) {
    String spec = "{'containers': [{'command': ['bash', '-c', 'ovnkube --nb-address %s']}]}";
    cluster
        .at(PODS + "/" + pod)
        .getAsJsonObject("spec")
        .add("containers", FakeCluster.json(spec.replace("%s", members)).get("containers"));
  }

  private void node(String name, String address) {
    cluster.put(
        "/api/v1/nodes/" + name,
        "{'metadata': {'name': '%s'}, 'status': {'addresses': [{'type': 'InternalIP', 'address': '%s'}]}}"
            .formatted(name, address));
  }

  private void worker(String ready) {
    cluster.put("/api/v1/nodes/w0", "{'metadata': {'name': 'w0'}}");
    cluster.tell("/api/v1/nodes/w0", "Ready", ready, "", "");
  }

  private OvnRenewal.Builder renewal() {
    return OvnRenewal.on(cluster.client()).host("m0", master).lost("m1");
  }

  private void openShift(String release, String controlPlane) {
    cluster.put(NETWORKS.path() + "/cluster", "{'status': {'networkType': 'OVNKubernetes'}}");
    cluster.put(
        ApiResource.CLUSTER_VERSIONS.path() + "/version",
        "{'status': {'history': [{'state': 'Completed', 'version': '%s'}]}}".formatted(release));
    pod(controlPlane, "m0");
    pod(controlPlane, "m1");
    pod("ovnkube-node", "m0");
    pod("ovnkube-node", "m1");
    pod("ovnkube-node", "w0");
  }

  private void pod(String app, String node) {
    String name = app + "-" + ++made;
    cluster.put(
        PODS + "/" + name,
        """
        {'metadata': {'name': '%s', 'uid': '%1$s', 'labels': {'app': '%s'}},
         'spec': {'nodeName': '%s'},
         'status': {'conditions': [{'type': 'Ready', 'status': 'True'}]}}
        """
            .formatted(name, app, node));
  }

  /** Makes a pod for each that is missing. */
  private void daemonSet(String call) {
    if (call.startsWith("DELETE")) {
      String app = call.contains("control-plane") ? "ovnkube-control-plane" : "ovnkube-node";
      boolean master =
          cluster.objects.values().stream()
              .filter(object -> JsonDocument.text(object, "metadata", "labels", "app").equals(app))
              .anyMatch(object -> JsonDocument.text(object, "spec", "nodeName").equals("m0"));
      pod(app, master ? "w0" : "m0");
    }
  }

  private static <R> R carryOut(RecoveryStep<R> step) {
    return RunContext.builder().clock(new FakeClock()).build().carryOut(step);
  }
}

package io.clusterrecovery.k8s;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.k8s.internal.api.ApiResource;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.openshift.FakeCluster;
import io.clusterrecovery.testkit.FakeClock;
import io.clusterrecovery.testkit.internal.contract.PlanContract;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MachineReplacerTest {
  private static final String MACHINES =
      "/apis/machine.openshift.io/v1beta1/namespaces/openshift-machine-api/machines";
  private static final ApiResource SETS =
      new ApiResource("machine.openshift.io", "v1", "controlplanemachinesets");
  private static final String SET =
      "/apis/machine.openshift.io/v1/namespaces/openshift-machine-api/controlplanemachinesets/cluster";
  private static final Master SURVIVOR = new Master("node-0", "10.0.0.10");
  private static final List<Master> LOST =
      List.of(new Master("node-1", "10.0.0.11"), new Master("node-2", "10.0.0.12"));

  private final FakeClock clock = new FakeClock();

  @AutoClose
  private final FakeCluster cluster = new FakeCluster().knows(ApiResource.MACHINES).knows(SETS);

  private int made;

  MachineReplacerTest() {
    for (int i = 0; i < 3; i++) {
      machine("prod-master-" + i, "node-" + i, "10.0.0.1" + i);
    }
    cluster.controllers = this::machineApi;
  }

  @Test
  void replace_withoutAMachineSet_makesNewOnesOneByOne() {
    assertThat(replacer().plan().changes())
        .extracting(Change::toString)
        .containsExactly(
            "delete the lost master's Machine prod-master-1: from node-1 at 10.0.0.11 to" + " gone",
            "create the new Machine prod-master-3: from missing to like prod-master-1",
            "delete the lost master's Machine prod-master-2: from node-2 at 10.0.0.12 to" + " gone",
            "create the new Machine prod-master-4: from missing to like prod-master-2");
    assertThat(carryOut())
        .extracting(Machine::name)
        .containsExactly("prod-master-3", "prod-master-4");
    assertThat(cluster.writes)
        .containsExactly(
            "DELETE " + MACHINES + "/prod-master-1",
            "POST " + MACHINES,
            "DELETE " + MACHINES + "/prod-master-2",
            "POST " + MACHINES);
    JsonObject made = cluster.at(MACHINES + "/prod-master-3");
    assertThat(JsonDocument.text(made, "spec", "providerSpec", "zone")).isEqualTo("a");
    assertThat(JsonDocument.has(made, "spec", "providerID")).isFalse();
    assertThat(JsonDocument.has(made, "metadata", "uid")).isFalse();
    assertThat(replacer().plan().satisfied()).isTrue();
  }

  @Test
  void replace_machineSetIsActive_deletesAllBeforeItWaits() {
    cluster.put(SET, "{'metadata': {'name': 'cluster'}, 'spec': {'state': 'Active'}}");
    assertThat(carryOut()).hasSize(2);
    assertThat(cluster.writes)
        .containsExactly(
            "DELETE " + MACHINES + "/prod-master-1", "DELETE " + MACHINES + "/prod-master-2");
  }

  @Test
  void replace_killedAfterTheDeletion_isResumedWithTheSameMachine(@TempDir Path folder) {
    cluster.controllers =
        call -> {
          machineApi(call);
          if (call.startsWith("DELETE")) {
            cluster.fault = next -> FakeCluster.HANG_UP;
          }
        };
    Runbook book = runbook(folder);
    assertThat(book.run().failure()).isNotNull();
    assertThat(cluster.objects).doesNotContainKey(MACHINES + "/prod-master-1");
    cluster.fault = call -> null;
    cluster.controllers = this::machineApi;
    assertThat(book.resume().failure()).isNull();
    assertThat(cluster.objects)
        .containsKeys(MACHINES + "/prod-master-3", MACHINES + "/prod-master-4");
  }

  @Test
  void replace_survivorDoesNotReport_deletesNothing() {
    cluster.put(
        "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/node-0",
        "{'spec': {'renewTime': '2020-01-01T00:00:00Z'}}");

    assertThatThrownBy(this::carryOut).hasMessageContaining("kubelet of node-0 does not report");
    assertThat(cluster.writes).isEmpty();
  }

  @Test
  void replace_zoneHasNoCapacity_namesTheZoneAndQuotesTheProvider() {
    cluster
        .at(MACHINES + "/prod-master-1")
        .getAsJsonObject("spec")
        .add(
            "providerSpec",
            FakeCluster.json("{'value': {'placement': {'availabilityZone': 'us-east-2b'}}}"));
    cluster.controllers =
        call ->
            Optional.ofNullable(cluster.objects.get(MACHINES + "/prod-master-3"))
                .ifPresent(machine ->
                    machine.add(
                        "status",
                        FakeCluster.json(
                            """
                            {'phase': 'Provisioning', 'providerStatus': {'conditions': [
                              {'status': 'False', 'message': 'InsufficientInstanceCapacity, request %s'}]}}
                            """
                                .formatted(made++))));

    assertThat(replacer().plan().warnings())
        .contains("The successor of node-1 needs capacity in the zone us-east-2b.");
    assertThatThrownBy(this::carryOut)
        .hasMessageContaining("has had no host for 5 min: InsufficientInstanceCapacity")
        .hasMessageContaining("another instance type or zone");
  }

  @Test
  void plan_lostNodeIsAlive_isRefused() {
    cluster.put(
        "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/node-2",
        "{'spec': {'renewTime': '%s'}}".formatted(Instant.now().plusSeconds(60)));
    assertThat(replacer().plan().refusals())
        .singleElement()
        .satisfies(refusal -> assertThat(refusal.code()).isEqualTo(Code.LOST_MEMBER_ALIVE));
  }

  @Test
  void replace_secondHostComesBackMeanwhile_keepsItsMachine() {
    cluster.controllers =
        call -> {
          machineApi(call);
          if (call.startsWith("POST")) {
            heartbeat("node-2");
          }
        };

    assertThatThrownBy(this::carryOut).hasMessageContaining("node-2 was declared lost, but");
    assertThat(cluster.objects).containsKey(MACHINES + "/prod-master-2");
  }

  @Test
  void replace_machineSetStaysDegraded_endsEarlyWithItsWords() {
    cluster.put(SET, "{'metadata': {'name': 'cluster'}, 'spec': {'state': 'Active'}}");
    cluster.tell(SET, "Degraded", "True", "UnmanagedNodes", "Found 1 unmanaged node(s)");
    cluster.controllers = call -> {};

    assertThatThrownBy(this::carryOut)
        .hasMessageContaining(
            "the ControlPlaneMachineSet says: UnmanagedNodes: Found 1 unmanaged node(s)");
    assertThat(clock.elapsed()).isLessThan(Duration.ofMinutes(6));
  }

  @Test
  void replace_newMachineFails_endsAtOnceAndItsAdviceWorks(@TempDir Path folder) {
    String failing = MACHINES + "/prod-master-3";
    cluster.controllers =
        call ->
            Optional.ofNullable(cluster.objects.get(failing))
                .ifPresent(machine ->
                    machine.add(
                        "status",
                        FakeCluster.json(
                            "{'phase': 'Failed', 'errorMessage': 'VcpuLimitExceeded'}")));
    Runbook book = runbook(folder);

    assertThat(book.run().failure())
        .hasMessageContaining("prod-master-3 has failed: VcpuLimitExceeded")
        .hasMessageContaining("delete machine prod-master-3");
    assertThat(clock.elapsed()).isLessThan(Duration.ofSeconds(10));

    cluster.objects.remove(failing);
    cluster.controllers = this::machineApi;
    assertThat(book.resume().failure()).isNull();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "'spec': {'consumerRef': {'name': 'prod-master-2'}} |",
        "'status': {'provisioning': {'state': 'available'}} |",
        "'status': {'provisioning': {'state': 'inspecting'}} |",
        "'spec': {'consumerRef': {'name': 'a-worker'}} | only 1 can be provisioned.",
        "'spec': {'externallyProvisioned': true, 'consumerRef': {'name': 'prod-master-2'}} | second is externallyProvisioned.",
        "'status': {'provisioning': {'state': 'unmanaged'}} | second is unmanaged.",
        "'status': {'errorMessage': 'no answer from the BMC'} | second has an error: no answer from the BMC.",
      })
  void plan_bareMetal_refusesIfTheSecondHostCannotBeProvisioned(String second, String refusal) {
    String hosts = "/apis/metal3.io/v1alpha1/namespaces/openshift-machine-api/baremetalhosts/";
    cluster
        .knows(new ApiResource("metal3.io", "v1alpha1", "baremetalhosts"))
        .put(hosts + "first", "{'metadata': {'name': 'first'}}")
        .put(hosts + "second", "{'metadata': {'name': 'second'}, %s}".formatted(second));
    for (int i = 1; i <= 2; i++) {
      cluster
          .at(MACHINES + "/prod-master-" + i)
          .getAsJsonObject("metadata")
          .add("annotations", FakeCluster.json("{'metal3.io/BareMetalHost': 'a/host'}"));
    }

    List<Refusal> refusals = replacer().plan().refusals();

    assertThat(refusals)
        .hasSize(refusal == null ? 0 : 1)
        .allMatch(why -> why.found().endsWith(refusal));
  }

  @Test
  void plan_bareMetalHostsMayNotBeListed_warnsBeforeMachinesAreDeleted() {
    cluster.knows(new ApiResource("metal3.io", "v1alpha1", "baremetalhosts"));
    cluster.fault = call -> call.endsWith("/baremetalhosts") ? 403 : null;

    assertThat(replacer().plan().warnings())
        .anyMatch(text -> text.matches(".*could not check.*BareMetalHosts.*403.*"));
  }

  @Test
  void plan_anotherMachineHasLostItsNode_isRefusedUntilItIsDeleted() {
    cluster.put(SET, "{'metadata': {'name': 'cluster'}, 'spec': {'state': 'Active'}}");
    cluster.controllers = call -> {};
    machine("prod-master-9", "node-9", "10.0.0.19");
    cluster.objects.keySet().removeIf(path -> path.matches("/api/v1/nodes/node-[129]"));

    assertThat(replacer().plan().refusals())
        .singleElement()
        .asString()
        .endsWith("delete machine prod-master-9");

    cluster.objects.remove(MACHINES + "/prod-master-9");
    assertThat(replacer().plan().refusals()).isEmpty();
  }

  private void heartbeat(String node) {
    cluster.put(
        "/api/v1/nodes/" + node,
        "{'status': {'conditions': [{'type': 'Ready', 'lastHeartbeatTime': '%s'}]}}"
            .formatted(Instant.now().plusSeconds(60)));
  }

  @Test
  void plan_machineIsTheSurvivorsToo_isRefused() {
    machine("prod-master-1", "node-1", "10.0.0.10");
    assertThat(replacer().plan().refusals())
        .singleElement()
        .asString()
        .contains("The Machine prod-master-1 belongs to the survivor node-0 at 10.0.0.10.");
  }

  @Test
  void plan_mastersWithoutMachines_isRefused() {
    cluster.objects.keySet().removeIf(path -> path.startsWith(MACHINES));
    assertThat(replacer().plan().refusals())
        .singleElement()
        .asString()
        .contains("There are 2 lost masters, but only 0 of them have a Machine");
  }

  @Test
  void build_survivorIsLostToo_isAMistake() {
    MachineReplacer.Builder builder =
        MachineReplacer.on(cluster.client())
            .lost(List.of(SURVIVOR))
            .survivors(List.of(SURVIVOR))
            .restoredAt(clock.now());
    assertThatIllegalStateException().isThrownBy(builder::build).withMessageContaining("node-0");
  }

  @Test
  void carryOut_shownPlan_runs() {
    assertThat(PlanContract.by(clock).assertRuns("MachineReplacer", this::replacer)).hasSize(2);
  }

  private Runbook runbook(Path folder) {
    Runbook.Builder book =
        Runbook.named("machines").journal(folder.resolve("journal")).clock(clock);
    book.step("replace", replacer());
    return book.build();
  }

  private MachineReplacer replacer() {
    return MachineReplacer.on(cluster.client())
        .lost(LOST)
        .survivors(List.of(SURVIVOR))
        .restoredAt(FakeClock.START)
        .build();
  }

  private List<Machine> carryOut() {
    return RunContext.builder().clock(clock).build().carryOut(replacer());
  }

  /**
   * Gives new Machines an address. A ControlPlaneMachineSet makes them, but not while a Machine
   * names a lost Node: {@code isMachineReady} in
   * pkg/machineproviders/providers/openshift/machine/v1beta1/provider.go of
   * openshift/cluster-control-plane-machine-set-operator at d17bf3a1.
   */
  private void machineApi(String call) {
    boolean blocked =
        Stream.of(1, 2).anyMatch(i -> cluster.objects.containsKey(MACHINES + "/prod-master-" + i));
    while (cluster.objects.containsKey(SET) && !blocked && made < LOST.size()) {
      machine("prod-master-x" + ++made, "new-" + made, "10.0.1." + made);
      cluster
          .at(MACHINES + "/prod-master-x" + made)
          .getAsJsonObject("metadata")
          .addProperty("creationTimestamp", Instant.now().plusSeconds(1).toString());
    }
    cluster.objects.forEach((path, object) -> {
      if (path.startsWith(MACHINES) && !object.has("status")) {
        made++;
        object.add("status", status("new-" + made, "10.0.1." + made));
      }
    });
  }

  private void machine(String name, String node, String address) {
    cluster.put(
        MACHINES + "/" + name,
        """
        {'metadata': {'name': '%s', 'namespace': 'openshift-machine-api', 'uid': 'u-%1$s',
           'creationTimestamp': '2020-01-01T00:00:00Z',
           'labels': {'machine.openshift.io/cluster-api-machine-role': 'master'}},
         'spec': {'providerID': 'aws:///x', 'providerSpec': {'zone': 'a'}}}
        """
            .formatted(name));
    cluster.at(MACHINES + "/" + name).add("status", status(node, address));
    cluster.put("/api/v1/nodes/" + node, "{}");
  }

  private static JsonObject status(String node, String address) {
    return FakeCluster.json(
        """
        {'phase': 'Running', 'nodeRef': {'name': '%s'},
         'addresses': [{'type': 'InternalIP', 'address': '%s'}]}
        """
            .formatted(node, address));
  }
}

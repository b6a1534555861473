package io.clusterrecovery.k8s;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Master;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.k8s.internal.api.ApiResource;
import io.clusterrecovery.k8s.internal.api.CsrApi;
import io.clusterrecovery.k8s.internal.csr.RequestFixture;
import io.clusterrecovery.k8s.internal.openshift.FakeCluster;
import io.clusterrecovery.k8s.internal.openshift.MachineDocuments;
import io.clusterrecovery.testkit.FakeClock;
import io.clusterrecovery.testkit.internal.contract.PlanContract;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Machines list addresses and names as their providers do. */
class MachinesAsMastersTest {
  private static final String MACHINES =
      "/apis/machine.openshift.io/v1beta1/namespaces/openshift-machine-api/machines/";
  private static final String LONG =
      "m3.europe-west1-b.c.a-project-whose-name-is-rather-long.internal";

  @AutoClose private final FakeCluster cluster = new FakeCluster().knows(ApiResource.MACHINES);

  @Test
  void asMasters_bareMetal_hasEachCardThatHasAnAddressOfItsOwn() {
    machine(
        "m3",
        "",
        "InternalIP=",
        "InternalIP=169.254.3.1",
        "InternalIP=172.22.0.3",
        "InternalIP=10.0.0.13",
        "InternalDNS=m3");
    machine("m4", "", "InternalIP=169.254.3.1", "InternalIP=10.0.0.14", "InternalDNS=m4");

    assertThat(masters(waiting()))
        .extracting(Master::addresses)
        .containsExactly(List.of("172.22.0.3", "10.0.0.13", "m3"), List.of("10.0.0.14", "m4"));
  }

  @Test
  void withAddresses_givenHost_getsOnlyTheAddressesOfItsOwnMachine() {
    machine("m3", "", "InternalIP=10.0.0.13", "InternalIP=fd00::13", "InternalIP=169.254.3.1");
    machine("m4", "", "InternalIP=10.0.0.14", "InternalIP=169.254.3.1");

    assertThat(Machines.withAddresses(cluster.client(), new Master("m3", "10.0.0.13")).addresses())
        .containsExactly("10.0.0.13", "fd00::13");
    assertThat(Machines.withAddresses(cluster.client(), new Master("m5", "10.0.0.15")).addresses())
        .containsExactly("10.0.0.15");
  }

  @Test
  void asMasters_registered_takesNameAndAddressFromTheNode() {
    machine(
        "m3",
        "m3",
        "InternalIP=172.22.0.3",
        "InternalIP=fd00::13",
        "InternalIP=10.0.0.13",
        "InternalDNS=" + LONG,
        "ExternalIP=203.0.113.3");
    cluster.put(
        "/api/v1/nodes/m3",
        "{'status': {'addresses': [{'type': 'InternalIP', 'address': '10.0.0.13'}]}}");

    Master master = masters(waiting().registered()).get(0);

    assertThat(master).isEqualTo(new Master("m3", "10.0.0.13"));
    assertThat(master.addresses()).contains("172.22.0.3", "fd00::13", "203.0.113.3", LONG);
  }

  @Test
  void asMasters_severalNames_waitsForTheKubeletToTellItsOwn() {
    machine("m3", "", "InternalIP=10.0.0.13", "InternalDNS=m3.example.com", "InternalDNS=m3");

    assertThatThrownBy(() -> masters(waiting()))
        .hasMessageContaining("the kubelet of m3 has not asked for a certificate yet");

    cluster.objects.put(CsrApi.V1.path("request"), RequestFixture.client("m3").document());
    assertThat(masters(waiting())).extracting(Master::name).containsExactly("m3");
  }

  @Test
  void read_firstNameIsTooLongForAHost_hasTheShortOne() {
    machine("m3", "", "InternalIP=", "InternalIP=10.0.0.13", "InternalDNS=" + LONG);

    Machine machine = MachineDocuments.read(cluster.at(MACHINES + "m3"));

    assertThat(machine.node()).isEqualTo("m3");
    assertThat(machine.internalIps()).containsExactly("10.0.0.13");
  }

  @Test
  void besides_oldMachineGetsANewHost_waitsForItsKubelet() {
    machine("m0", "m0", "InternalIP=10.0.0.10", "InternalDNS=m0");
    assertThatThrownBy(this::successors).hasMessageContaining("no master Machine besides");

    machine("m1", "m1", "InternalIP=10.0.0.11", "InternalDNS=m1");
    assertThatThrownBy(this::successors).hasMessageContaining("no kubelet of the Machine m1");

    cluster.at(MACHINES + "m1").getAsJsonObject("status").addProperty("phase", "Failed");
    assertThatThrownBy(this::successors).hasMessageContaining("create a copy");

    machine("m1", "m1", "InternalIP=10.0.0.13", "InternalDNS=m3");
    cluster.objects.put(CsrApi.V1.path("request"), RequestFixture.client("m3").document());
    assertThat(successors()).containsExactly(new Master("m3", "10.0.0.13"));
  }

  @Test
  void carryOut_shownPlans_run() {
    machine("m3", "m3", "InternalIP=10.0.0.13", "InternalDNS=m3");
    cluster.objects.put(CsrApi.V1.path("request"), RequestFixture.client("m3").document());
    PlanContract contract = PlanContract.by(new FakeClock());

    contract.assertRunsReadOnly("Machines", () -> waiting().build());
    contract.assertRunsReadOnly("Machines.asMasters()", () -> waiting().build().asMasters());
    contract.assertRunsReadOnly(
        "Machines.besides(ApiClient, List, Duration)",
        () ->
            Machines.besides(
                cluster.client(), List.of(new Master("m0", "10.0.0.10")), Duration.ofSeconds(10)));
  }

  private List<Master> successors() {
    return RunContext.builder()
        .clock(new FakeClock())
        .build()
        .carryOut(
            Machines.besides(
                cluster.client(), List.of(new Master("m0", "10.0.0.10")), Duration.ofSeconds(10)));
  }

  private Machines.Builder waiting() {
    return Machines.on(cluster.client()).createdAfter(Instant.EPOCH).count(1);
  }

  private static List<Master> masters(Machines.Builder machines) {
    return RunContext.builder()
        .clock(new FakeClock())
        .build()
        .carryOut(machines.limit(Duration.ofSeconds(10)).build().asMasters());
  }

  private void machine(String name, String node, String... addresses) {
    String listed =
        Stream.of(addresses)
            .map(each -> "{'type': '%s'}".formatted(each.replace("=", "', 'address': '")))
            .collect(Collectors.joining(", "));
    cluster.put(
        MACHINES + name,
        """
        {'metadata': {'name': '%s', 'creationTimestamp': '2020-01-01T00:00:00Z',
          'labels': {'machine.openshift.io/cluster-api-machine-role': 'master'}},
         'status': {'nodeRef': {'name': '%s'}, 'addresses': [%s]}}
        """
            .formatted(name, node, listed));
  }
}

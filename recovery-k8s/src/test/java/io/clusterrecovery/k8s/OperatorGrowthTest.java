package io.clusterrecovery.k8s;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.MemberList;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.k8s.internal.api.ApiResource;
import io.clusterrecovery.k8s.internal.openshift.EtcdOperator;
import io.clusterrecovery.k8s.internal.openshift.FakeCluster;
import io.clusterrecovery.testkit.FakeClock;
import io.clusterrecovery.testkit.internal.contract.PlanContract;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OperatorGrowthTest {
  private static final String ETCD = EtcdOperator.ETCDS.path() + "/cluster";
  private static final List<Master> MASTERS =
      List.of(new Master("m0", "10.0.0.10"), new Master("m1", "10.0.0.11"));
  private static final MemberList.Entry OLD = entry("m0", "10.0.0.10", true);

  private final FakeClock clock = new FakeClock();

  @AutoClose
  private final FakeCluster cluster =
      new FakeCluster().knows(EtcdOperator.ETCDS).put(ETCD, "{'spec': {}}");

  private int looks;
  private List<MemberList.Entry> listed = List.of(OLD);

  @Test
  void await_operatorAddsAndPromotes_endsWhenAllVote() {
    List<List<MemberList.Entry>> story =
        List.of(
            List.of(OLD),
            List.of(OLD, entry("", "10.0.0.11", false)),
            List.of(OLD, entry("m1", "10.0.0.11", false)),
            List.of(OLD, entry("m1", "10.0.0.11", true)));
    assertThat(await(look -> story.get(Math.min(look, 3))))
        .extracting(MemberList.Entry::toString)
        .containsExactly("m0 has a vote", "m1 has a vote");
  }

  @Test
  void plan_lostMemberIsStillListed_saysSo() {
    Plan plan = growth(look -> List.of(OLD, entry("m1", "10.0.0.99", true))).plan();
    assertThat(plan.changes()).hasSize(1);
    assertThat(plan.notes()).contains("Another member of etcd: m1 has a vote.");
  }

  @Test
  void await_guardIsOn_tellsTheOperatorsWordsAndTheWayOut() {
    cluster.tell(
        ETCD,
        "EtcdCertSignerControllerDegraded",
        "True",
        "Error",
        "etcd cluster has quorum of 1 which is not fault tolerant");
    cluster.tell(ETCD, "EtcdMembersAvailable", "True", "", "1 members are available");
    RecoveryException failed = failure(look -> List.of(OLD));
    assertThat(failed.code()).isEqualTo(Code.OPERATOR_STALLED);
    assertThat(failed.found())
        .startsWith("Nothing has changed for 15 min: m1 is no member yet; etcd's operator says: ")
        .contains("EtcdCertSignerControllerDegraded: etcd cluster has quorum of 1")
        .doesNotContain("EtcdMembersAvailable");
    assertThat(failed.next()).contains("QuorumGuard");
    assertThat(clock.elapsed()).isLessThan(Duration.ofMinutes(16));
  }

  @Test
  void await_operatorGoesOnSlowly_hasTheWholeLimit() {
    IntFunction<List<MemberList.Entry>> slow =
        look -> {
          String revision = "" + clock.elapsed().toMinutes() / 10;
          cluster.tell(ETCD, "NodeInstallerProgressing", "True", revision, "revision " + revision);
          return List.of(OLD);
        };
    RecoveryException failed = failure(slow);
    assertThat(failed.code()).isEqualTo(Code.WAIT_TIMED_OUT);
    assertThat(failed).hasMessageContaining("NodeInstallerProgressing: revision 5");
    assertThat(clock.elapsed()).isEqualTo(Duration.ofHours(1));
  }

  @Test
  void await_operatorIsUnmanaged_isNever() {
    cluster.put(ETCD, "{'spec': {'managementState': 'Unmanaged'}}");
    RecoveryException failed = failure(look -> List.of(OLD));
    assertThat(failed.found()).isEqualTo("etcd's operator is Unmanaged, so it adds no members.");
    assertThat(clock.elapsed()).isZero();
  }

  @Test
  void plan_operatorIsUnmanaged_isRefusedBeforeAMemberIsMissing() {
    cluster.put(ETCD, "{'spec': {'managementState': 'Unmanaged'}}");
    Plan plan = growth(look -> List.of(OLD, entry("m1", "10.0.0.11", true))).plan();
    assertThat(plan.refusals()).singleElement().asString().contains("Unmanaged");
  }

  @Test
  void await_clusterWithoutTheOperator_isRefused() {
    try (FakeCluster plain = new FakeCluster()) {
      OperatorGrowth growth =
          OperatorGrowth.on(plain.client(), () -> List.of(OLD)).masters(MASTERS).build();
      assertThat(growth.plan().refusals()).singleElement().asString().contains("MemberExpander");
    }
  }

  @Test
  void await_etcdIsAwayForAMoment_goesOn() {
    assertThat(
            await(look -> {
              if (look == 1 || look == 2) {
                throw unreachable();
              }
              return look == 0
                  ? List.of(OLD)
                  : new ArrayList<>(List.of(OLD, entry("m1", "10.0.0.11", true)));
            }))
        .hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 3})
  void await_operatorRestartsEtcdAfterTheLastVote_succeeds(int lookWithAllVotes) {
    List<MemberList.Entry> all = List.of(OLD, entry("m1", "10.0.0.11", true));

    List<MemberList.Entry> grown =
        await(look -> {
          if (look > lookWithAllVotes) {
            throw unreachable();
          }
          return look == lookWithAllVotes ? all : List.of(OLD);
        });

    assertThat(grown).isEqualTo(all);
  }

  @Test
  void plan_memberIsAtAFurtherAddress_isFound() {
    Master dual = new Master("m1", "10.0.0.11").alsoAt("fd00:0::11");

    Plan plan =
        OperatorGrowth.on(cluster.client(), () -> List.of(entry("m1", "[fd00::11]", true)))
            .masters(List.of(dual))
            .build()
            .plan();

    assertThat(plan.satisfied()).isTrue();
  }

  @Test
  void plan_onlyOtherMastersHaveMachines_isRefusedUntilItHasOne() {
    machine("m0", "10.0.0.10");

    assertThat(growth(look -> List.of(OLD)).plan().refusals())
        .singleElement()
        .asString()
        .contains("No Machine has the address of m1.");

    machine("m1", "10.0.0.11");
    assertThat(growth(look -> List.of(OLD)).plan().refusals()).isEmpty();
  }

  @Test
  void plan_lostMasterStillHasItsMachine_leavesATask() {
    machine("m1", "10.0.0.11");
    machine("lost", "10.0.0.12");
    cluster.objects.remove("/api/v1/nodes/lost");

    assertThat(growth(look -> List.of(OLD)).plan().remaining())
        .singleElement()
        .asString()
        .endsWith("delete machine lost");
  }

  @Test
  void plan_machinesOrNodesMayNotBeRead_warns() {
    machine("m1", "10.0.0.11");
    for (String path : List.of("/machines", "/nodes/m1")) {
      cluster.fault = call -> call.endsWith(path) ? 403 : null;

      assertThat(growth(look -> List.of(OLD)).plan().warnings())
          .singleElement()
          .asString()
          .contains("could not check", path);
    }
  }

  @Test
  void carryOut_shownPlan_runs() {
    // The contract plans three times.
    PlanContract.by(clock)
        .assertRuns("OperatorGrowth", () -> growth(look -> look < 3 ? voters(0) : voters(0, 1)));
  }

  @Test
  void carryOut_operatorHasAddedOneSinceThePlan_waitsForTheOther() {
    clock.duringPauses(() -> listed = voters(0, 1, 2));

    assertThat(PlanContract.by(clock).assertRunsAfter(guardedGrowth(), () -> listed = voters(0, 1)))
        .containsExactly("quorum-guard/off", "operator-growth", "quorum-guard/on");
  }

  @Test
  void carryOut_operatorHasAddedAllSinceThePlan_changesNothing() {
    assertThat(
            PlanContract.by(clock).assertRunsAfter(guardedGrowth(), () -> listed = voters(0, 1, 2)))
        .isEmpty();
  }

  @Test
  void carryOut_voterHasLeftSinceThePlan_isDrift() {
    PlanContract.by(clock).assertDriftsAfter(guardedGrowth(), () -> listed = voters(1, 2));
  }

  /** The growth to three masters, as a recovery composes it. */
  private RecoveryStep<?> guardedGrowth() {
    OperatorGrowth growth =
        OperatorGrowth.on(cluster.client(), () -> listed)
            .masters(
                IntStream.range(0, 3).mapToObj(i -> new Master("m" + i, "10.0.0.1" + i)).toList())
            .build();
    return QuorumGuard.on(cluster.client())
        .build()
        .during(
            OperatorRedeployer.on(cluster.client())
                .reason("restored")
                .only(ControlPlaneOperator.ETCD)
                .build()
                .ifStalled(growth));
  }

  private static List<MemberList.Entry> voters(int... masters) {
    return IntStream.of(masters).mapToObj(i -> entry("m" + i, "10.0.0.1" + i, true)).toList();
  }

  private void machine(String name, String address) {
    cluster
        .knows(ApiResource.MACHINES)
        .put("/api/v1/nodes/" + name, "{}")
        .put(
            ApiResource.MACHINES.path() + "/" + name,
            """
            {'metadata': {'name': '%s',
              'labels': {'machine.openshift.io/cluster-api-machine-role': 'master'}},
             'status': {'phase': 'Running', 'nodeRef': {'name': '%1$s'},
              'addresses': [{'type': 'InternalIP', 'address': '%s'}]}}
            """
                .formatted(name, address));
  }

  private static RefusedException unreachable() {
    return new RefusedException(
        new Refusal(Code.ETCD_UNREACHABLE, "etcd does not answer.", "Wait."), null);
  }

  private static MemberList.Entry entry(String name, String address, boolean votes) {
    return new MemberList.Entry(name, List.of(URI.create("https://" + address + ":2380")), votes);
  }

  private RecoveryException failure(IntFunction<List<MemberList.Entry>> members) {
    return catchThrowableOfType(RecoveryException.class, () -> await(members));
  }

  private List<MemberList.Entry> await(IntFunction<List<MemberList.Entry>> members) {
    return RunContext.builder().clock(clock).build().carryOut(growth(members));
  }

  private OperatorGrowth growth(IntFunction<List<MemberList.Entry>> members) {
    return OperatorGrowth.on(cluster.client(), () -> members.apply(looks++))
        .masters(MASTERS)
        .build();
  }
}

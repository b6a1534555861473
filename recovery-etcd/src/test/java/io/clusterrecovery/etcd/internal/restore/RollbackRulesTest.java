package io.clusterrecovery.etcd.internal.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.members.QuorumDecisionTest;
import io.clusterrecovery.etcd.internal.restore.RollbackRules.Seen;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RollbackRulesTest {
  private static final Set<String> KUBERNETES = Set.of("/registry", "/kubernetes.io");
  private static final EtcdMember A = QuorumDecisionTest.member("a", EtcdMember.Role.VOTER);
  private static final EtcdMember B = QuorumDecisionTest.member("b", EtcdMember.Role.LEARNER);

  @Test
  void refusals_clusterOfOneThatNobodyWroteTo_none() {
    assertThat(RollbackRules.refusals(new Seen(List.of(A), Set.of(), KUBERNETES))).isEmpty();
  }

  @Test
  void refusals_learnerHasJoined_namesBoth() {
    assertThat(RollbackRules.refusals(new Seen(List.of(A, B), Set.of(), KUBERNETES)))
        .singleElement()
        .satisfies(r -> assertThat(r.code()).isEqualTo(Code.ROLLBACK_WOULD_LOSE))
        .satisfies(r -> assertThat(r.found()).contains("a, b"));
  }

  @Test
  void refusals_joinedAndWritten_bothAtOnce() {
    assertThat(
            RollbackRules.refusals(
                new Seen(List.of(A, B), Set.of("/registry/pods/x/y"), KUBERNETES)))
        .extracting(Refusal::code)
        .containsExactly(Code.ROLLBACK_WOULD_LOSE, Code.ROLLBACK_WOULD_LOSE);
  }

  @Test
  void refusals_manyKeys_namesFiveAndCountsTheRest() {
    Set<String> keys =
        IntStream.range(0, 9).mapToObj(i -> "/registry/pods/ns/" + i).collect(Collectors.toSet());

    assertThat(RollbackRules.refusals(new Seen(List.of(A), keys, KUBERNETES)))
        .singleElement()
        .satisfies(r -> assertThat(r.found()).contains("/registry/pods/ns/4 and 4 more"));
  }

  @Test
  void prefixesOf_keysOfSeveralKinds_hasOnlyThoseThatCouldPass() {
    assertThat(
            RollbackRules.prefixesOf(
                Set.of("/shop/events/1", "/registry/leases/a/b", "/bank/accounts/1", "events/1")))
        .containsExactlyInAnyOrder("/shop", "/registry");
  }

  @ParameterizedTest
  @CsvSource({
    "/registry/leases/kube-node-lease/a, true",
    "/registry/events/default/x, true",
    "/registry/masterleases/10.0.0.1, true",
    "/kubernetes.io/leases/kube-system/kube-scheduler, true",
    "/registry/peerserverleases/apiserver-abc, true",
    "/registry/endpointslices/default/kubernetes, true",
    "/registry/services/endpoints/default/kubernetes, true",
    "/registry/services/endpoints/default/shop, false",
    "compact_rev_key, true",
    "io.clusterrecovery/20261125-1, true",
    "/registry/pods/events/x, false",
    "/registry/leases, false",
    "leases/x/y, false",
    "/registry/secrets/kube-system/leases, false",
    "/shop/events/1, false",
    "/shop/leases/car-7, false",
    "/shop/endpointslices/default/kubernetes, false",
    "anything, false"
  })
  void isPassing_onlyWhatEveryControlPlaneWritesAllTheTime(String key, boolean passing) {
    assertThat(RollbackRules.isPassing(key, KUBERNETES)).isEqualTo(passing);
  }
}

package io.clusterrecovery.etcd.internal.restore;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.EtcdPresence;
import io.clusterrecovery.etcd.RecordingHost;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.internal.client.FakeEtcd;
import io.clusterrecovery.etcd.internal.members.EtcdOnHost;
import io.clusterrecovery.internal.shared.failure.Refusals;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A fence counts only if a look at its host confirms it. */
class FenceProofTest {
  private static final EtcdMember B = FakeEtcd.member("b", "b", EtcdMember.Role.VOTER);

  private final RemoteHost host = new RecordingHost("host-b");
  private final RestoreMethod method = mock(RestoreMethod.class);

  @Test
  void carryOut_etcdSurvivesTheFence_endsTheStep() {
    assertNotFenced(() -> show(EtcdPresence.State.RUNS));
  }

  @ParameterizedTest
  @EnumSource(names = {"HOST_UNREACHABLE", "COMMAND_FAILED"})
  void carryOut_lookAfterTheFenceFails_endsTheStep(Code code) {
    assertNotFenced(() ->
        when(method.presence(host, B)).thenThrow(Refusals.refused(code, "No.", "Try again.")));
  }

  @Test
  void carryOut_etcdHasStopped_goesOn() {
    assertThatCode(() -> fence(() -> show(EtcdPresence.State.STOPPED))).doesNotThrowAnyException();
  }

  private void assertNotFenced(Runnable effect) {
    assertThatThrownBy(() -> fence(effect))
        .hasMessageContaining("LOST_MEMBER_ALIVE")
        .hasMessageContaining("may still run on host-b");
  }

  private void fence(Runnable effect) {
    show(EtcdPresence.State.RUNS);
    Plan plan =
        Plan.of("fence", "host-b")
            .change(Change.of("fence", "stop etcd", "host-b", "runs", "stopped"))
            .build();
    new MemberFence(method, host, B, EtcdOnHost.of(method, host, B), plan, run -> effect.run())
        .carryOut(RunContext.standalone());
  }

  private void show(EtcdPresence.State state) {
    when(method.presence(host, B)).thenReturn(new EtcdPresence(state, "as seen"));
  }
}

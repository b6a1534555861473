package io.clusterrecovery.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.internal.members.EtcdOnHost;
import io.clusterrecovery.etcd.internal.members.MemberEvidence;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.ClientAnswer;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.PeerPort;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.Standing;
import io.clusterrecovery.etcd.internal.members.QuorumDecisionTest;
import io.clusterrecovery.etcd.internal.platform.RefusedRestoration;
import io.clusterrecovery.etcd.internal.restore.MemberFence;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class MemberFenceTest {
  private static final EtcdMember B = QuorumDecisionTest.member("b", EtcdMember.Role.VOTER);
  private final RecordingHost host = new RecordingHost("host-b");
  private final RunContext run = RunContext.standalone();
  private EtcdPresence presence = EtcdPresence.stopped("");
  private boolean stopped;
  private boolean away;

  @ParameterizedTest
  @CsvSource({"RUNS, true", "MAY_RUN, true", "STOPPED, false"})
  void prepare_methodThatStopsNothing_refusesUnlessTheMemberIsProvenStopped(
      EtcdPresence.State state, boolean refused) {
    presence = new EtcdPresence(state, "as seen");

    Plan plan = prepare(false).plan();

    assertThat(plan.refusals())
        .extracting(Refusal::code)
        .hasSize(refused ? 1 : 0)
        .allMatch(Code.ETCD_CONFIG_UNSUPPORTED::equals);
  }

  @ParameterizedTest
  @EnumSource(EtcdPresence.State.class)
  void prepare_methodThatStopsSomething_isPlannedHoweverTheMemberIs(EtcdPresence.State state) {
    presence = new EtcdPresence(state, "as seen");

    Plan plan = prepare(true).plan();

    assertThat(plan.refusals()).isEmpty();
    assertThat(plan.changes()).hasSize(1);
  }

  /** It may give the cluster its quorum back, and simulated recoveries took that away again. */
  @ParameterizedTest
  @CsvSource({
    "false, RUNS,    true",
    "false, MAY_RUN, true",
    "false, STOPPED, false",
    "true,  RUNS,    true",
    "true,  MAY_RUN, true",
    "true,  STOPPED, false"
  })
  void carryOut_memberThatIsSeenSinceThePlan_endsTheStepAndIsNotStopped(
      boolean stops, EtcdPresence.State now, boolean fails) {
    MemberFence fence = prepare(stops);
    presence = new EtcdPresence(now, "as seen");

    if (fails) {
      assertThatThrownBy(() -> fence.carryOut(run))
          .isInstanceOfSatisfying(
              RecoveryException.class, e -> assertThat(e.code()).isEqualTo(Code.LOST_MEMBER_ALIVE))
          .hasMessageContaining("Run the step again");
      assertThat(stopped).isFalse();
    } else {
      fence.carryOut(run);
    }
  }

  /** A simulated recovery waited for such a host, where the member had been started meanwhile. */
  @Test
  void carryOut_hostThatDoesNotAnswerAnyMore_isNotWaitedFor() {
    MemberFence fence = prepare(true);
    away = true;

    assertThatThrownBy(() -> fence.carryOut(run))
        .isInstanceOfSatisfying(
            RecoveryException.class, e -> assertThat(e.code()).isEqualTo(Code.HOST_UNREACHABLE))
        .hasMessageContaining("may have been started");
    assertThat(stopped).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "HOST_UNREACHABLE,      UNKNOWN",
    "JUMP_HOST_UNREACHABLE, UNKNOWN",
    "HOST_KEY_CHANGED,      UNKNOWN",
    "HOST_ACCESS_DENIED,    MAY_RUN",
    "COMMAND_FAILED,        MAY_RUN",
    "CONNECTION_LOST,       MAY_RUN"
  })
  void sight_ofALookThatFails_tellsAHostThatAnswersFromOneThatDoesNot(
      Code code, EtcdOnHost.Etcd expected) {
    RestoreMethod failing =
        new Method(false) {
          @Override
          public EtcdPresence presence(RemoteHost unused, EtcdMember member) {
            throw new RefusedException(new Refusal(code, "No.", "Mend it."), null);
          }
        };

    assertThat(EtcdOnHost.of(failing, host, B).etcd()).isEqualTo(expected);
  }

  @Test
  void presence_ofAMethodOfToday_onAHostThatShowsNothing_neverSaysStopped() {
    RestoreMethod today =
        new RestoreMethod() {
          @Override
          public Restoration prepare(Order order, RunContext run, Plan.Builder plan) {
            return new RefusedRestoration();
          }

          @Override
          public Consumer<RunContext> prepareRestart(
              RemoteHost host, boolean raised, RunContext run, Plan.Builder plan) {
            return nothing -> {};
          }
        };

    assertThat(today.presence(host, B).state()).isEqualTo(EtcdPresence.State.MAY_RUN);
  }

  private MemberFence prepare(boolean stops) {
    RestoreMethod method = new Method(stops);
    EtcdOnHost sight = EtcdOnHost.of(method, host, B);
    return MemberFence.prepare(
        method,
        host,
        new MemberEvidence(B, Standing.UNMENTIONED, ClientAnswer.SILENT, PeerPort.SILENT, sight),
        run);
  }

  /** One whose fence stops something, or nothing. */
  private class Method implements RestoreMethod {
    private final boolean stops;

    Method(boolean stops) {
      this.stops = stops;
    }

    @Override
    public Restoration prepare(Order order, RunContext acting, Plan.Builder plan) {
      return new RefusedRestoration();
    }

    @Override
    public Consumer<RunContext> prepareRestart(
        RemoteHost survivor, boolean raised, RunContext acting, Plan.Builder plan) {
      return nothing -> {};
    }

    @Override
    public EtcdPresence presence(RemoteHost other, EtcdMember member) {
      if (away) {
        throw new RefusedException(new Refusal(Code.HOST_UNREACHABLE, "No.", "Mend it."), null);
      }
      return presence;
    }

    @Override
    public Consumer<RunContext> prepareFence(
        RemoteHost other, RunContext acting, Plan.Builder plan) {
      if (stops) {
        plan.change(
            Change.of("fence/x@" + other.name(), "stop x", other.name(), "runs", "stopped"));
      }
      return nothing -> stopped = true;
    }
  }
}

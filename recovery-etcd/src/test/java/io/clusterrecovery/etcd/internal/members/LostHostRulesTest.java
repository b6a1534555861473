package io.clusterrecovery.etcd.internal.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.EtcdPresence;
import io.clusterrecovery.etcd.EtcdPresence.State;
import io.clusterrecovery.etcd.internal.members.EtcdOnHost.Etcd;
import io.clusterrecovery.etcd.internal.members.LostHostRules.Owner;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.host.FailedObservation;
import io.clusterrecovery.internal.shared.host.FailedObservation.Reach;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LostHostRulesTest {

  @ParameterizedTest
  @CsvSource({
    // whose data, processes, by the method
    "MEMBER,        STOPPED, STOPPED, DOES_NOT_RUN",
    "MEMBER,        STOPPED, RUNS,    CRASHES",
    "MEMBER,        STOPPED, MAY_RUN, CRASHES",
    "MEMBER,        RUNS,    RUNS,    RUNS",
    "MEMBER,        MAY_RUN, STOPPED, MAY_RUN",
    "OTHER_MEMBER,  STOPPED, STOPPED, MAY_RUN",
    "UNREADABLE,    STOPPED, STOPPED, MAY_RUN",
    "OTHER_CLUSTER, STOPPED, RUNS,    NOT_THERE",
    "NOBODY,        STOPPED, STOPPED, NOT_THERE",
    "NOBODY,        STOPPED, RUNS,    NOT_THERE",
    "NOBODY,        RUNS,    STOPPED, RUNS",
    "NOT_FOUND,     STOPPED, STOPPED, NOT_THERE",
    "NOT_FOUND,     STOPPED, RUNS,    MAY_RUN"
  })
  void decide_byDataAndProcesses(Owner owner, State processes, State supervised, Etcd expected) {
    LostHostRules.Seen seen =
        new LostHostRules.Seen(
            owner, new EtcdPresence(processes, ""), new EtcdPresence(supervised, ""));

    assertThat(LostHostRules.decide(seen).etcd()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    // failure, SSH port open, accepted
    "SILENT,        false, false, UNKNOWN",
    "SILENT,        true,  false, NO_LOGIN",
    "NOT_ASKED,     false, false, UNKNOWN",
    "NOT_ASKED,     true,  false, NO_LOGIN",
    "NOT_ASKED,     true,  true,  UNKNOWN",
    "ANSWERED,      false, false, NO_LOGIN",
    "ANSWERED,      true,  true,  UNKNOWN",
    "OTHER_MACHINE, true,  false, UNKNOWN"
  })
  void withoutLogin_isUnclearOnlyIfTheHostIsOn(
      Reach reach, boolean open, boolean accepted, Etcd expected) {
    FailedObservation failure =
        new FailedObservation(reach, new Refusal(Code.HOST_UNREACHABLE, "No.", "Mend it."));

    EtcdOnHost shown = LostHostRules.withoutLogin(failure, accepted, () -> open);

    assertThat(shown.etcd()).isEqualTo(expected);
    assertThat(shown.failure()).hasValue(failure);
  }

  @ParameterizedTest
  @CsvSource({
    // failure, its reach, SSH port open
    "HOST_UNREACHABLE,      SILENT,        false, UNKNOWN",
    "HOST_UNREACHABLE,      SILENT,        true,  NO_LOGIN",
    "JUMP_HOST_UNREACHABLE, NOT_ASKED,     false, UNKNOWN",
    "INTERRUPTED,           NOT_ASKED,     false, UNKNOWN",
    "HOST_KEY_CHANGED,      ANSWERED,      false, NO_LOGIN",
    "HOST_KEY_UNKNOWN,      ANSWERED,      false, NO_LOGIN",
    "HOST_ACCESS_DENIED,    ANSWERED,      false, NO_LOGIN",
    "CONNECTION_LOST,       ANSWERED,      false, NO_LOGIN"
  })
  void withoutLogin_failureHasNoMark_goesByItsCode(
      Code code, Reach reach, boolean open, Etcd expected) {
    FailedObservation failure = FailedObservation.of(Refusals.refused(code, "No.", "Mend it."));

    assertThat(failure.reach()).isEqualTo(reach);
    assertThat(LostHostRules.withoutLogin(failure, false, () -> open).etcd()).isEqualTo(expected);
  }

  @Test
  void withoutLogin_anotherHostKeyIsAccepted_countsAsLost() {
    FailedObservation failure =
        FailedObservation.of(Refusals.refused(Code.HOST_KEY_CHANGED, "No.", "Mend it."));

    assertThat(LostHostRules.withoutLogin(failure, true, () -> true).etcd())
        .isEqualTo(Etcd.UNKNOWN);
  }

  /** This machine may lack a key, and then has not asked the host. */
  @ParameterizedTest
  @CsvSource({"true, NO_LOGIN", "false, UNKNOWN"})
  void withoutLogin_deniedBeforeAnyConnection_goesByTheSshPort(boolean open, Etcd expected) {
    FailedObservation failure =
        FailedObservation.of(
            Reach.NOT_ASKED.mark(
                Refusals.refused(Code.HOST_ACCESS_DENIED, "No key.", "Give one.")));

    assertThat(LostHostRules.withoutLogin(failure, false, () -> open).etcd()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    // given, in the peer URL, in the client URL
    "10.0.0.5, etcd-1,   10.0.0.2,  10.0.0.5",
    ",         etcd-1,   10.0.0.2,  10.0.0.2",
    ",         etcd-1,   127.0.0.1, etcd-1",
    ",         10.0.0.1, 10.0.0.1,  ''"
  })
  void addresses_nameMayHaveMoved_preferAnAddressOtherThanTheSurvivors(
      String given, String peer, String client, String expected) {
    EtcdMember member =
        new EtcdMember("b", "b", List.of(url(peer)), List.of(url(client)), EtcdMember.Role.VOTER);
    Optional<Master> master = Optional.ofNullable(given).map(address -> new Master("b", address));

    assertThat(String.join(" ", LostHostRules.addresses(member, master, url("10.0.0.1"))))
        .isEqualTo(expected);
  }

  private static URI url(String host) {
    return URI.create("https://" + host + ":2380");
  }
}

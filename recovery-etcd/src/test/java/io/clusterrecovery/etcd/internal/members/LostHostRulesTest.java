package io.clusterrecovery.etcd.internal.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.EtcdPresence;
import io.clusterrecovery.etcd.EtcdPresence.State;
import io.clusterrecovery.etcd.internal.members.EtcdOnHost.Etcd;
import io.clusterrecovery.etcd.internal.members.LostHostRules.Owner;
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
    "HOST_UNREACHABLE,   true,  false, UNKNOWN",
    "HOST_KEY_CHANGED,   true,  false, UNKNOWN",
    "HOST_KEY_UNKNOWN,   false, false, NO_LOGIN",
    "HOST_KEY_UNKNOWN,   true,  true,  UNKNOWN",
    "HOST_ACCESS_DENIED, true,  false, NO_LOGIN",
    "HOST_ACCESS_DENIED, false, false, UNKNOWN",
    "CONNECTION_LOST,    false, false, NO_LOGIN"
  })
  void withoutLogin_isUnclearOnlyIfTheHostAnswers(
      Code failure, boolean open, boolean accepted, Etcd expected) {
    Refusal refusal = new Refusal(failure, "No.", "Mend it.");

    assertThat(LostHostRules.withoutLogin(refusal, accepted, () -> open).etcd())
        .isEqualTo(expected);
  }
}

package io.clusterrecovery.etcd.internal.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.EtcdPresence;
import io.clusterrecovery.etcd.MemberHealth.Data;
import io.clusterrecovery.etcd.internal.members.EtcdOnHost;
import io.clusterrecovery.etcd.internal.status.ServiceState.Supervision;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberStatusTest {
  @ParameterizedTest
  @CsvSource({
    // processes, supervisor, crashed, data; the process, and the gate's view of it
    "RUNS, FENCED, true, LOG_DAMAGED, RUNS, RUNS",
    "MAY_RUN, STOPPED, false, SOUND, UNKNOWN, MAY_RUN",
    "STOPPED, UNKNOWN, false, SOUND, UNKNOWN, MAY_RUN",
    "STOPPED, STOPPED, true, SOUND, STOPPED, DOES_NOT_RUN",
    "STOPPED, FENCED, false, SOUND, FENCED, DOES_NOT_RUN",
    "STOPPED, STARTED, false, SOUND, STARTING, MAY_RUN",
    "STOPPED, STARTED, true, SOUND, CRASHES, CRASHES",
    "STOPPED, STARTED, false, LOG_DAMAGED, CRASHES, CRASHES",
    "STOPPED, STARTING, true, SOUND, STARTING, MAY_RUN",
    "STOPPED, STARTING, true, LOG_DAMAGED, CRASHES, CRASHES",
    "STOPPED, NOT_INSTALLED, false, UNKNOWN, NOT_INSTALLED, NOT_THERE"
  })
  void of_table(
      EtcdPresence.State processes,
      Supervision supervision,
      boolean crashed,
      Data data,
      ProcessState process,
      EtcdOnHost.Etcd atTheGate) {
    MemberStatus status = MemberStatus.of(processes, supervision, crashed, data);

    assertThat(status.process()).isEqualTo(process);
    assertThat(EtcdOnHost.of(status, "").etcd()).isEqualTo(atTheGate);
  }
}

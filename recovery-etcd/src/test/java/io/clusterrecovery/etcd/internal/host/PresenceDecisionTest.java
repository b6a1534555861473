package io.clusterrecovery.etcd.internal.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.CommandResult;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.EtcdPresence;
import io.clusterrecovery.etcd.EtcdPresence.State;
import io.clusterrecovery.etcd.internal.client.FakeEtcd;
import io.clusterrecovery.etcd.internal.host.EtcdProcesses.OpenLog;
import io.clusterrecovery.testkit.internal.etcdfiles.WalBytes;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PresenceDecisionTest {
  private static final EtcdMember B = FakeEtcd.member("b0b", "b", EtcdMember.Role.VOTER);

  /** Each is one process with a log open; the member's own id is b0b, its ports 2379 and 2380. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "etcd by its own name,                      etcd,      b0b, true,  true,  2380, true,  RUNS",
    "etcd inside k3s,                           k3s,       b0b, false, true,  2380, false, RUNS",
    "a wrapper with ports of its own,           etcd-3.5,  b0b, false, true,  9999, false, RUNS",
    "the member in a network of its own,        etcd,      b0b, false, false, 9999, false, RUNS",
    "joined again since the list was made,      etcd,      c0c, true,  true,  9999, true,  RUNS",
    "another etcd that may have its ports,      etcd,      c0c, false, true,  2380, true,  MAY_RUN",
    "another etcd on the client port,           etcd,      c0c, false, true,  2379, true,  MAY_RUN",
    "a log that cannot be read,                 etcd,      '',  false, true,  9999, true,  MAY_RUN",
    "an etcd of a pod and no data directory known,  etcd,      c0c, false, false, 9999, false,"
        + " MAY_RUN",
    "an etcd of a pod beside the data directory,    etcd,      c0c, false, false, 9999, true, "
        + " STOPPED",
    "etcd-events of kubespray,                  etcd,      e0e, false, true,  2382, true,  STOPPED",
    "etcd-events and no data directory known,   etcd,      e0e, false, true,  2382, false, STOPPED"
  })
  void presence_ofAHostWithOneOpenLog_followsWhoseItIs(
      String name,
      String program,
      String id,
      boolean inData,
      boolean inHostNetwork,
      int port,
      boolean dataFound,
      State expected) {
    OpenLog log = new OpenLog(program, id, inData, inHostNetwork);
    EtcdPresence seen = decision(look("", dataFound, List.of(log), port)).presence();

    assertThat(seen.state()).as(name + ": " + seen).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "'', true, 22, true",
    "'', false, 2380, true",
    "no rights, false, 22, true",
    "'', false, 2382, false"
  })
  void mayUse_etcdWithDataAndPortsOfItsOwn_isNotInTheWay(
      String failure, boolean inData, int port, boolean inTheWay) {
    EtcdProcesses processes =
        look(failure, true, List.of(new OpenLog("etcd", "e0e", inData, true)), port);

    assertThat(processes.mayUse(B.peerUrls().get(0))).isEqualTo(inTheWay);
  }

  @Test
  void presence_noLogOpenAndPortsSilent_isStopped() {
    assertThat(decision(look("", true, List.of(), 22)).presence().state()).isEqualTo(State.STOPPED);
  }

  @ParameterizedTest
  @CsvSource({"'', 2380, something listens on its port 2380", "no rights, 22, no rights"})
  void presence_portsWithoutALogYetOrUnseenProcesses_mayRun(String failure, int port, String why) {
    assertThat(decision(look(failure, true, List.of(), port)).presence())
        .hasToString("may run: " + why);
  }

  @Test
  void presenceUnderAnyService_aServiceThatIsBeingRestarted_mayBeTheMember() {
    EtcdProcesses processes =
        new EtcdProcesses(
            "", false, List.of(), new ListeningPorts(Set.of()), List.of("k3s.service"));

    assertThat(decision(processes).presence().state()).isEqualTo(State.STOPPED);
    assertThat(decision(processes).presenceUnderAnyService())
        .hasToString(
            "may run: a service that starts at this moment may run the member: k3s.service");
  }

  @Test
  void parse_whatAHostPrints_tellsLogsPortsAndServices() {
    byte[] head =
        WalBytes.file(
            WalBytes.record(4, new byte[0]), WalBytes.record(1, WalBytes.numbers(0xb0b, 7)));
    String printed =
        """
        data
        log data host k3s %s
        log elsewhere apart etcd\s
        port 094B
        port 0016
        starting k3s.service
        looked
        """
            .formatted(Base64.getEncoder().encodeToString(head));

    assertThat(EtcdProcesses.parse(new CommandResult(0, printed, "", Duration.ZERO)))
        .isEqualTo(
            new EtcdProcesses(
                "",
                true,
                List.of(
                    new OpenLog("k3s", "b0b", true, true), new OpenLog("etcd", "", false, false)),
                new ListeningPorts(Set.of(2379, 22)),
                List.of("k3s.service")));
  }

  @Test
  void parse_searchWasKilled_isNoProofOfAStop() {
    CommandResult result =
        new CommandResult(0, "#section failed 137 ls\nlooked\n", "", Duration.ZERO);

    assertThat(EtcdProcesses.parse(result).failure()).contains("137", "ls gave no answer");
  }

  @Test
  void parse_scriptThatDidNotEnd_saysSo() {
    assertThat(EtcdProcesses.parse(new CommandResult(0, "data\n", "", Duration.ZERO)).failure())
        .isNotEmpty();
    assertThat(EtcdProcesses.parse(new CommandResult(1, "", "no", Duration.ZERO)).failure())
        .contains("no");
  }

  private static PresenceDecision decision(EtcdProcesses processes) {
    return new PresenceDecision(B, processes);
  }

  private static EtcdProcesses look(
      String failure, boolean dataFound, List<OpenLog> logs, int port) {
    return new EtcdProcesses(
        failure, dataFound, logs, new ListeningPorts(Set.of(port)), List.of("other.service"));
  }
}

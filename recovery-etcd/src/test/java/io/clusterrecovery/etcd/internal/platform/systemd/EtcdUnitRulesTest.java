package io.clusterrecovery.etcd.internal.platform.systemd;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.PrintedInventory;
import io.clusterrecovery.etcd.RecordingHost;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.SnapshotFixture;
import io.clusterrecovery.etcd.internal.host.HostFacts;
import io.clusterrecovery.etcd.internal.host.PeerNameRules;
import io.clusterrecovery.etcd.internal.host.SystemdUnit;
import io.clusterrecovery.etcd.internal.platform.RestorePrerequisites;
import io.clusterrecovery.etcd.internal.platform.UploadedTool;
import io.clusterrecovery.etcd.internal.setup.EtcdUnit;
import io.clusterrecovery.internal.shared.host.HostAnswers;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EtcdUnitRulesTest {
  private static final Map<String, String> PLAIN =
      Map.of("ETCD_NAME", "m0", "ETCD_DATA_DIR", "/var/lib/etcd");

  @ParameterizedTest
  @CsvSource({
    "--name m0 --data-dir=/d, ''",
    "-name m0 -data-dir /d, ''",
    "--listen-client-urls=https://a:2379 --initial-cluster a=b --snapshot-count 5, ''",
    "--force-new-cluster=false, ''",
    "--force-new-cluster, ETCD_CONFIG_UNSUPPORTED",
    "--wal-dir /w, ETCD_CONFIG_UNSUPPORTED",
    "--wal-dir /var/lib/etcd/member/wal/, ''",
    "--config-file /c, ETCD_CONFIG_UNSUPPORTED",
    "--name other, MEMBER_MISMATCH"
  })
  void refusals_flags_onlyWhatARestoreCannotDealWith(String flags, String codes) {
    assertThat(refusals("/usr/bin/etcd --logger zap " + flags, PLAIN))
        .extracting(refusal -> refusal.code().name())
        .isEqualTo(codes.isEmpty() ? List.of() : List.of(codes));
  }

  @ParameterizedTest
  @CsvSource({
    "ETCD_WAL_DIR, /w, ETCD_CONFIG_UNSUPPORTED",
    "ETCD_CONFIG_FILE, /c, ETCD_CONFIG_UNSUPPORTED",
    "ETCD_FORCE_NEW_CLUSTER, true, ETCD_CONFIG_UNSUPPORTED",
    "ETCD_NAME, other, MEMBER_MISMATCH",
    "ETCD_NAME, '', MEMBER_MISMATCH"
  })
  void refusals_variable_refused(String name, String value, Code code) {
    Map<String, String> environment = new HashMap<>(PLAIN);
    environment.put(name, value);

    assertThat(refusals("/usr/bin/etcd", environment))
        .extracting(Refusal::code)
        .containsExactly(code);
  }

  /** systemd shows {@code ~} for the home of the unit's user. */
  @ParameterizedTest
  @CsvSource({"~, m0.etcd, 1", "~, /d, 0", "/srv, m0.etcd, 0", "'', m0.etcd, 0"})
  void refusals_dataBelowAFolderThatIsNotKnown_refused(String folder, String data, int refused) {
    Map<String, String> environment = Map.of("ETCD_NAME", "m0", "ETCD_DATA_DIR", data);
    SystemdUnit unit =
        new SystemdUnit("etcd", "loaded", "active", "", environment, List.of(), folder);
    EtcdUnit etcd = EtcdUnit.of(unit, List.of("/usr/bin/etcd"), "", path -> Optional.empty());

    assertThat(EtcdUnitRules.refusals("h", etcd, "m0")).hasSize(refused);
  }

  /** kubespray's {@code etcd_deployment_type: docker} has had both forms. */
  @ParameterizedTest
  @CsvSource({
    "/usr/bin/docker run --env-file=/etc/etcd.env --name=etcd1 quay.io/coreos/etcd, ''",
    "/usr/local/bin/etcd, '#!/bin/bash\n/usr/bin/docker run \\\n  --env-file=/etc/etcd.env etcd'"
  })
  void refusals_etcdInAContainer_nameTheCauseAndTheWayOn(String command, String script) {
    EtcdUnit unit = unit("loaded", command, PLAIN, script.replace("\\n", "\n"));

    assertThat(EtcdUnitRules.refusals("h", unit, "m0"))
        .singleElement()
        .satisfies(r -> {
          assertThat(r.found()).contains("runs etcd in a container");
          assertThat(r.next()).contains("etcd_deployment_type: host");
        });
    assertThat(SystemdFence.refusal("h", unit)).isPresent();
  }

  @ParameterizedTest
  @CsvSource({
    "'#!/bin/sh\nexec /opt/etcd/etcd \"$@\"', 0",
    "'#!/bin/sh\nexec /opt/etcd/etcd --data-dir=/elsewhere', 1"
  })
  void refusals_script_refusedIfItSetsFlagsOfItsOwn(String script, int refused) {
    EtcdUnit unit = unit("loaded", "/usr/local/bin/start-etcd", PLAIN, script.replace("\\n", "\n"));

    assertThat(EtcdUnitRules.refusals("h", unit, "m0")).hasSize(refused);
  }

  /** Only etcd sees such a folder, and what a restore puts below it would never be read. */
  @ParameterizedTest
  @CsvSource({
    "/fast/wal:/var/lib/etcd/member/wal:rbind, true",
    "/fast/etcd:/var/lib/etcd, true",
    "/fast/lib:/var/lib, true",
    "/var/lib/etcd:/var/lib/etcd:rbind, false",
    "/var/lib/etcd, false",
    "/fast:/var/lib/etcd-backup, false"
  })
  void refusals_folderThatOnlyEtcdSees_refusedWhereItsDataIs(String bind, boolean refused) {
    SystemdUnit unit = new SystemdUnit("etcd", "loaded", "active", "", PLAIN, List.of(bind), "");
    EtcdUnit etcd = EtcdUnit.of(unit, List.of("/usr/bin/etcd"), "", path -> Optional.empty());

    assertThat(EtcdUnitRules.refusals("h", etcd, "m0")).hasSize(refused ? 1 : 0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"ETCD_DISCOVERY", "ETCD_DISCOVERY_SRV"})
  void joinRefusals_discovery_refusedForJoinersOnly(String name) {
    Map<String, String> environment = new HashMap<>(PLAIN);
    environment.put(name, "example.com");
    EtcdUnit unit = unit("loaded", "/usr/bin/etcd", environment, "");

    assertThat(EtcdUnitRules.refusals("h", unit, "m0")).isEmpty();
    assertThat(EtcdUnitRules.joinRefusals("h", unit)).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"not-found", "masked", "error", ""})
  void refusals_unitThatIsNotLoaded_namesItAlone(String loadState) {
    assertThat(EtcdUnitRules.refusals("h", unit(loadState, "", Map.of(), ""), "m0"))
        .singleElement()
        .satisfies(r -> assertThat(r.found()).contains("h has no unit 'etcd'"));
  }

  @ParameterizedTest
  @CsvSource({
    "10.0.0.10, true",
    "127.0.1.1, true",
    "::1, true",
    "10.0.0.10 fd00::1, true",
    "10.0.0.11, false",
    "10.0.0.10 10.0.0.11, false",
    "'', false"
  })
  void nameRefusals_byWhatTheNameResolvesTo(String resolved, boolean leadsHere) {
    HostFacts facts =
        facts("addresses=10.0.0.10 fd00::1 \nresolved=" + resolved + "\nlooked=yes\n");

    List<Refusal> refusals = PeerNameRules.refusals("h", facts, URI.create("https://m0.test:2380"));

    assertThat(refusals.isEmpty()).isEqualTo(leadsHere);
    assertThat(refusals).allSatisfy(r -> assertThat(r.code()).isEqualTo(Code.NAME_RESOLUTION));
  }

  @Test
  void nameRefusals_addressThatTheHostDoesNotHave_speakOfNoDns() {
    HostFacts facts = facts("addresses=10.0.0.11\nresolved=10.0.0.10\nlooked=yes\n");

    assertThat(PeerNameRules.refusals("h", facts, URI.create("http://10.0.0.10:2380")))
        .singleElement()
        .satisfies(r -> {
          assertThat(r.found()).contains("does not have the address 10.0.0.10");
          assertThat(r.found() + r.next()).doesNotContain("DNS", "resolves");
        });
  }

  @ParameterizedTest
  @CsvSource({
    "'https://10.0.0.10:2379,https://127.0.0.1:2379', true",
    "http://0.0.0.0:2379, true",
    "'https://[fd00:0:0::0001]:2379', true",
    "https://10.0.0.99:2379, false"
  })
  void listenRefusals_byWhetherTheHostHasTheAddress(String urls, boolean possible) {
    HostFacts facts = facts("addresses=10.0.0.10 fd00::1\nlooked=yes\n");

    assertThat(
            PeerNameRules.listenRefusals(
                "h", facts, Stream.of(Optional.of(urls), Optional.empty())))
        .hasSize(possible ? 0 : 1);
  }

  @Test
  void roomRefusals_nothingThere_allAtOnce() {
    Snapshot snapshot = SnapshotFixture.whole("00");

    assertThat(RestorePrerequisites.refusals("h", facts("free=1000\nrun_free=1000\n"), snapshot))
        .extracting(Refusal::code)
        .containsExactly(Code.ETCD_CONFIG_UNSUPPORTED, Code.DISK_FULL, Code.DISK_FULL);
    assertThat(
            RestorePrerequisites.refusals(
                "h", facts("data=yes\nfree=136314880\nrun_free=135266304\n"), snapshot))
        .isEmpty();
  }

  @Test
  void toolRefusals_noneOnTheHostAndNoneHere_areTold() {
    Path nowhere = Path.of("/nonexistent/etcdutl");

    assertThat(RestorePrerequisites.toolRefusals("h", facts("")))
        .extracting(Refusal::code)
        .containsExactly(Code.TOOL_MISSING);
    assertThat(RestorePrerequisites.toolRefusals("h", facts("tool=/t"))).isEmpty();
    assertThat(new UploadedTool(nowhere, "/run/etcdutl").refusals())
        .singleElement()
        .satisfies(r -> assertThat(r.found()).contains(nowhere.toString()));
  }

  @ParameterizedTest
  @CsvSource({"3.3.11, false", "3.4.0, true"})
  void refusal_flagThatRepeatsAVariable_onlyIfThatEtcdWouldNotStart(
      String version, boolean refused) {
    RecordingHost host =
        new RecordingHost("h").prints("--version", "/usr/bin/etcd\netcd Version: " + version);

    assertThat(
            EtcdProgram.refusal(host, unit("loaded", "/usr/bin/etcd --name=m0", PLAIN, ""))
                .isPresent())
        .isEqualTo(refused);
  }

  @Test
  void program_startedByAScript_isThatOfTheUnitsMainProcess() {
    RecordingHost host =
        new RecordingHost("h")
            .prints("systemctl show etcd", "MainPID=8\n")
            .prints(
                PrintedInventory.PROCESSES,
                PrintedInventory.process(7, "", "0::/", "/events/etcd")
                    + PrintedInventory.process(8, "", "0::/", "/opt/etcd"))
            .prints(" sh /opt/etcd", "/opt/etcd\netcd Version: 3.6.5");

    assertThat(EtcdProgram.of(host, unit("loaded", "/opt/start.sh", PLAIN, "#!/bin/sh")).path())
        .isEqualTo("/opt/etcd");
  }

  private static List<Refusal> refusals(String commandLine, Map<String, String> environment) {
    return EtcdUnitRules.refusals("h", unit("loaded", commandLine, environment, ""), "m0");
  }

  private static EtcdUnit unit(
      String loadState, String commandLine, Map<String, String> environment, String script) {
    SystemdUnit unit = new SystemdUnit("etcd", loadState, "active", "", environment, List.of(), "");
    return EtcdUnit.of(unit, List.of(commandLine.split(" ", -1)), script, path -> Optional.empty());
  }

  private static HostFacts facts(String printed) {
    return new HostFacts(new HostAnswers(printed));
  }
}

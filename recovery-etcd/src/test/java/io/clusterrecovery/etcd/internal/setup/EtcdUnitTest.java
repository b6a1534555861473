package io.clusterrecovery.etcd.internal.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.internal.setup.StartCommand.Kind;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class EtcdUnitTest {
  private static final String CLUSTER = "m0=https://10.0.0.1:2380,m1=https://10.0.0.2:2380";

  @ParameterizedTest
  @EnumSource
  void of_unitOfAnInstaller_hasTheMembersNameDataAndProgram(InstalledUnit installed) {
    EtcdUnit unit = installed.unit();

    assertThat(unit.command().kind()).isEqualTo(Kind.UNIT);
    assertThat(unit.memberName()).isEqualTo("m0");
    assertThat(unit.dataDirectory()).contains(installed.dataDirectory());
    assertThat(unit.settings().value("peer-cert-file")).contains("/etc/etcd/peer.crt");
    assertThat(unit.unclear()).isEmpty();
    // Folders can have the same name, and the host tells them apart.
    assertThat(unit.programs().get(0)).matches("/(usr|opt)/.*/?etcd");
  }

  /** The drop-in is read like the unit itself. */
  @ParameterizedTest
  @EnumSource
  void joinSettings_ofAnInstallersUnit_makeEtcdJoin(InstalledUnit installed) {
    assertThat(JoinSettings.isPossible(installed.unit())).isTrue();

    EtcdUnit joining = installed.with(JoinSettings.of(installed.unit(), CLUSTER, "/run/copy.yaml"));

    assertThat(joining.settings().value("initial-cluster")).contains(CLUSTER);
    assertThat(joining.settings().value("initial-cluster-state")).contains("existing");
    assertThat(joining.memberName()).isEqualTo("m0");
    assertThat(joining.dataDirectory()).contains(installed.dataDirectory());
  }

  /** etcd 3.4 and newer do not start with both. */
  @Test
  void joinSettings_flagsInTheUnit_changeTheFlagsAndSetNoVariable() {
    JoinSettings settings =
        JoinSettings.of(InstalledUnit.HARD_WAY.unit(), CLUSTER, "/run/copy.yaml");

    assertThat(settings.variables()).isEmpty();
    assertThat(settings.execStart().orElseThrow())
        .startsWith("/usr/local/bin/etcd --name m0 ")
        .endsWith("--initial-cluster=" + CLUSTER + " --initial-cluster-state=existing");
  }

  @Test
  void joinSettings_variablesInTheUnit_leaveTheCommandLineAsItIs() {
    JoinSettings settings =
        JoinSettings.of(InstalledUnit.KUBESPRAY.unit(), CLUSTER, "/run/copy.yaml");

    assertThat(settings.execStart()).isEmpty();
    assertThat(settings.configFile()).isEmpty();
    assertThat(settings.variables())
        .containsOnlyKeys("ETCD_INITIAL_CLUSTER", "ETCD_INITIAL_CLUSTER_STATE");
  }

  @Test
  void joinSettings_etcdInTheMiddleOfAShellsText_areNotPossible() {
    String text = "/usr/bin/etcd --name m0 --initial-cluster=x=y | tee /var/log/etcd.log";
    EtcdUnit unit =
        InstalledUnit.unit(List.of("/bin/sh", "-c", text), "", "/", "", Optional.empty());

    assertThat(unit.memberName()).isEqualTo("m0");
    assertThat(JoinSettings.isPossible(unit)).isFalse();
  }

  /** A configuration file excludes flags and variables, and a flag excludes its variable. */
  @Test
  void settings_sameThingInThreePlaces_haveEtcdsPrecedence() {
    List<String> flags = List.of("/usr/bin/etcd", "--name=flag", "-data-dir", "/flag");
    String variables = "ETCD_NAME=variable\nETCD_DATA_DIR=/variable\nETCD_WAL_DIR=/wal\n";
    String file = "name: file\n";

    EtcdUnit plain = InstalledUnit.unit(flags, variables, "/", "", Optional.empty());
    EtcdUnit filed =
        InstalledUnit.unit(
            flags, variables + "ETCD_CONFIG_FILE=/c.yaml\n", "/srv", "", Optional.of(file));

    assertThat(plain.memberName()).isEqualTo("flag");
    assertThat(plain.dataDirectory()).contains("/flag");
    assertThat(plain.settings().value("wal-dir")).contains("/wal");
    assertThat(filed.memberName()).isEqualTo("file");
    assertThat(filed.dataDirectory()).contains("/srv/file.etcd");
    assertThat(filed.settings().value("wal-dir")).isEmpty();
  }

  @Test
  void dataDirectory_configurationFileThatIsMissingOrNone_isUnknown() {
    List<String> command = List.of("/usr/bin/etcd", "--config-file=/c.yaml");

    for (Optional<String> file : List.of(Optional.<String>empty(), Optional.of("- no\n- map\n"))) {
      EtcdUnit unit = InstalledUnit.unit(command, "ETCD_DATA_DIR=/d\n", "/", "", file);

      assertThat(unit.isReadable()).isFalse();
      assertThat(unit.dataDirectory()).isEmpty();
    }
  }

  @Test
  void unclear_valueThatOnlyTheShellKnows_isNamed() {
    String text = "NAME=$(hostname) && exec /usr/bin/etcd --name $NAME --data-dir `pwd`/d";
    EtcdUnit unit =
        InstalledUnit.unit(List.of("/bin/sh", "-c", text), "", "/", "", Optional.empty());

    assertThat(unit.unclear()).containsExactly("name", "data-dir");
  }
}

package io.clusterrecovery.drill.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.drill.faults.PairFault.Write;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OtherValuesTest {
  private static final List<PairFault> CATALOG =
      OtherValues.derive(
          host -> Installation.readAll(path -> Optional.ofNullable(files(host).get(path))));

  private static Map<String, String> files(String host) {
    return Map.of(
        Component.API_SERVER.manifest(),
        manifest(
            "--encryption-provider-config=" + PairLab.ENCRYPTION_FILE,
            "--service-account-issuer=https://svc.cluster.local",
            "--tls-cert-file=/etc/api.crt",
            "--tls-private-key-file=/etc/api.key"),
        Component.CONTROLLER_MANAGER.manifest(),
        manifest("--controllers=*,tokencleaner", "--leader-elect=true"),
        PairLab.ENCRYPTION_FILE,
        PairLab.ENCRYPTION,
        "/etc/api.crt",
        "-----BEGIN CERTIFICATE " + host,
        "/etc/api.key",
        "-----BEGIN PRIVATE KEY " + host);
  }

  private static String manifest(String... flags) {
    return "command:\n    - " + String.join("\n    - ", flags) + "\n";
  }

  @Test
  void derive_eachFault_changesOneMasterAndHasNoMirrorImage() {
    assertThat(CATALOG)
        .extracting(fault -> fault.id().replaceFirst("master-.", ""))
        .hasSize(15)
        .doesNotHaveDuplicates();
    assertThat(CATALOG).flatExtracting(PairFault::hosts).containsAll(PairFault.BOTH);
    for (PairFault fault : CATALOG) {
      assertThat(writes(fault))
          .isNotEmpty()
          .allMatch(write -> fault.hosts().equals(List.of(write.host())))
          .noneMatch(write -> write.text().equals(files(write.host()).get(write.path())));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --service-account-issuer  | =https://svc.other.local~
          --etcd-prefix             | at-rest.yaml~    - --etcd-prefix=/other~
          --controllers:-deployment | =-deployment,*,tokencleaner~
          new-key-first             | =}~      - name: first~
          resources:other           | resources:~- resources: [configmaps]~
          """)
  void derive_setting_getsAValidValue(String subject, String text) {
    assertThat(writes(fault(subject)).get(0).text()).contains(text.replace('~', '\n'));
  }

  @Test
  void derive_certificate_isCopiedWithItsKeyAndNotPrinted() {
    PairFault copied = fault("/etc/api.crt:copied");
    assertThat(writes(copied))
        .hasSize(2)
        .allMatch(write -> write.text().endsWith(PairFault.otherThan(write.host())));
    assertThat(copied.describe()).doesNotContain("BEGIN");
  }

  @Test
  void derive_controllerManager_leadsOnTheChangedMaster() {
    PairFault fault = fault("--controllers:-deployment");
    String other = " kube-controller-manager on [" + PairFault.otherThan(fault.hosts().get(0));
    assertThat(fault.describe())
        .containsSubsequence("stop-pods" + other, "await-leader", "start-pods" + other);
  }

  private static PairFault fault(String end) {
    return CATALOG.stream().filter(each -> each.id().endsWith(":" + end)).findFirst().orElseThrow();
  }

  private static List<Write> writes(PairFault fault) {
    return fault.actions().stream().filter(Write.class::isInstance).map(Write.class::cast).toList();
  }
}

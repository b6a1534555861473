package io.clusterrecovery.etcd.internal.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.PrintedInventory;
import io.clusterrecovery.etcd.RecordingHost;
import io.clusterrecovery.etcd.internal.host.HostInventory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HostEncryptionObserverTest {
  private static final String FLAG = "--encryption-provider-config";
  private static final String MANIFEST = "/etc/kubernetes/manifests/kube-apiserver.yaml";

  private final RecordingHost host =
      new RecordingHost("h")
          .holds(
              "/enc.yaml",
              "{kind: EncryptionConfiguration, resources: [{resources: [secrets], providers: [{aescbc: {keys: [{name: k}]}}]}]}");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "kube-apiserver, FLAG, /enc.yaml",
        "kube-apiserver,\r\n  # FLAG=/old.yaml,\r\n  FLAG=/enc.yaml",
        "kube-apiserver, FLAG=/old.yaml, FLAG=$(FILE)",
        "sh, -ec, 'exec kube-apiserver FLAG \"$FILE\"'"
      })
  void of_eachFormOfTheFlagInAManifest_readsTheFile(String command) {
    manifest(command);

    assertThat(HostEncryptionObserver.of(host, HostInventory.readPrograms(host)))
        .isInstanceOf(HostEncryption.Read.class);
  }

  @Test
  void of_stoppedUnitWithTheFlagInItsEnvironmentFile_readsTheFile() {
    host.prints(
            "show kube-apiserver",
            "LoadState=loaded\nExecStart={ argv[]=/kube-apiserver $ARGS ; }\nEnvironmentFiles=/env\n")
        .holds("/env", "ARGS=\"--v=2 " + FLAG + " /enc.yaml\"\n");

    assertThat(HostEncryptionObserver.of(host, HostInventory.readPrograms(host)))
        .isInstanceOf(HostEncryption.Read.class);
  }

  @Test
  void of_processWithoutTheFlagOfItsManifest_hasNoKeys() {
    manifest("kube-apiserver, FLAG=/enc.yaml");
    host.prints(PrintedInventory.PROCESSES, PrintedInventory.process("kube-apiserver --v=2"));

    assertThat(HostEncryptionObserver.of(host, HostInventory.readPrograms(host)))
        .isEqualTo(new HostEncryption.None());
  }

  @Test
  void of_serverInsideOfK3s_isNotTakenForOneWithoutKeys() {
    host.prints(PrintedInventory.PROCESSES, PrintedInventory.process("/bin/k3s server"));

    assertThat(HostEncryptionObserver.of(host, HostInventory.readPrograms(host)))
        .isEqualTo(new HostEncryption.NoApiServer());
  }

  @Test
  void of_invalidManifest_saysSo() {
    manifest("[");

    assertThat(HostEncryptionObserver.of(host, HostInventory.readPrograms(host)))
        .isEqualTo(
            new HostEncryption.Unread(
                MANIFEST + " is not a valid manifest of a pod: its YAML breaks near line 1"));
  }

  private void manifest(String command) {
    host.holds(
        MANIFEST,
        "{kind: Pod, spec: {containers: [{name: kube-apiserver, env: [{name: FILE, value: /enc.yaml}], command: [%s]}]}}"
            .formatted(command.replace("FLAG", FLAG)));
  }
}

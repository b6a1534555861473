package io.clusterrecovery.etcd.internal.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.FolderHost;
import io.clusterrecovery.etcd.RecordingHost;
import io.clusterrecovery.testkit.FakeClock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The guards that keep a change on a host from meeting a running etcd, another copy or an earlier
 * file.
 */
class HostGuardsTest {
  private final FolderHost host;

  HostGuardsTest(@TempDir Path folder) {
    host = new FolderHost(folder);
  }

  @Test
  void aside_repeatedWithATemporaryManifestInPlace_keepsTheOriginal() {
    ManifestMoves moves = new ManifestMoves(host.remote(), "/etc/manifests", "/var/aside");

    for (String content : List.of("original", "forced")) {
      host.file("/etc/manifests/etcd.yaml", content);
      moves.aside(List.of("etcd.yaml"));
    }

    assertThat(host.path("/var/aside/etcd.yaml")).hasContent("original");
    assertThat(host.path("/etc/manifests")).isEmptyDirectory();
  }

  @Test
  void copyLock_whileItsScriptRuns_isHeld() {
    CopyLock.run(host.remote(), "copying", "exec > /run/seen\n" + CopyLock.LOOK);

    assertThat(host.path("/run/seen")).hasContent("copying=yes");
    assertThat(host.sh(CopyLock.LOOK).out()).isEmpty();
  }

  @Test
  void stop_unitThatDoesNotEnd_fails() {
    RecordingHost stuck =
        new RecordingHost("m0").prints("systemctl show", "ActiveState=deactivating\n");
    RunContext run =
        RunContext.builder().clock(new FakeClock()).deadline(Duration.ofSeconds(1)).build();

    assertThatThrownBy(() -> SystemdStop.await("etcd", stuck, run))
        .hasMessageContaining("deactivating");
    assertThatThrownBy(() -> SystemdStop.andAwait("etcd", stuck, run))
        .hasMessageContaining("unit etcd stopped");
  }

  /** systemd may forget a transient unit as soon as it has ended. */
  @ParameterizedTest
  @CsvSource({"no, true", "yes, false"})
  void restart_unit_isKilledOnlyIfItIsNotTransient(String isTransient, boolean killed) {
    RecordingHost api =
        new RecordingHost("m0").prints("systemctl show", "Transient=" + isTransient + "\n");

    new SystemdRestart(api).order("api");

    assertThat(api.commands().contains("sudo systemctl kill --signal=SIGKILL api"))
        .isEqualTo(killed);
  }
}

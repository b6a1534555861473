package io.clusterrecovery.etcd.internal.serving;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.PrintedInventory;
import io.clusterrecovery.etcd.RecordingHost;
import io.clusterrecovery.etcd.internal.setup.EtcdInstance;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DatabaseQuotaTest {
  private static final String MANIFESTS = "/etc/kubernetes/manifests/";
  private static final String POD =
      "{kind: Pod, spec: {containers: [{command: [etcd, --data-dir=%s, --quota-backend-bytes=%s]}]}}";

  private final RecordingHost host = new RecordingHost("h");

  @ParameterizedTest
  @CsvSource({
    "'', '2048 MiB, etcd''s default'",
    "--quota-backend-bytes=0, '2048 MiB, etcd''s default'",
    "--quota-backend-bytes 8589934592, 8192 MiB",
    "--quota-backend-bytes -1, unlimited",
    "--quota-backend-bytes=99999999999999999999999, unknown",
    "--config-file=/absent, unknown",
    "--config-file=/invalid, unknown",
    "--config-file /valid --quota-backend-bytes=-1, 1 MiB"
  })
  void of_unit_isWhatEtcdWouldTake(String flags, String quota) {
    unit("/usr/bin/etcd --data-dir=/d " + flags);
    host.holds("/invalid", "[").holds("/valid", "data-dir: /d\r\nquota-backend-bytes: 1048576\r\n");

    assertThat(quota()).isEqualTo(quota);
  }

  @ParameterizedTest
  @CsvSource({
    "/usr/bin/etcd --data-dir=/d --quota-backend-bytes=1048576, 1 MiB",
    "/usr/bin/docker run etcd, unlimited"
  })
  void of_processWithAnotherQuota_countsOnlyIfTheUnitDoesNotTell(String command, String quota) {
    unit(command);
    host.prints(
        PrintedInventory.PROCESSES,
        PrintedInventory.process("/bin/etcd --data-dir=/d --quota-backend-bytes=-1"));

    assertThat(quota()).isEqualTo(quota);
  }

  @Test
  void of_otherEtcdAndManifestOfAnOldRun_doNotCount() {
    host.holds(MANIFESTS + "etcd.yaml", POD.formatted("/d", 1 << 20))
        .holds(MANIFESTS + "etcd-events.yaml", POD.formatted("/events", -1))
        .holds("/var/lib/cluster-recovery/old/manifests/etcd.yaml", POD.formatted("/d", -1));

    assertThat(quota()).isEqualTo("1 MiB");
  }

  @Test
  void of_stoppedPodOfOpenShift_hasTheQuotaOfItsVariable() {
    host.holds(
        MANIFESTS + "etcd-pod.yaml",
        """
        {"kind":"Pod","spec":{"containers":[{"name":"etcdctl","command":["sleep"]},
        {"name":"etcd","command":["/bin/sh","-c","# it's a script\\nexec nice -n -19 etcd --logger=zap"],
        "env":[{"name":"ETCD_DATA_DIR","value":"/d"},{"name":"ETCD_QUOTA_BACKEND_BYTES","value":"8589934592"}]}]}}
        """);

    assertThat(quota()).isEqualTo("8192 MiB");
  }

  @Test
  void of_shellThatLoadsAFile_hasTheQuotaOfThatFile() {
    unit("/bin/sh -c source /etc/etcd/etcd.conf && exec etcd --data-dir=/d");
    host.holds("/etc/etcd/etcd.conf", "export ETCD_QUOTA_BACKEND_BYTES=7516192768\n");

    assertThat(quota()).isEqualTo("7168 MiB");
  }

  @Test
  void of_hostWithoutEtcd_isUnknown() {
    assertThat(quota()).isEqualTo("unknown");
  }

  private void unit(String command) {
    host.prints("show etcd", "LoadState=loaded\nExecStart={ argv[]=" + command + " ; }\n");
  }

  private String quota() {
    return DatabaseQuota.among(EtcdInstance.on(host, Optional.of("/d")))
        .map(Object::toString)
        .orElse("unknown");
  }
}

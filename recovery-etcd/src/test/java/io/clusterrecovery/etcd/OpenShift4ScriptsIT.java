package io.clusterrecovery.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.internal.memberdata.OpenShift4Survivor;
import io.clusterrecovery.etcd.internal.serving.DatabaseQuota;
import io.clusterrecovery.etcd.internal.setup.EtcdInstance;
import io.clusterrecovery.testkit.OpenShift4Layout;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A master of OpenShift 4 loses quorum twice: its own data is restored, then a backup whose
 * encryption key the host no longer has.
 */
// Takes about 250 s: a control plane is founded for each layout, and starts three times.
@Tag("long")
class OpenShift4ScriptsIT {
  /** The files that a restore must not leave. */
  private static final String LEFT =
      """
      find /var/lib/etcd-backup /home/core/assets -mindepth 1 2> /dev/null
      find /var/lib/etcd -mindepth 1 -maxdepth 1 ! -name member ! -name revision.json
      find /etc/kubernetes/manifests -name '.*.part'
      find /var/lib/cluster-recovery -name backup
      true
      """;

  /**
   * Two rotations after the backup, the host runs a revision of the API server that lacks the
   * backup's key.
   */
  private static final String ROTATE =
      """
      set -e
      cd /etc/kubernetes/static-pod-resources
      mv kube-apiserver-pod-1 kube-apiserver-pod-7
      sed -i 's/kube-apiserver-pod-1/kube-apiserver-pod-7/' kube-apiserver-pod-7/kube-apiserver-pod.yaml
      sed -i 's/"name":"1"/"name":"3"/g' kube-apiserver-pod-7/secrets/encryption-config/encryption-config
      cp kube-apiserver-pod-7/kube-apiserver-pod.yaml ../manifests/
      cd .. && tar -czf /root/later.tar.gz static-pod-resources/*-pod-[0-9]
      """;

  @ParameterizedTest
  @EnumSource
  void restore_ownDataThenABackup_givesTheirContentWithTheUsualPod(
      OpenShift4Layout layout, @TempDir Path folder) throws Exception {
    try (OpenShift4Survivor survivor = OpenShift4Survivor.start(layout, folder)) {
      survivor.objects().create("before");
      Path snapshot = survivor.backup();
      survivor.objects().create("after");

      survivor.loseQuorum();
      RestoreResult own =
          survivor.restorer(survivor.ssh(), OpenShift4.scripts()).fromOwnData().build().restore();

      assertThat(ids(own)).endsWith("usual-pod", "manifests-back");
      survivor.objects().awaitNames("before", "after");
      if (layout == OpenShift4Layout.FROM_4_12) {
        assertThat(survivor.revision()).as("bumped revision").isGreaterThan(1_000_000_000L);
      }
      assertWhole(survivor);

      survivor.loseQuorum();
      survivor.host().script(ROTATE).orThrow();
      Path later = folder.resolve("later.tar.gz");
      survivor.ssh().download("/root/later.tar.gz", later, bytes -> {});
      assertThat(
              survivor
                  .restorer(survivor.ssh(), OpenShift4.scripts().staticResources(later))
                  .fromSnapshot(snapshot)
                  .acceptLossOfNewerData()
                  .build()
                  .plan()
                  .refusals())
          .extracting(Refusal::code)
          .containsExactly(Code.ENCRYPTION_KEY_MISSING);
      survivor.host().script("mkdir /var/lib/etcd/member-removed-archive-1").orThrow();
      QuorumRestorer backup =
          survivor
              .restorer(survivor.ssh(), OpenShift4.scripts())
              .fromSnapshot(snapshot)
              .acceptLossOfNewerData()
              .build();
      RestoreResult restored = backup.restore();

      assertThat(ids(restored)).contains("copy-backup", "move-aside", "tidy", "usual-pod");
      survivor.objects().awaitNames("before");
      assertWhole(survivor);
    }
  }

  private static void assertWhole(OpenShift4Survivor survivor) throws Exception {
    assertThat(survivor.etcdctl("member", "list").lines()).hasSize(1);
    assertThat(survivor.usualPods()).isEqualTo(1);
    assertThat(EtcdInstance.on(survivor.ssh(), Optional.of("/var/lib/etcd")))
        .map(etcd ->
            etcd.invocation() + " " + etcd.settings().value(DatabaseQuota.SETTING).orElse(""))
        .containsExactly("PROCESS etcd 8589934592", "POD etcd 8589934592");
    assertThat(survivor.host().script(LEFT).orThrow()).isEmpty();
  }

  private static List<String> ids(RestoreResult restored) {
    return restored.changed().stream()
        .map(Change::id)
        .map(id -> id.replaceAll("^[a-z]*/|@.*", ""))
        .toList();
  }
}

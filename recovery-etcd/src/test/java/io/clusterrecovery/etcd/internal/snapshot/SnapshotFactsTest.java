package io.clusterrecovery.etcd.internal.snapshot;

import static io.clusterrecovery.etcd.KubernetesBytes.namespace;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Plan;
import io.clusterrecovery.testkit.internal.etcdfiles.BoltBytes;
import io.clusterrecovery.testkit.internal.etcdfiles.EtcdBytes;
import io.clusterrecovery.testkit.internal.etcdfiles.ProtobufBytes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotFactsTest {
  @TempDir Path folder;

  @Test
  void tell_ofAKubernetesCluster_namesRevisionIdentityAgeAndKeys() throws Exception {
    Instant made = Instant.parse("2026-11-23T08:00:00Z");
    byte[] etcd =
        new EtcdBytes()
            .put(2, "/registry/namespaces/kube-system", namespace("uid-1", made))
            .put(3, "/registry/secrets/a/b", "k8s:enc:aescbc:v1:key1:xxx")
            .done();

    String plan = told(BoltBytes.withTrailer(etcd)).details();

    assertThat(plan)
        .contains("revision 3, compacted up to 0, 2 keys")
        .contains("kube-system has the uid uid-1 (objects below /registry)")
        .contains("2026-11-23T08:00:00Z")
        .contains("aescbc:v1:key1 (1)")
        .doesNotContain("checked only its structure");
  }

  @Test
  void tell_twoClustersInOneEtcd_namesBoth() throws Exception {
    Instant made = Instant.parse("2026-11-23T08:00:00Z");
    byte[] etcd =
        new EtcdBytes()
            .put(2, "/registry-prod/namespaces/kube-system", namespace("uid-2", made))
            .put(3, "/registry/namespaces/kube-system", namespace("uid-1", made))
            .put(4, "/registry/backup/namespaces/kube-system", namespace("uid-3", made))
            .put(5, "/registry-old/namespaces/kube-system", namespace("uid-4", made))
            .delete(6, "/registry-old/namespaces/kube-system")
            .done();

    Plan plan = told(BoltBytes.withTrailer(etcd));

    assertThat(plan.details())
        .contains("uid-1 (objects below /registry)", "uid-2 (objects below /registry-prod)")
        .doesNotContain("uid-3", "uid-4");
    assertThat(plan.warnings())
        .containsExactly(
            "2 Kubernetes clusters share this etcd: /registry, /registry-prod. A restore takes all of them back to the time of the snapshot.");
  }

  @Test
  void tell_withoutKubernetes_saysWhatIsUnknown() throws Exception {
    byte[] noSpace = new ProtobufBytes().number(1, 0x1f).number(2, 1).done();

    String plan = told(new EtcdBytes().put(1, "a", "b").alarm(noSpace).done()).details();

    assertThat(plan)
        .contains("unknown: the snapshot has no readable namespace kube-system")
        .contains("unknown: the snapshot has no readable object with a time")
        .contains("NOSPACE of 1f")
        .contains("the SDK checked only its structure");
  }

  private Plan told(byte[] bytes) throws Exception {
    Plan.Builder plan = Plan.of("restore", "host");
    Path file = Files.write(folder.resolve("s.db"), bytes);
    SnapshotFacts.tell(SnapshotInspection.of(file, hashed -> {}), plan);
    return plan.build();
  }
}

package io.clusterrecovery.drill.outages;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.drill.LabTools;
import io.clusterrecovery.testkit.internal.release.Checkout;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The nightly commands go on after etcd has lost its data. They must not hide that loss. */
// Takes about 70 s: the command runs nine times, one of them a rewind.
class EmptiedEtcdBackupIT {

  private static final String UID = "24bbb7a8-49f9-4a51-954a-4e80e8524c60";
  private static final String KEY = "/clusters/prod/namespaces/kube-system";
  private static final String NAMESPACE =
      """
      {"apiVersion":"v1","kind":"Namespace","metadata":{"name":"kube-system","uid":"%s"}}"""
          .formatted(UID);
  private static final String ENCRYPTED = "k8s:enc:aescbc:v1:key1:unreadable";

  @Test
  void take_etcdWasEmptied_neverPushesTheLastRealBackupOut(@TempDir Path reports)
      throws IOException {

    try (OutageLab lab = boot(reports)) {
      BackupCommands recover = new BackupCommands(lab);
      BackupSite.write(lab, UID, "");

      for (int i = 0; i < 3; i++) {
        lab.etcdctl("master-0").run("put", KEY, NAMESPACE);
      }
      String real = recover.take("gaps none");

      lab.stop(0, 1, 2);
      lab.on("rm -rf /var/lib/etcd/member; systemctl start --no-block etcd", 0, 1, 2);
      lab.await(
          "an empty cluster",
          () -> new LabTools(lab.lab()).etcdctl(lab.lab().hosts()).run("endpoint", "health"));
      recover.expect(4, "backup take site.yaml", "etcd on master-0 is empty");
      recover.expect(
          0, "diagnose site.yaml", "etcd serves revision 1, but the newest backup has 4");

      lab.etcdctl("master-0").run("put", "/calico/ready", "true");
      recover.expect(4, "backup take site.yaml", "has no namespace kube-system", "recover rewind");

      // An API server that encrypts namespaces has founded a new cluster, whose UID nobody can
      // read.
      lab.etcdctl("master-0").run("put", KEY, ENCRYPTED);
      recover.take("clusterUid was not checked", "revision went back from 4 to 3", real);
      recover.take("gaps none");
      recover.expect(0, "backup prune site.yaml --keep 1 --yes", "deleted");

      recover.expect(0, "rewind site.yaml --age-key key.txt --snapshot " + real);
      assertThat(lab.etcdctl("master-2").run("get", KEY)).contains(UID);
    }
  }

  private static OutageLab boot(Path reports) throws IOException {
    System.setProperty("launch.root", Checkout.file("").toString());
    return new OutageLab(Outages.ETCD, reports, System.out);
  }
}

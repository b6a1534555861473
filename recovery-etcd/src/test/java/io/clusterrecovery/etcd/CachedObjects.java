package io.clusterrecovery.etcd;

import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.ssh.SshHost;
import io.clusterrecovery.testkit.LabHost;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A control plane whose API server has seen an object that its snapshot lacks. */
final class CachedObjects implements AutoCloseable {
  private final EtcdLab lab;
  private final LabHost host;
  private final SshHost ssh;
  private final KubeadmObjects objects;
  private final GhostVoter ghost;
  private final Path folder;

  private CachedObjects(EtcdLab lab, String host, Path folder) {
    this.lab = lab;
    this.host = lab.lab.host(host);
    this.ssh = lab.ssh(this.host);
    this.objects = new KubeadmObjects(lab.lab, lab.lab.kubeconfig(this.host));
    this.ghost = new GhostVoter(lab, this.host);
    this.folder = folder;
  }

  static CachedObjects of(EtcdLab lab, String host, Path folder) {
    return new CachedObjects(lab, host, folder);
  }

  LabHost host() {
    return host;
  }

  void loseQuorumWithALaterObject() throws Exception {
    objects.awaitReady();
    objects.create("before");
    lab.etcdctl(List.of(host), "snapshot", "save", snapshot().toString());
    objects.create("after");
    objects.awaitCached("before", "after");
    ghost.add();
  }

  /** The API server's cache has the restored objects. */
  void assertCacheIsOfTheSnapshot() throws Exception {
    objects.awaitReady();
    objects.awaitCached("before");
  }

  QuorumRestorer restorer() {
    return ghost
        .lostIn(
            QuorumRestorer.on(ssh)
                .oldMembersWatch(Duration.ofMillis(1))
                .safetySnapshotsIn(folder.resolve("safety"))
                .etcd(lab.cluster(host))
                .fromSnapshot(snapshot())
                .acceptLossOfNewerData()
                .member(host.name(), peerUrl())
                .method(SystemdEtcd.unit("etcd").restarting("kube-apiserver")))
        .build();
  }

  private URI peerUrl() {
    try (EtcdClient client =
        EtcdEndpoints.of(lab.cluster(host)).connect(lab.lab.etcd().endpoint(host))) {
      return client.members().stream()
          .filter(member -> member.name().equals(host.name()))
          .findFirst()
          .orElseThrow()
          .peerUrls()
          .get(0);
    }
  }

  private Path snapshot() {
    return folder.resolve("snapshot.db");
  }

  @Override
  public void close() {
    ssh.close();
    lab.close();
  }
}

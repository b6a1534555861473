package io.clusterrecovery.drill;

import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.ssh.SshHost;
import io.clusterrecovery.testkit.EtcdAccess;
import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabHost;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The lab's own command line tools, and the SDK's ways to its hosts, set up to talk to it. */
public final class LabTools {
  private final Lab lab;

  public LabTools(Lab lab) {
    this.lab = lab;
  }

  /** A host over SSH, as the lab lets one in; who asked for it closes it. */
  public SshHost ssh(LabHost host) {
    return SshHost.at(host.address())
        .user("core")
        .identity(lab.sshKey())
        .knownHosts(lab.knownHosts())
        .build();
  }

  /** The etcd of a host, as the lab lets one in. */
  public EtcdCluster etcd(LabHost host) {
    return EtcdCluster.at(lab.etcd().endpoint(host))
        .tls(lab.etcd().ca(), lab.etcd().cert(), lab.etcd().key())
        .build();
  }

  /** {@code etcdctl} talking to the etcd of the given hosts. */
  public Tool etcdctl(List<LabHost> hosts) {
    EtcdAccess access = lab.etcd();
    String endpoints =
        String.join(",", hosts.stream().map(h -> access.endpoint(h).toString()).toList());
    return new Tool(
        lab.bin().resolve("etcdctl"),
        Map.of(
            "ETCDCTL_API", "3",
            "ETCDCTL_ENDPOINTS", endpoints,
            "ETCDCTL_CACERT", access.ca().toString(),
            "ETCDCTL_CERT", access.cert().toString(),
            "ETCDCTL_KEY", access.key().toString()));
  }

  /** {@return a snapshot in that folder, by {@code etcdctl} and the survivor's etcd} */
  public Path saveSnapshot(Path folder) {
    Path snapshot = folder.resolve("snapshot.db");
    etcdctl(List.of(lab.host(DrillLab.SURVIVOR))).run("snapshot", "save", snapshot.toString());
    return snapshot;
  }

  /** {@code kubectl} as an administrator, through the balancer. */
  public Tool kubectl() {
    return kubectl(lab.kubeconfig());
  }

  /** {@code kubectl} as an administrator, straight to one host. */
  Tool kubectl(LabHost host) {
    return kubectl(lab.kubeconfig(host));
  }

  private Tool kubectl(Path kubeconfig) {
    return new Tool(lab.bin().resolve("kubectl"), Map.of("KUBECONFIG", kubeconfig.toString()));
  }
}

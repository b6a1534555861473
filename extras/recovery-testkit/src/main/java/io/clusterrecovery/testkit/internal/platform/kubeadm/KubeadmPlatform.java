package io.clusterrecovery.testkit.internal.platform.kubeadm;

import io.clusterrecovery.testkit.LabHost;
import io.clusterrecovery.testkit.internal.lab.BootstrapToken;
import io.clusterrecovery.testkit.internal.lab.HostSeed;
import io.clusterrecovery.testkit.internal.lab.Kubeadm;
import io.clusterrecovery.testkit.internal.lab.LabMember;
import io.clusterrecovery.testkit.internal.lab.LabPlatform;
import io.clusterrecovery.testkit.internal.lab.LabStarting;
import io.clusterrecovery.testkit.internal.lab.MasterParts;
import io.clusterrecovery.testkit.internal.machine.LabKubernetesVersions;
import io.clusterrecovery.testkit.internal.machine.LabPaths;
import io.clusterrecovery.testkit.internal.machine.Parallel;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The static pods that kubeadm writes. */
public final class KubeadmPlatform implements LabPlatform {
  @Override
  public String etcdVersion() {
    return LabPaths.ETCD_VERSION;
  }

  /**
   * From 1.36 on kubeadm gives etcd flags that etcd 3.5 does not know, such as {@code
   * --feature-gates} (Kubernetes' source, cmd/kubeadm/app/phases/etcd/local.go). 1.32 brought etcd
   * 3.5 itself.
   */
  @Override
  public String kubernetesVersion(String etcd) {
    LabKubernetesVersions versions = LabKubernetesVersions.here();
    return etcd.startsWith("3.5.") ? versions.ofEtcd35() : versions.usual();
  }

  @Override
  public boolean kubernetes() {
    return true;
  }

  @Override
  public boolean pods() {
    return true;
  }

  @Override
  public boolean needsServices() {
    return false;
  }

  @Override
  public boolean servingRequests() {
    return false;
  }

  @Override
  public List<Path> addOns(String kubernetes) {
    return Stream.concat(Stream.of(LabPaths.kubeProxy(kubernetes)), LabPaths.coreDns().stream())
        .toList();
  }

  @Override
  public boolean bootsWithImages() {
    return true;
  }

  @Override
  public void write(HostSeed seed, MasterParts parts, String name, String address) {
    KubeadmSeed.write(seed, parts);
  }

  @Override
  public void founding(HostSeed seed, MasterParts parts, LabMember own) {
    if (own.slot() == 0) {
      KubeadmSeed.founding(seed, parts.pki());
    }
  }

  /** One after the other: two that join at once get in each other's way in etcd. */
  @Override
  public void start(LabStarting lab) {
    LabHost first = lab.hosts().get(0);
    String certificateKey = BootstrapToken.hex(32);
    lab.kubeadm().init(first, lab.token().text(), certificateKey);
    lab.say().accept("kubeadm has founded a cluster on " + first.name());
    lab.cluster().awaitNodes(List.of(first.name()));
    for (LabHost host : lab.hosts().subList(1, lab.hosts().size())) {
      lab.kubeadm().startJoin(host, lab.token().text(), certificateKey);
      Parallel.all(
          () -> lab.kubeadm().awaitJoined(host),
          () -> lab.cluster().awaitNodes(List.of(host.name())));
      lab.say().accept(host.name() + " has joined");
    }
    lab.cluster().awaitBalancer();
    lab.awaitNodes();
    lab.hosts().forEach(Kubeadm::awaitProxy);
  }
}

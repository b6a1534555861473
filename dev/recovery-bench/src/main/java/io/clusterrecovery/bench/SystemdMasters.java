package io.clusterrecovery.bench;

import io.clusterrecovery.Master;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.aws.DnsUpdater;
import io.clusterrecovery.aws.LoadBalancerUpdater;
import io.clusterrecovery.aws.LoadBalancerUpdaterBuilder;
import io.clusterrecovery.drill.LabApi;
import io.clusterrecovery.drill.LabCloud;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.SystemdEtcd;
import io.clusterrecovery.site.RecoverySite;
import io.clusterrecovery.site.SitePlatform;
import io.clusterrecovery.ssh.SshHost;
import io.kubernetes.client.openapi.ApiClient;
import java.util.concurrent.CompletableFuture;

/**
 * Masters that run etcd and the control plane under systemd, with AWS for names and load balancer.
 * The SDK has its default settings. Closing them closes their connections.
 */
final class SystemdMasters implements AutoCloseable {
  private final LabCloud cloud;
  private final RecoverySite site;

  SystemdMasters(RecoverInputs inputs) {
    CompletableFuture<LabCloud> clients =
        CompletableFuture.supplyAsync(() -> LabCloud.of(inputs.aws()));
    ApiClient kubernetes = LabApi.client(inputs.kubeconfig());
    this.cloud = clients.join();
    LoadBalancerUpdaterBuilder balancer = LoadBalancerUpdater.on(cloud.balancing());
    inputs.targetGroups().forEach(balancer::targetGroup);
    this.site =
        RecoverySite.on(
                SitePlatform.of(
                    SystemdEtcd.unit("etcd")
                        .restarting("kube-apiserver", "kube-controller-manager")))
            .survivor(inputs.survivor())
            .lost(inputs.lost().toArray(Master[]::new))
            .masters(inputs.masters().toArray(Master[]::new))
            .hosts(master -> host(master, inputs))
            .etcd(
                EtcdCluster.at(inputs.endpoint())
                    .tls(inputs.etcd().get(0), inputs.etcd().get(1), inputs.etcd().get(2))
                    .build())
            .kubernetes(kubernetes)
            .fromSnapshot(inputs.snapshot())
            .backupsIn(inputs.backups())
            .peerUrls(inputs.peerUrl(0), inputs.peerUrl(1), inputs.peerUrl(2))
            .dns(
                DnsUpdater.on(cloud.route53()).zone(inputs.zoneId()).asPort(),
                "etcd-0",
                "etcd-1",
                "etcd-2")
            .balancer(balancer.asPort())
            .build();
  }

  Runbook.Builder runbook() {
    return site.runbook("lost masters");
  }

  private static SshHost host(Master master, RecoverInputs inputs) {
    return SshHost.at(master.address())
        .user("core")
        .identity(inputs.sshKey())
        .knownHosts(inputs.knownHosts())
        .build();
  }

  @Override
  public void close() {
    site.close();
    cloud.close();
  }
}

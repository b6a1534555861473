package io.clusterrecovery.drill;

import static io.clusterrecovery.drill.Conditions.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.aws.LoadBalancerWitness;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.QuorumRestorer;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.SystemdEtcd;
import io.clusterrecovery.ssh.SshHost;
import io.clusterrecovery.testkit.Fault;
import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabHost;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The network cuts one master off. The other two go on serving, and a load balancer reaches them;
 * somebody at the survivor calls them lost.
 */
// Takes about 60 s: a control plane of three hosts starts.
class PartitionIT {
  /** Argument: the other member that still reaches etcd. */
  private static final String CUT =
      """
      set -e
      for port in 2379 2380; do
        iptables -I INPUT -i eth0 -p tcp --dport $port ! -s %s -j DROP
      done
      """;

  private static final String WRITE =
      """
      etcdctl --endpoints=https://127.0.0.1:2379 --cacert=/etc/etcd/pki/ca.crt \
        --cert=/etc/etcd/pki/peer.crt --key=/etc/etcd/pki/peer.key put /behind/the/partition v
      """;

  @Test
  void plan_besideALivingClusterThatIsCalledLost_isRefusedWhereALoadBalancerSeesIt(
      @TempDir Path folder) {
    try (Lab lab =
            Lab.builder().hosts("master-0", "master-1", "master-2").kubernetes(true).start();
        LabCloud cloud = LabCloud.of(lab.awsEndpoint());
        SshHost survivor = SshHost.fromConfig("master-0", lab.sshConfig()).build()) {
      EtcdCluster etcd =
          EtcdCluster.at(lab.etcd().endpoint(lab.host("master-0")))
              .tls(lab.etcd().ca(), lab.etcd().cert(), lab.etcd().key())
              .build();
      Path snapshot = folder.resolve("snapshot.db");
      Snapshot.save(etcd, snapshot);
      cutOffMaster0(lab);
      QuorumRestorerBuilder restorer =
          QuorumRestorer.on(survivor)
              .etcd(etcd)
              .fromSnapshot(snapshot)
              .acceptLossOfNewerData()
              .member("master-0", URI.create("https://etcd-0." + lab.zone() + ":2380"))
              .lost("master-1", "master-2")
              .method(SystemdEtcd.unit("etcd").restarting("kube-apiserver"));

      assertThat(restorer.build().plan().refusals())
          .hasSize(2)
          .allMatch(why -> why.found().contains("an SSH port is open"));

      Plan vouched =
          restorer.acceptUncheckedHost("master-1").acceptUncheckedHost("master-2").build().plan();
      Plan seen =
          restorer
              .witness(
                  LoadBalancerWitness.of(cloud.balancing()).targetGroup(lab.internalTargetGroup()))
              .build()
              .plan();

      assertThat(vouched.refusals()).isEmpty();
      assertThat(vouched.details())
          .contains("WARNING: The SDK could not verify that master-1 and master-2 are off.");
      assertThat(seen.refusals()).extracting(Refusal::code).containsOnly(Code.LOST_MEMBER_ALIVE);
      assertThat(seen.refusals())
          .extracting(Refusal::found)
          .allMatch(found -> found.contains("on (") && found.contains("healthy"));
      assertThat(seen.refusals()).hasSize(2);
    }
  }

  /** Returns when master-0 has noticed the partition, and the other two take writes. */
  private static void cutOffMaster0(Lab lab) {
    LabHost survivor = lab.host("master-0");
    LabHost one = lab.host("master-1");
    LabHost other = lab.host("master-2");
    one.script(CUT.formatted(other.address())).orThrow();
    other.script(CUT.formatted(one.address())).orThrow();
    // A member sends over the stream that its peer has opened (etcd's rafthttp/stream.go). So
    // master-0 takes part in commits as long as the others reach its peer port.
    survivor.inject(Fault.portSilent(2380));

    Tool etcdctl = new LabTools(lab).etcdctl(List.of(survivor));
    await(
        "master-0 sees no leader",
        () -> etcdctl.run("endpoint", "status", "-w", "fields").contains("\"Leader\" : 0\n"));
    await("master-1 takes a write", () -> one.script(WRITE).exit() == 0);
  }
}

package io.clusterrecovery.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Master;
import io.clusterrecovery.Provisioner;
import io.clusterrecovery.Report;
import io.clusterrecovery.examples.VendorRunbook;
import io.clusterrecovery.k8s.KubeAccess;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterOperations;
import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabExtension;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The example, with a description from an inventory and with the caller's own clients. */
// Takes about 500 s: the scripts wait as long as their originals.
@Tag("long")
@Tag("heavy")
class VendorRunbookIT {
  @RegisterExtension
  static final LabExtension LAB =
      LabExtension.of(Lab.builder().hosts("master-0", "master-1", "master-2").openShift42(true));

  @Test
  void recover_twoMastersLost_makesTheirSuccessorsAndLosesNothing(Lab lab, @TempDir Path folder) {
    Tool etcdctl = new LabTools(lab).etcdctl(List.of(lab.host("master-0")));
    etcdctl.run("put", "last", "kept");
    try (LabCloud aws = LabCloud.of(lab.awsEndpoint());
        ClusterDescription site =
            ClusterDescription.reader()
                .sshConfig(lab.sshConfig())
                .aws(aws.route53(), aws.balancing())
                .zone(lab.zoneId())
                .targetGroups(lab.internalTargetGroup(), lab.externalTargetGroup())
                .kubernetes(KubeAccess.kubeconfig(lab.kubeconfig()).client())
                .read("lab", inventory(lab, folder))) {
      aws.setTtl(lab.zoneId(), Duration.ZERO);
      List.of("master-1", "master-2").forEach(name -> lab.host(name).powerOff());

      Report report =
          VendorRunbook.recover(
              site,
              new LabHosts(lab),
              folder.resolve("journal"),
              plan -> {
                System.out.println(plan);
                assertThat(plan.toString())
                    .contains("source   a fresh snapshot of etcd-member-master-0");
                return plan.fingerprint();
              });

      System.out.println(report);
      assertThat(etcdctl.run("member", "list").lines())
          .hasSize(3)
          .allMatch(line -> line.matches(".*, started, etcd-member-master-[034],.*"));
      assertThat(etcdctl.run("get", "last")).contains("kept");
      assertThat(new LabTools(lab).kubectl(lab.host("master-0")).run("get", "nodes"))
          .contains("master-3", "master-4")
          .doesNotContain("master-1", "master-2");
      // A second call finds the restore on record, and takes no further snapshot.
      assertThat(
              ClusterOperations.of(site)
                  .lost("master-1", "master-2")
                  .masters(new LabHosts(lab), "master-3", "master-4")
                  .restorer()
                  .build()
                  .plan()
                  .satisfied())
          .isTrue();
    }
  }

  private static Map<String, ?> inventory(Lab lab, Path folder) {
    Map<String, Object> masters = new HashMap<>();
    for (int i = 0; i < 3; i++) {
      String name = "master-" + i;
      masters.put(
          name,
          Map.of(
              "address",
              lab.host(name).address(),
              "peerUrl",
              "https://etcd-%s.%s:2380".formatted(i, lab.zone())));
    }
    return Map.of(
        "platform",
        "openshift41",
        "openshift41",
        Map.of("kubeconfig", "/etc/kubernetes/admin.conf"),
        "masters",
        masters,
        "snapshotFolder",
        folder);
  }

  private record LabHosts(Lab lab) implements Provisioner {
    @Override
    public Optional<Master> find(String name) {
      return lab.hosts().stream()
          .filter(host -> host.name().equals(name))
          .findFirst()
          .map(host -> new Master(name, host.address()));
    }

    @Override
    public Master make(String name) {
      return new Master(name, lab.create(name).address());
    }
  }
}

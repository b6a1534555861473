package io.clusterrecovery.drill.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.drill.Drill;
import io.clusterrecovery.testkit.internal.release.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code bin/drill --fault}: the diagnosis names generated faults of real labs. */
// Takes about 520 s: eight faults in three labs, each with restarts of the control plane.
@Tag("long")
@Tag("heavy")
class FaultDrillIT {
  @TempDir Path reports;

  @BeforeAll
  static void findTheCommand() {
    System.setProperty("launch.root", Checkout.file("").toString());
  }

  @Test
  void run_staticPods_namesEachFault() throws IOException {
    assertThat(
            verdicts(
                "kubeadm",
                1,
                "manifest-unusable:kube-scheduler.yaml:removed",
                "file-removed:/etc/kubernetes/pki/sa.key",
                "port-wrong:kube-apiserver.yaml:--etcd-servers"))
        .containsExactly("named", "named", "named");
  }

  @Test
  void run_units_tellsHarmfulFromHarmless() throws IOException {
    assertThat(
            verdicts(
                "systemd",
                1,
                "flag-unknown:kube-controller-manager.service:--cluster-name",
                "flag-unknown:etcd.env:ETCD_INITIAL_CLUSTER_TOKEN",
                "file-removed:/etc/etcd/pki/peer.key"))
        .containsExactly("named", "harmless", "named");
  }

  @Test
  void run_twoMasters_namesAnotherValueAndAStepLeftOut() throws IOException {
    assertThat(
            verdicts(
                "kubeadm",
                2,
                "value-differs:master-1:/etc/kubernetes/pki/sa.pub+key:own",
                "by-hand:restore:name-members:left-out"))
        .containsExactly("named", "named");
  }

  private List<String> verdicts(String platform, int masters, String... faults) throws IOException {
    int status =
        Drill.status(
            List.of(
                "--platform",
                platform,
                "--masters",
                String.valueOf(masters),
                "--fault",
                String.join(",", faults),
                "--report",
                reports.toString()),
            System.out);
    try (Stream<Path> files = Files.list(reports)) {
      for (Path screen :
          files.filter(file -> file.toString().matches(".*/\\d+\\.txt")).sorted().toList()) {
        System.out.println(Files.readString(screen));
      }
    }
    assertThat(status).isZero();
    return Files.readAllLines(reports.resolve("results.tsv")).stream()
        .map(line -> line.split("\t", -1)[1])
        .toList();
  }
}

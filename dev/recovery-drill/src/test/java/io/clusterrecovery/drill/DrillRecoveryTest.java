package io.clusterrecovery.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Confirmation;
import io.clusterrecovery.EventListener;
import io.clusterrecovery.Master;
import io.clusterrecovery.drill.DrillOptions.Source;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DrillRecoveryTest {
  private static final String TARGETS =
      "arn:aws:elasticloadbalancing:us-east-1:123456789012:targetgroup/";
  private static final String KUBECONFIG =
      """
      apiVersion: v1
      kind: Config
      current-context: lab
      contexts: [{name: lab, context: {cluster: lab, user: admin}}]
      clusters: [{name: lab, cluster: {server: "http://127.0.0.1:1"}}]
      users: [{name: admin, user: {}}]
      """;

  @TempDir Path folder;

  /** A journal names steps, and an earlier release may have begun the run. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "systemd | restore quorum, release the controllers, free locks of dead leaders, wait for the API, get new masters,"
            + " correct DNS, register the new targets, approve certificate requests, wait for the nodes, wait for DNS,"
            + " grow etcd, clean the cluster, take a fresh backup, correct the load balancer",
        "kubeadm | restore quorum, release the controllers, free locks of dead leaders, wait for the API,"
            + " forget lost masters, get new masters, register the new targets,"
            + " grow etcd: master-3, approve certificate requests: master-3,"
            + " wait for kubeadm join: master-3,"
            + " grow etcd: master-4, approve certificate requests: master-4,"
            + " wait for kubeadm join: master-4, wait for the nodes,"
            + " clean the cluster, take a fresh backup, correct the load balancer",
        "openshift41 | restore quorum, release the controllers, free locks of dead leaders, wait for the API, get new masters,"
            + " correct DNS, register the new targets, approve certificate requests, wait for the nodes, wait for DNS,"
            + " grow etcd with a signer, clean the cluster,"
            + " take a fresh backup, correct the load balancer"
      })
  void book_eachPlatform_keepsTheStepNamesOfEarlierReleases(String platform, String steps)
      throws IOException {
    DrillPlatform parts = DrillPlatforms.named(platform).parts();
    try (DrillRecovery recovery = new DrillRecovery(new Site(folder), parts, Source.SNAPSHOT)) {
      assertThat(recovery.book(folder.resolve("journal"), EventListener.NONE, Confirmation.ALL))
          .hasToString(
              "Runbook 'drill: two of three masters lost': "
                  + steps
                  + ", try the cluster's endpoint");
    }
  }

  /** Nothing of it answers. */
  private record Site(Facts facts) implements DrillSite {
    private static final Map<String, String> ADDRESSES =
        Map.of("master-0", "192.0.2.10", "master-1", "192.0.2.11", "master-2", "192.0.2.12");

    Site(Path folder) throws IOException {
      this(
          new Facts(
              "lab",
              "lab.test",
              "Z1",
              URI.create("http://127.0.0.1:1"),
              TARGETS + "internal/1afcf4c766d5299e",
              TARGETS + "external/2bfcf4c766d5299e",
              folder.resolve("key"),
              folder.resolve("known_hosts"),
              folder.resolve("ca.crt"),
              folder.resolve("client.crt"),
              folder.resolve("client.key"),
              Files.writeString(folder.resolve("kubeconfig"), KUBECONFIG),
              folder,
              folder.resolve("snapshot.db")));
    }

    @Override
    public String joinConfiguration(String name) {
      throw new UnsupportedOperationException(name);
    }

    @Override
    public Optional<Master> find(String name) {
      return Optional.ofNullable(ADDRESSES.get(name)).map(address -> new Master(name, address));
    }

    @Override
    public Master make(String name) {
      throw new UnsupportedOperationException(name);
    }
  }
}

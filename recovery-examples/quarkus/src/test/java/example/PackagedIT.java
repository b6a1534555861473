package example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.clusterrecovery.RefusedException;
import io.clusterrecovery.aws.AwsClients;
import io.clusterrecovery.aws.DnsUpdater;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabBuilder;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.s3.S3Client;

/** The packaged service restores a real etcd, with the library versions that Quarkus chooses. */
class PackagedIT {
  /** The test's JVM has a network namespace of its own, so the port is free. */
  private static final String SERVICE = "http://127.0.0.1:8080/recovery";

  private static final Lab LAB =
      Lab.builder().hosts("a", "b", "c").etcd(LabBuilder.ETCD_VERSION).aws(true).start();
  private static final Path SNAPSHOT = LAB.directory().resolve("snapshot.db");

  @AfterAll
  static void close() {
    LAB.close();
  }

  @Test
  void run_twoMastersLost_restoresTheSnapshot() throws Exception {
    try (S3Client s3 = S3Client.builder().endpointOverride(LAB.awsEndpoint()).build()) {
      s3.createBucket(bucket -> bucket.bucket("plans"));
    }
    etcdctl("put key saved");
    saveSnapshot(SNAPSHOT);
    etcdctl("put key later");
    LAB.host("b").powerOff();
    LAB.host("c").powerOff();
    Process service = startService();
    try {
      await("the service answers; see target/service.log")
          .atMost(Duration.ofMinutes(2))
          .pollInterval(Duration.ofSeconds(1))
          .ignoreExceptionsInstanceOf(IOException.class)
          .until(() -> send("POST", SERVICE + "/unknown").statusCode() == 404);
      // On a busy machine, the first handshake of a new JVM can exceed the limit of a call.
      String plan =
          await("a plan for which etcd has answered")
              .atMost(Duration.ofMinutes(3))
              .until(
                  () -> send("GET", SERVICE + "/plan").body(),
                  text -> !text.contains("ETCD_UNREACHABLE"));
      assertThat(plan).contains("To approve");

      var report = send("POST", SERVICE + plan.substring(plan.lastIndexOf('/')));

      assertThat(report.statusCode()).as(report.body()).isEqualTo(200);
      assertThat(etcdctl("get key")).contains("saved");
      assertThat(etcdctl("member list")).hasLineCount(1);
    } finally {
      service.destroyForcibly().waitFor();
    }
  }

  @Test
  void dnsUpdater_withTheOlderAwsSdk_plansItsChange() {
    try (AwsClients aws = AwsClients.fromEnvironment().endpoint(LAB.awsEndpoint()).build()) {
      var plan =
          DnsUpdater.on(aws.route53())
              .zone(LAB.zoneId())
              .replace(LAB.host("b").address(), "10.255.255.4")
              .build()
              .plan();

      assertThat(plan.refusals()).isEmpty();
      assertThat(plan.changes()).isNotEmpty();
    }
  }

  private static Process startService() throws IOException {
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-Daws.endpointUrl=" + LAB.awsEndpoint(),
            "-Dcluster.site=" + writeSite(),
            "-Dcluster.lost=b,c",
            "-Dcluster.snapshot=" + SNAPSHOT,
            "-Dcluster.journals=" + LAB.directory(),
            "-Dcluster.bucket=plans",
            "-jar",
            "target/quarkus-app/quarkus-run.jar")
        .redirectErrorStream(true)
        .redirectOutput(Path.of("target", "service.log").toFile())
        .start();
  }

  private static Path writeSite() throws IOException {
    return Files.writeString(
        LAB.directory().resolve("site.yaml"),
        """
        platform: systemd
        masters:
          a: %s
          b: %s
          c: %s
        ssh: {user: core, identity: %s, knownHosts: %s}
        etcd:
          ca: /etc/etcd/pki/ca.crt
          certificate: /etc/etcd/pki/peer.crt
          key: /etc/etcd/pki/peer.key
        snapshotFolder: snapshots
        """
            .formatted(
                master("a", 0), master("b", 1), master("c", 2), LAB.sshKey(), LAB.knownHosts()));
  }

  private static String master(String name, int index) {
    String record = "etcd-" + index + "." + LAB.zone();
    return "{address: %s, roles: [etcd], dns: %s, peerUrl: 'https://%s:2380'}"
        .formatted(LAB.host(name).address(), record, record);
  }

  private static void saveSnapshot(Path file) {
    EtcdCluster etcd =
        EtcdCluster.at(LAB.etcd().endpoint(LAB.host("a")))
            .tls(LAB.etcd().ca(), LAB.etcd().cert(), LAB.etcd().key())
            .build();
    // On a busy machine, the first handshake of a new JVM can be too slow for etcd.
    await("a snapshot")
        .atMost(Duration.ofMinutes(2))
        .ignoreException(RefusedException.class)
        .untilAsserted(() -> Snapshot.save(etcd, file));
  }

  private static String etcdctl(String arguments) {
    return LAB.host("a")
        .script(
            "cd /etc/etcd/pki && etcdctl --cacert ca.crt --cert peer.crt --key peer.key"
                + " --endpoints https://127.0.0.1:2379 "
                + arguments)
        .orThrow();
  }

  private static HttpResponse<String> send(String method, String url) throws Exception {
    var request =
        HttpRequest.newBuilder(URI.create(url))
            .method(method, BodyPublishers.noBody())
            .timeout(Duration.ofMinutes(5));
    return HttpClient.newBuilder()
        .version(HttpClient.Version.HTTP_1_1)
        .build()
        .send(request.build(), BodyHandlers.ofString());
  }
}

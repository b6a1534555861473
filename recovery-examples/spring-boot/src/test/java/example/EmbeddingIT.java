package example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.clusterrecovery.RefusedException;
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
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import software.amazon.awssdk.services.s3.S3AsyncClient;

/** The service recovers a real etcd, with the library versions that Spring Boot chooses. */
@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT)
class EmbeddingIT {
  private static final Lab LAB =
      Lab.builder().hosts("a", "b", "c").etcd(LabBuilder.ETCD_VERSION).aws(true).start();
  private static final Path SNAPSHOT = LAB.directory().resolve("snapshot.db");

  @Value("http://127.0.0.1:${local.server.port}/recovery")
  private String service;

  @Autowired private S3AsyncClient s3;
  @Autowired private WeeklyRehearsal rehearsal;

  @AfterAll
  static void close() {
    LAB.close();
  }

  @DynamicPropertySource
  static void settings(DynamicPropertyRegistry settings) throws IOException {
    System.setProperty("aws.endpointUrl", LAB.awsEndpoint().toString());
    String fresh = LAB.create("d").address();
    Path site = writeSite();
    saveSnapshot(SNAPSHOT);
    settings.add("cluster.site", () -> site);
    settings.add("cluster.survivor", () -> "a");
    settings.add("cluster.lost", () -> "b,c");
    settings.add("cluster.fresh.name", () -> "d");
    settings.add("cluster.fresh.address", () -> fresh);
    settings.add("cluster.snapshot", () -> SNAPSHOT);
    settings.add("cluster.journals", LAB::directory);
    settings.add("cluster.bucket", () -> "plans");
  }

  @Test
  void start_twoMastersLost_runsOnlyThePlanThatWasShown() throws Exception {
    s3.createBucket(bucket -> bucket.bucket("plans")).join();
    Path newer = LAB.directory().resolve("newer.db");
    etcdctl("put key saved");
    saveSnapshot(newer);
    etcdctl("put key later");
    assertThat(showPlan()).contains("QUORUM_IS_THERE");
    LAB.host("b").powerOff();
    LAB.host("c").powerOff();
    assertThat(send("POST", service + "/unknown").statusCode()).isEqualTo(404);

    String outdated = showPlan();
    Files.move(newer, SNAPSHOT, StandardCopyOption.REPLACE_EXISTING);
    assertThat(approve(outdated)).contains("PLAN_DRIFTED");
    assertThat(etcdctl("get key --consistency=s")).contains("later");

    assertThat(approve(showPlan())).contains("'recover a': DONE");
    assertThat(etcdctl("get key")).contains("saved");
    assertThat(etcdctl("member list")).hasLineCount(2).contains("started, d,");
  }

  @Test
  void rehearse_snapshot_servesOnTheHost() {
    assertThat(rehearsal.rehearse().toString()).contains("revision");
  }

  private String showPlan() throws Exception {
    return send("GET", service + "/plan").body();
  }

  /** {@return the report or the refusal} */
  private String approve(String plan) throws Exception {
    assertThat(send("POST", service + plan.substring(plan.lastIndexOf('/'))).statusCode())
        .as(plan)
        .isEqualTo(202);
    return await("the end of the run")
        .atMost(Duration.ofMinutes(5))
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> send("GET", service), state -> state.statusCode() != 202)
        .body();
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
        aws: {endpoint: "%s", zone: %s}
        """
            .formatted(
                master("a", 0),
                master("b", 1),
                master("c", 2),
                LAB.sshKey(),
                LAB.knownHosts(),
                LAB.awsEndpoint(),
                LAB.zoneId()));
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

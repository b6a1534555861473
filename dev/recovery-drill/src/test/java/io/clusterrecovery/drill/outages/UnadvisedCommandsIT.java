package io.clusterrecovery.drill.outages;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.testkit.internal.release.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Commands that no diagnosis has advised, on three hosts with etcd. Each test must end with three
 * healthy members that have the newest write.
 */
// Takes about 230 s: the command runs about 20 times.
@Tag("long")
class UnadvisedCommandsIT {
  /** At its next start, etcd founds a cluster of one. */
  private static final String ALONE =
      """
      rm -rf /var/lib/etcd/member; . /etc/etcd/etcd.env
      url=${ETCD_INITIAL_ADVERTISE_PEER_URLS:-$ETCD_LISTEN_PEER_URLS}
      printf 'ETCD_INITIAL_%s\\n' ADVERTISE_PEER_URLS=$url CLUSTER=$ETCD_NAME=$url CLUSTER_STATE=new >> /etc/etcd/etcd.env
      """;

  private static OutageLab lab;

  @BeforeAll
  static void boot(@TempDir Path reports) throws IOException {
    System.setProperty("launch.root", Checkout.file("").toString());
    lab = new OutageLab(Outages.ETCD, reports, System.out);
    lab.await("a write", () -> lab.etcdctl("master-1").run("put", "newest", "yes"));
  }

  @AfterAll
  static void close() {
    lab.close();
  }

  @AfterEach
  void requireTheRealCluster() {
    for (String host : lab.members()) {
      awaitServing(host);
      assertThat(lab.etcdctl(host).run("get", "newest")).contains("yes");
      assertThat(lab.etcdctl(host).run("member", "list").lines()).hasSize(3);
    }
  }

  @Test
  void changes_firstMasterHasFoundedItsOwnCluster_neverWorkThroughIt() {
    lab.whileStopped(ALONE, 0);
    awaitServing("master-0");
    IntStream.range(0, 20).forEach(i -> lab.etcdctl("master-0").run("put", "other", "" + i));

    for (String command : List.of("add", "remove", "replace")) {
      assertEnds(command + " master-1 master-2", 4, "TWO_CLUSTERS", "one on master-1 and master-2");
    }
    assertEnds("replace master-1 master-0", 4, "--keep-cluster-of");
    assertEnds("replace master-1 master-0 --keep-cluster-of master-2", 0, "which you give up");
  }

  @Test
  void diagnoseAndReplace_twoHostsServeAsOneMember_areTwoClusters() throws IOException {
    writeSite(0, 1, 2);

    lab.whileStopped(
        """
        set -e; cd /var/lib/etcd; mv member old
        etcdutl snapshot restore old/snap/db --skip-hash-check --data-dir new --name master-0 \\
          --initial-cluster master-0=%1$s --initial-advertise-peer-urls %1$s
        mv new/member .; rm -r old new
        """
            .formatted("https://" + lab.lab().host("master-0").address() + ":2380"),
        0,
        1,
        2);
    lab.members().forEach(UnadvisedCommandsIT::awaitServing);

    assertEnds("diagnose site.yaml", 1, "the data of 3 clusters");
    assertEnds("replace site.yaml master-1 master-2", 4, "TWO_CLUSTERS");
    assertEnds(
        "replace site.yaml master-1 master-2 --keep-cluster-of master-0", 0, "which you give up");
  }

  @Test
  void replace_hostHasAnotherAuthority_isRefusedAndTheDiagnosisNamesIt() {
    lab.on("cp -a /etc/etcd/pki /root/pki; rm /etc/etcd/pki/peer.key", 2);
    assertEnds(
        "replace master-0 master-2", 4, "PEER_CONNECTION_FAILED", "peer.key, which does not exist");

    lab.whileStopped(
        """
        set -e; cd /etc/etcd/pki
        openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=second -keyout peer.key -out peer.crt
        """,
        2);
    awaitServing("master-0");

    assertEnds("replace master-0 master-2", 4, "could not join", "/etc/etcd/pki/peer.crt");
    lab.whileStopped("cd /etc/etcd/pki; cp peer.crt ca.crt", 2);
    assertEnds("diagnose master-0", 1, "from the authority", "not in /etc/etcd/pki/ca.crt");

    lab.whileStopped("cp -a /root/pki/. /etc/etcd/pki", 2);
    awaitServing("master-2");
    lab.recover("replace master-0 master-2 --plan");
  }

  @Test
  void diagnoseAndRemove_siteFileExchangesTwoHosts_takeNeitherForTheOther() throws IOException {
    writeSite(0, 2, 1);
    assertEnds("diagnose site.yaml", 1, "given for master-2 leads to the member master-1");
    assertEnds("remove site.yaml master-2", 4, "MEMBER_MISMATCH");

    writeSite(0, 1, 2);
    lab.recover("remove site.yaml master-2 --plan");
  }

  @Test
  void replace_newHostRunsAnEtcdOfItsOwn_isRefusedBeforeTheRemoval() {
    String address = lab.lab().create("master-3").address();
    lab.whileStopped(ALONE, 3);
    awaitServing("master-3");

    assertEnds("replace master-0 master-2 --new master-3=" + address, 4, "MEMBER_ALREADY_THERE");
    lab.stop(3);
  }

  private static void writeSite(int... hosts) throws IOException {
    StringBuilder text = new StringBuilder("platform: systemd\nmasters:\n");
    for (int i = 0; i < hosts.length; i++) {
      String host = OutageLab.master(hosts[i]);
      text.append(
          "  master-%s: {address: %s, ssh: %s, roles: [etcd]}\n"
              .formatted(i, lab.lab().host(host).address(), host));
    }
    Files.writeString(lab.folder().resolve("site.yaml"), text);
  }

  private static void awaitServing(String host) {
    lab.await(host + " serves", () -> lab.etcdctl(host).run("get", "newest"));
  }

  private static void assertEnds(String arguments, int status, String... words) {
    OutageLab.Typed typed =
        lab.type("recover " + arguments + " --ssh-config " + lab.lab().sshConfig());

    assertThat(typed.screen().replaceAll("\\s+", " ")).contains(words);
    assertThat(typed.status()).isEqualTo(status);
  }
}

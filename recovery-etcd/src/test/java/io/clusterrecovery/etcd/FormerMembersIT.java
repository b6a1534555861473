package io.clusterrecovery.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.clusterrecovery.Code;
import io.clusterrecovery.Poll;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.ssh.SshHost;
import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabHost;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three hosts whose cluster was once restored by hand with etcd 3.4, at other peer URLs: its
 * database has six members since then, two of each name. One host is lost, and the survivor's etcd
 * is only stopped.
 */
// Takes about 30 s: a cluster is founded, and restored by hand, first.
@Tag("long")
class FormerMembersIT {
  private static final List<String> NAMES = List.of("a", "b", "c");

  /** The port of the peers changes, so that the members of before keep URLs of their own. */
  private static final String RESTORE_BY_HAND =
      """
      set -e
      rm -rf /var/lib/etcd
      sed -i 's#:2380#:2381#g' /etc/etcd/etcd.env
      . /etc/etcd/etcd.env
      ETCDCTL_API=3 etcdctl snapshot restore /root/old.db --data-dir /var/lib/etcd \
        --name "$ETCD_NAME" --initial-cluster "$ETCD_INITIAL_CLUSTER" \
        --initial-cluster-token again \
        --initial-advertise-peer-urls "$ETCD_INITIAL_ADVERTISE_PEER_URLS" 2>&1
      chmod 700 /var/lib/etcd
      systemctl start --no-block etcd
      """;

  @Test
  void restore_majorityIsOnlyStopped_isRefusedWhateverIsSaidOfFormerMembers(@TempDir Path folder)
      throws Exception {
    try (EtcdLab lab =
        EtcdLab.in(Lab.builder().hosts("a", "b", "c").etcd("3.4.23").aws(false).start())) {
      LabHost survivor = lab.lab.host("a");
      restoreByHand(lab, folder);
      Path snapshot = folder.resolve("snapshot.db");
      lab.etcdctl(List.of(survivor), "put", "/before", "the snapshot");
      lab.etcdctl(List.of(survivor), "snapshot", "save", snapshot.toString());
      lab.etcdctl(List.of(survivor), "put", "/after", "the snapshot");
      lab.lab.host("c").powerOff();
      survivor.run("systemctl", "stop", "etcd").orThrow();
      String before = EtcdLab.state(survivor) + EtcdLab.state(lab.lab.host("b"));

      try (SshHost ssh = lab.ssh(survivor);
          SshHost other = lab.ssh(lab.lab.host("b"))) {
        assertRefused(settings(lab, ssh, other, snapshot).lost("c"));
        assertRefused(settings(lab, ssh, other, snapshot).lost(formerAndLost(snapshot)));
      }

      assertThat(EtcdLab.state(survivor) + EtcdLab.state(lab.lab.host("b"))).isEqualTo(before);
      survivor.run("systemctl", "start", "etcd").orThrow();
      awaitQuorum(lab);
      assertThat(lab.etcdctl(List.of(survivor), "get", "/after")).contains("the snapshot");
    }
  }

  private static void restoreByHand(EtcdLab lab, Path folder) throws Exception {
    Path old = folder.resolve("old.db");
    lab.etcdctl(List.of(lab.lab.host("a")), "snapshot", "save", old.toString());
    for (String name : NAMES) {
      lab.lab.host(name).run("systemctl", "stop", "etcd").orThrow();
      lab.lab.host(name).write("/root/old.db", Files.readAllBytes(old), "600");
    }
    for (String name : NAMES) {
      lab.lab.host(name).script(RESTORE_BY_HAND).orThrow();
    }
    awaitQuorum(lab);
  }

  private static void awaitQuorum(EtcdLab lab) {
    LabHost asked = lab.lab.host("a");
    RunContext.standalone()
        .await(
            Wait.named("quorum", Duration.ofSeconds(30)).every(Duration.ofMillis(200)),
            () -> {
              try (EtcdClient client =
                  EtcdEndpoints.of(lab.cluster(asked)).connect(lab.lab.etcd().endpoint(asked))) {
                client.linearizableRead();
                return Poll.done("there");
              } catch (EtcdCallException e) {
                return Poll.<String>notYet(String.valueOf(e.getMessage()));
              }
            });
  }

  private static String[] formerAndLost(Path snapshot) {
    List<EtcdMember> members = Snapshot.inspect(snapshot).members();
    assertThat(members).hasSize(6);
    return members.stream()
        .filter(m -> m.name().equals("c") || m.peerUrls().get(0).getPort() == 2380)
        .map(EtcdMember::id)
        .toArray(String[]::new);
  }

  private static void assertRefused(QuorumRestorerBuilder settings) {
    RefusedException refused =
        catchThrowableOfType(RefusedException.class, () -> settings.build().restore());

    assertThat(refused.refusals()).extracting(Refusal::code).containsExactly(Code.QUORUM_IS_THERE);
    assertThat(refused.getMessage()).contains("1 of 3 voters lost, quorum is 2");
  }

  private static QuorumRestorerBuilder settings(
      EtcdLab lab, SshHost ssh, SshHost other, Path snapshot) {
    return QuorumRestorer.on(ssh)
        .etcd(lab.cluster(lab.lab.host("a")))
        .fromSnapshot(snapshot)
        .acceptLossOfNewerData()
        .withoutSafetySnapshots()
        .member("a", URI.create("https://etcd-0.lab.test:2381"))
        .memberHost("b", other)
        .method(SystemdEtcd.unit("etcd"));
  }
}

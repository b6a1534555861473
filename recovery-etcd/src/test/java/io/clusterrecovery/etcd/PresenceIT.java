package io.clusterrecovery.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Testimony;
import io.clusterrecovery.Witness;
import io.clusterrecovery.etcd.EtcdPresence.State;
import io.clusterrecovery.ssh.SshHost;
import io.clusterrecovery.testkit.LabHost;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two of three members run inside another program, as in k3s, and serve behind a partition: neither
 * the survivor nor this machine reaches their ports, and SSH reaches their hosts.
 */
// Takes about 40 s: each plan waits for members that a partition has silenced.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(OrderAnnotation.class)
class PresenceIT {
  private static final RestoreMethod SYSTEMD = SystemdEtcd.unit("etcd");

  /** The data goes along, so that the member stays the one that it is. */
  private static final String EMBED =
      """
      set -e
      data=/var/lib/rancher/k3s/server/db/etcd
      systemctl disable --now etcd
      mkdir -p "$(dirname $data)"
      mv /var/lib/etcd $data
      cp /usr/local/bin/etcd /usr/local/bin/k3s
      sed "s|^ETCD_DATA_DIR=.*|ETCD_DATA_DIR=$data|" /etc/etcd/etcd.env > /etc/k3s.env
      cat > /etc/systemd/system/k3s.service <<END
      [Service]
      Type=notify
      EnvironmentFile=/etc/k3s.env
      ExecStart=/usr/local/bin/k3s
      Restart=always
      RestartSec=5
      END
      systemctl daemon-reload
      systemctl start k3s
      """;

  /** Only that address goes on reaching etcd. */
  private static final String CUT =
      """
      set -e
      for port in 2379 2380; do
        iptables -I INPUT -i eth0 -p tcp --dport $port ! -s %s -j DROP
      done
      """;

  private static final String PUT =
      """
      etcdctl --endpoints=https://127.0.0.1:2379 --command-timeout=30s \
        --cacert=/etc/etcd/pki/ca.crt --cert=/etc/etcd/pki/peer.crt --key=/etc/etcd/pki/peer.key \
        put /behind/the/partition v
      """;

  private EtcdLab lab;
  private SshHost a;
  private SshHost b;
  private SshHost c;
  private EtcdMember member;
  private Path snapshot = Path.of("unset");

  @BeforeAll
  void partition(@TempDir Path folder) throws Exception {
    lab = EtcdLab.of("a", "b", "c");
    a = lab.ssh(host("a"));
    b = lab.ssh(host("b"));
    c = lab.ssh(host("c"));
    snapshot = folder.resolve("snapshot.db");
    // A snapshot without any write would be refused for that reason.
    lab.etcdctl(List.of(host("a")), "put", "/before/the/partition", "v");
    lab.etcdctl(List.of(host("a")), "snapshot", "save", snapshot.toString());
    member =
        Snapshot.inspect(snapshot).members().stream()
            .filter(m -> m.name().equals("b"))
            .findFirst()
            .orElseThrow();
    for (String name : List.of("b", "c")) {
      host(name).script(EMBED).orThrow();
    }
    host("a").script(CUT.formatted("127.0.0.1").replace("2379 2380", "2380")).orThrow();
    host("b").script(CUT.formatted(host("c").address())).orThrow();
    host("c").script(CUT.formatted(host("b").address())).orThrow();
    lab.awaitNoLeader(host("a"));
    // Until b has a new leader, writes still go to the old one, and are lost.
    String put = "until { " + PUT + "} 2> /dev/null; do sleep 0.2; done";
    assertThat(host("b").script(put).orThrow()).isEqualTo("OK");
  }

  @AfterAll
  void stop() {
    lab.close();
    List.of(a, b, c).forEach(SshHost::close);
  }

  @Test
  @Order(1)
  void restore_besideLiveMembersBehindAPartition_isRefusedHoweverItsMethodLooks() {
    assertQuorumIsLeftAlone(SYSTEMD);
    assertQuorumIsLeftAlone(new OfToday());
  }

  /** To the survivor, this working cluster looks like a lost one. */
  @Test
  @Order(2)
  void plan_liveMembersBehindAPartitionCalledLost_beginsWithTheWarning() {
    Plan plan = calledLost().build().plan();

    assertThat(plan.refusals()).isEmpty();
    assertThat(plan.details())
        .contains("WARNING: The SDK could not verify that b and c are off.")
        .containsIgnoringWhitespaces("If they run, you get two clusters.");
  }

  @Test
  @Order(2)
  void restore_liveMembersBehindAPartitionCalledLost_isRefusedWhereAWitnessSeesOneOfThem() {
    String address = host("b").address();
    Witness balancer =
        master ->
            master.address().equals(address)
                ? Testimony.on("load balancer").because("the target is healthy")
                : Testimony.unknown("load balancer");

    assertThat(refusal(calledLost().witness(balancer))).isEqualTo(Code.LOST_MEMBER_ALIVE);
    assertThat(refusal(calledLost().requireWitness())).isEqualTo(Code.LOSS_UNCONFIRMED);
    assertThat(host("b").script(PUT).orThrow()).isEqualTo("OK");
  }

  @Test
  @Order(2)
  void presence_memberThatIsBeingRestarted_isNotStopped() {
    host("b").run("systemctl", "kill", "--signal=KILL", "k3s").orThrow();

    assertThat(new OfToday().presence(b, member).state()).isNotEqualTo(State.STOPPED);
  }

  @Test
  @Order(3)
  void presence_memberThatIsStopped_isStopped() {
    host("b")
        .script("systemctl stop k3s && mv /var/lib/rancher/k3s/server/db/etcd /var/lib/etcd")
        .orThrow();

    assertStates(State.STOPPED, State.STOPPED);
  }

  @Test
  @Order(4)
  void presence_processThatHasOnlyTheName_isNoMember() {
    host("b").script("cp /bin/sleep /run/etcd && systemd-run /run/etcd 3600").orThrow();

    assertThat(host("b").script("pgrep -x etcd").orThrow()).isNotEmpty();
    assertStates(State.STOPPED, State.STOPPED);
  }

  @Test
  @Order(5)
  void presence_secondEtcdOfOtherDataAndPorts_isNotTheMember() {
    another("events", 2382, "PrivateNetwork=no");

    assertStates(State.STOPPED, State.STOPPED);
  }

  /** Where the data directory is not known, it might be the member behind a port of the host's. */
  @Test
  @Order(6)
  void presence_podWithTheMembersPortsInItsOwnNetwork_isToldByTheDataDirectory() {
    another("pod", 2379, "PrivateNetwork=yes");

    assertStates(State.STOPPED, State.MAY_RUN);
  }

  private void assertStates(State bySystemd, State byDefault) {
    assertThat(SYSTEMD.presence(b, member).state()).isEqualTo(bySystemd);
    assertThat(new OfToday().presence(b, member).state()).isEqualTo(byDefault);
  }

  /** Only the SSH ports of those hosts would show that they are on. */
  private QuorumRestorerBuilder calledLost() {
    return restorer(SYSTEMD).lost("b", "c").acceptUncheckedHost("b").acceptUncheckedHost("c");
  }

  private static Code refusal(QuorumRestorerBuilder restorer) {
    return catchThrowableOfType(RefusedException.class, () -> restorer.build().restore()).code();
  }

  private QuorumRestorerBuilder restorer(RestoreMethod method) {
    return QuorumRestorer.on(a)
        .etcd(lab.cluster(host("a")))
        .fromSnapshot(snapshot)
        .acceptLossOfNewerData()
        .withoutSafetySnapshots()
        .member("a", URI.create("https://etcd-0.lab.test:2380"))
        .method(method);
  }

  private void assertQuorumIsLeftAlone(RestoreMethod method) {
    QuorumRestorer restorer = restorer(method).memberHost("b", b).memberHost("c", c).build();
    RefusedException refused = catchThrowableOfType(RefusedException.class, restorer::restore);

    assertThat(refused.code()).as(refused.getMessage()).isEqualTo(Code.QUORUM_IS_THERE);
    assertThat(refused.getMessage()).contains("0 of 3 voters lost");
    assertThat(host("b").script(PUT).orThrow()).isEqualTo("OK");
  }

  private void another(String name, int client, String network) {
    host("b")
        .script(
            """
            client=http://127.0.0.1:%2$d peer=http://127.0.0.1:%3$d
            systemd-run --unit=%1$s -p Type=notify -p %4$s /usr/local/bin/etcd --name=%1$s \
              --data-dir=/var/lib/%1$s --listen-client-urls=$client --advertise-client-urls=$client \
              --listen-peer-urls=$peer --initial-advertise-peer-urls=$peer \
              --initial-cluster=%1$s=$peer
            """
                .formatted(name, client, client + 1, network))
        .orThrow();
  }

  private LabHost host(String name) {
    return lab.lab.host(name);
  }

  /** A caller's own method, written before methods could say whether a member runs. */
  private static class OfToday implements RestoreMethod {
    @Override
    public Restoration prepare(RestoreMethod.Order order, RunContext run, Plan.Builder plan) {
      return SYSTEMD.prepare(order, run, plan);
    }

    @Override
    public Consumer<RunContext> prepareRestart(
        RemoteHost host, boolean revisionsRaised, RunContext run, Plan.Builder plan) {
      return SYSTEMD.prepareRestart(host, revisionsRaised, run, plan);
    }
  }
}

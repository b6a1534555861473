package io.clusterrecovery.etcd;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.Mockito.mock;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Report;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.Upload;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.ranking.EtcdDiagnosis;
import io.clusterrecovery.etcd.internal.ranking.Ranking;
import io.clusterrecovery.etcd.internal.shared.EtcdDiagnoser;
import io.clusterrecovery.ssh.SshHost;
import io.clusterrecovery.testkit.FakeHost;
import io.clusterrecovery.testkit.LabHost;
import io.clusterrecovery.testkit.internal.machine.Await;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.mockito.stubbing.Answer;

/** The hosts of two "lost" members are on, and their etcds can come back at any moment. */
// Takes about 130 s: nine restores begin, and each looks twice at members that do not answer.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(OrderAnnotation.class)
class ReturningMembersIT {
  private static final String STOP = "systemctl kill -s KILL etcd; systemctl stop etcd";
  private static final String START =
      "systemctl reset-failed etcd; systemctl start --no-block etcd";
  private static final String DROP_IN = "/etc/systemd/system/etcd.service.d/edit.conf";

  /** Somebody has begun a restore by hand, into another directory. */
  private static final String EDIT =
      """
      set -e
      mkdir -p /etc/systemd/system/etcd.service.d
      echo ETCD_DATA_DIR=/var/lib/by-hand > /etc/etcd/edit.env
      printf '[Service]\\nEnvironmentFile=/etc/etcd/edit.env\\n' > %s
      """
          .formatted(DROP_IN);

  private static final String FOUND_STRANGER =
      EDIT
          + """
          install -d -m 700 /var/lib/by-hand
          chown --reference /var/lib/etcd /var/lib/by-hand
          echo ETCD_INITIAL_CLUSTER=b=https://etcd-1.lab.test:2380 >> /etc/etcd/edit.env
          systemctl daemon-reload
          systemctl reset-failed etcd || true
          timeout 60 systemctl start etcd
          """;

  /** A unit in the place of an API server, which notes that it was started. */
  private static final String API =
      """
      printf '[Service]\\nType=oneshot\\nRemainAfterExit=yes\\nExecStart=/bin/touch /root/started\\n' \\
        > /etc/systemd/system/api.service && systemctl daemon-reload
      """;

  private Path folder = Path.of("unset");
  private Path snapshot = Path.of("unset");
  private EtcdLab lab;
  private SshHost a;
  private SshHost b;
  private SshHost c;
  private long restoredRevision;

  @BeforeAll
  void boot(@TempDir Path temporary) throws Exception {
    folder = temporary;
    lab = EtcdLab.of("a", "b", "c");
    a = lab.ssh(host("a"));
    b = lab.ssh(host("b"));
    c = lab.ssh(host("c"));
    snapshot = folder.resolve("snapshot.db");
    etcdctl("put", "/before", "v");
    etcdctl("snapshot", "save", snapshot.toString());
    a.upload(Upload.of(snapshot, "/root/s.db"), sent -> {});
    host("a")
        .script(
            "etcdutl snapshot restore /root/s.db --data-dir /var/lib/by-hand --name a"
                + " --initial-cluster a=$1 --initial-advertise-peer-urls $1"
                    .replace("$1", "https://etcd-0.lab.test:2380"))
        .orThrow();
  }

  @AfterAll
  void stop() {
    List.of(a, b, c).forEach(SshHost::close);
    lab.close();
  }

  @Test
  @Order(0)
  void restore_majorityThatOnlyThisMachineReaches_isSeenByEachLook() {
    cutOffSurvivor("I");
    lab.awaitNoLeader(host("a"));
    awaitOthers();
    EtcdCluster tunnelled =
        EtcdCluster.at(lab.lab.etcd().endpoint(host("a")))
            .tlsFrom(a, "/etc/etcd/pki/ca.crt", "/etc/etcd/pki/peer.crt", "/etc/etcd/pki/peer.key")
            .through(a)
            .callLimit(Duration.ofSeconds(2))
            .build();
    EtcdDiagnoser.Builder diagnoser = EtcdDiagnoser.on(SystemdEtcd.unit("etcd")).lost("b", "c");
    for (String name : List.of("a", "b", "c")) {
      FakeHost closed = FakeHost.named(name);
      closed.unreachable(true);
      diagnoser.master(
          new Master(name, EtcdLab.peer(host(name)).getHost()),
          name,
          EtcdLab.peer(host(name)),
          name.equals("a") ? a : closed,
          () -> tunnelled,
          List::of);
    }

    EtcdDiagnosis found =
        new Ranking(diagnoser.build().find((host, limit) -> List.of(), link -> {}, Optional::empty))
            .diagnosis(UnaryOperator.identity());

    assertThat(found.summary()).startsWith("etcd has quorum: it serves on b and c");
    assertThat(found.advice()).extracting(Advice::action).containsOnly(Advice.Action.CURE);
    assertThat(restorer(a, tunnelled).fromOwnData().build().plan().refusals())
        .extracting(Refusal::code)
        .containsExactly(Code.QUORUM_IS_THERE);

    for (var moment :
        List.of(
            Map.entry("chown -R --reference", "answers this machine"),
            Map.entry("there was no etcd data", "To keep their writes"))) {
      stopOthers();
      RemoteHost slow =
          before(
              moment.getKey(),
              () -> {
                startOthers();
                awaitOthers();
              });

      assertThatThrownBy(
              restorer(slow, tunnelled).fromSnapshot(snapshot).acceptLossOfNewerData().build()
                  ::restore)
          .hasMessageContaining(moment.getValue());
      host("a").script("rm -f /var/lib/cluster-recovery/lock").orThrow();
    }
    cutOffSurvivor("D");
    restorer(a).fromSnapshot(snapshot).acceptLossOfNewerData().build().rollback();
    Await.until("the old cluster", Duration.ofMinutes(1), () -> writes("/healed"));
  }

  @Test
  @Order(0)
  void restore_majorityReturnsAndOnlySshReachesIt_startsNothing() {
    String reject =
        "iptables -%s INPUT -i eth0 -p tcp --dport %s -j REJECT --reject-with icmp-host-unreachable";
    stopOthers();
    cutOffSurvivor("I");
    runOnOthers(reject.formatted("I", 2379) + " && " + reject.formatted("I", 22));
    RemoteHost slow =
        before(
            "there was no etcd data",
            () -> {
              runOnOthers(reject.formatted("D", 22));
              startOthers();
              awaitOthers();
            });
    QuorumRestorer restorer =
        checking(slow)
            .fromSnapshot(snapshot)
            .acceptLossOfNewerData()
            .lostHost("b", b)
            .lostHost("c", c)
            .build();

    assertThatThrownBy(restorer::restore)
        .hasMessageContaining("members of the old cluster run again");

    assertThat(host("a").script("systemctl is-active etcd").ok()).isFalse();
    host("a").script("rm -f /var/lib/cluster-recovery/lock").orThrow();
    runOnOthers(reject.formatted("D", 2379));
    cutOffSurvivor("D");
    restorer.rollback();
    Await.until("the old cluster", Duration.ofMinutes(1), () -> writes("/healed"));
  }

  @Test
  @Order(1)
  void restore_quorumReturnsWhileTheToolRuns_keepsTheAcknowledgedWrite() throws Exception {
    stopOthers();
    RemoteHost slow =
        before(
            "chown -R --reference",
            () -> {
              startOthers();
              Await.until("a write", Duration.ofMinutes(1), () -> writes("/acknowledged"));
            });

    Report report =
        book(restorer(slow).fromSnapshot(snapshot).acceptLossOfNewerData().build(), "gate").run();

    assertThat(code(report)).as("%s", report.failure()).isEqualTo(Code.QUORUM_IS_THERE);
    assertThat(report.failure()).hasMessageContaining("Roll this run back");
    assertThat(report.remaining()).noneMatch(task -> task.contains("wiped"));
    assertThat(etcdctl("get", "/acknowledged", "--print-value-only")).isEqualTo("yes");
    host("a").script("rm /var/lib/cluster-recovery/lock").orThrow();
    restorer(a).fromSnapshot(snapshot).acceptLossOfNewerData().build().rollback();
    assertThat(writes("/acknowledged")).isTrue();
    stopOthers();
    assertThat(
            code(
                book(restorer(a).fromSnapshot(snapshot).acceptLossOfNewerData().build(), "gate")
                    .resume()))
        .isEqualTo(Code.RUN_ENDED);
    host("a").script("rm -f /var/lib/cluster-recovery/lock").orThrow();
  }

  @Test
  @Order(2)
  void plan_ownDataAfterAnEditOfTheDataDirectory_isRefusedBeforeAndAfterTheReload() {
    stopOthers();
    QuorumRestorer restorer = restorer(a).fromOwnData().build();
    host("a").script(EDIT).orThrow();
    assertThat(restorer.plan().refusals()).singleElement().asString().contains("changed on disk");

    host("a").script("systemctl daemon-reload").orThrow();
    assertThat(restorer.plan().refusals()).anyMatch(r -> r.found().contains("uses another one"));

    host("a").script("sed -i s/by-hand/empty/ /etc/etcd/edit.env").orThrow();
    assertThat(restorer.plan().refusals()).first().asString().contains("uses another one");
    RestoreForecast forecast = restorer.forecast();
    assertThat(forecast.fromOwnData()).singleElement().asString().contains("uses another one");
    assertThat(forecast.fromSnapshot()).isEqualTo(forecast.fromOwnData());

    undoEdit();
  }

  @Test
  @Order(2)
  void plan_lostHostsWithoutALoginAreOn_isRefusedAlsoIfOnlyThisMachineSeesThem() {
    stopOthers();
    QuorumRestorer restorer = checking(a).fromSnapshot(snapshot).acceptLossOfNewerData().build();
    assertThat(restorer.plan().refusals())
        .hasSize(2)
        .allMatch(why -> why.found().contains("an SSH port is open"));

    cutOffSurvivor("I");
    try {
      assertThat(restorer.plan().refusals())
          .hasSize(2)
          .allMatch(why -> why.found().contains("an SSH port is open"));
    } finally {
      cutOffSurvivor("D");
    }
  }

  @Test
  @Order(3)
  void plan_lostHostThatIsEmptyOrDeniesTheLogin_leavesTheFirstAloneAndRefusesTheSecond() {
    // OpenSSH 9.8 locks this machine out after the failed logins. An open connection stays.
    c.run(Command.of("true"));
    host("b").script("mv /var/lib/etcd/member /root/member").orThrow();
    try (SshHost denied =
        SshHost.at(host("c").address())
            .user("nobody")
            .identity(lab.lab.sshKey())
            .knownHosts(lab.lab.knownHosts())
            .build()) {
      QuorumRestorerBuilder restorer =
          checking(a)
              .fromSnapshot(snapshot)
              .acceptLossOfNewerData()
              .lostHost("b", b)
              .lostHost("c", denied);
      assertThat(restorer.build().plan().refusals())
          .singleElement()
          .asString()
          .contains("acceptUncheckedHost(\"c\")");

      assertThat(restorer.build().plan().refusals())
          .as("the refusals, also if the host locks this machine out")
          .hasSize(1);
      Plan plan = restorer.acceptUncheckedHost("c").build().plan();

      assertThat(plan.changes()).extracting(Change::on).containsOnly(a.name());
      assertThat(plan.forced()).contains("acceptUncheckedHost(\"c\")");
      assertThat(plan.vouched()).hasSize(2);
      assertThat(plan.warnings()).anyMatch(warning -> warning.endsWith("has no etcd data."));
    } finally {
      host("b").script("mv /root/member /var/lib/etcd/member").orThrow();
    }
  }

  @Test
  @Order(4)
  void restore_lostHostsWhoseEtcdCrashesOrIsStopped_fencesThemUntilTheRollback() {
    host("b").script("mv /etc/etcd/pki/peer.key /root/ && " + START).orThrow();
    QuorumRestorer restorer =
        checking(a)
            .fromSnapshot(snapshot)
            .acceptLossOfNewerData()
            .lostHost("b", b)
            .lostHost("c", c)
            .requireWitness()
            .build();

    RestoreResult restored = restorer.restore();

    host("b").script("mv /root/peer.key /etc/etcd/pki/").orThrow();
    restoredRevision = restored.revision();
    assertThat(restored.remaining()).isEmpty();
    for (String name : List.of("b", "c")) {
      assertThat(host(name).script("systemctl start etcd; systemctl is-active etcd").ok())
          .isFalse();
    }
    assertThat(restorer.rollback(restored).remaining())
        .singleElement()
        .asString()
        .startsWith("Restart");
    Await.until("the old cluster", Duration.ofMinutes(1), () -> writes("/old"));
  }

  @Test
  @Order(5)
  void recovery_oldMembersStartAfterTheStop_stopsUntilTheyAreStopped() throws Exception {
    stopOthers();
    host("a").script(API).orThrow();
    RemoteHost early =
        before(
            "there was no etcd data",
            () -> {
              startOthers();
              host("b").script("timeout 60 systemctl start etcd").orThrow();
            });
    Report unstarted = book(withApi(early), "old-members").run();
    assertThat(unstarted.failure()).hasMessageContaining("To keep their writes");
    assertThat(host("a").script("systemctl is-active etcd").ok()).isFalse();
    runOnOthers(STOP);

    // This time they return just after the last look.
    RemoteHost late =
        before(
            "systemctl start --no-block",
            () -> {
              startOthers();
              awaitOthers();
            });
    Runbook book = book(withApi(late), "old-members");
    assertThat(code(book.resume())).isEqualTo(Code.PLAN_DRIFTED);
    Report stopped = book.resume(book.planResume());
    assertThat(code(stopped)).isEqualTo(Code.LOST_MEMBER_ALIVE);
    assertThat(stopped.remaining()).anyMatch(task -> task.startsWith("Stop these members"));

    // They stop when they reach the restored member, so only a firewall lets them serve on.
    String deaf = "iptables -%s INPUT ! -i lo -p tcp --dport 2380 -j DROP";
    host("a").script(deaf.formatted("I")).orThrow();
    runOnOthers(STOP);
    startOthers();
    awaitOthers();
    assertThat(code(book.resume())).isEqualTo(Code.LOST_MEMBER_ALIVE);
    assertThat(apiWasStarted()).isFalse();

    runOnOthers(STOP);
    host("a").script(deaf.formatted("D")).orThrow();
    assertThat(book.resume().orThrow().remaining()).singleElement().asString().startsWith("Keep");
    assertThat(apiWasStarted()).isTrue();
    String header = etcdctl("get", "/before", "-w", "json");
    assertThat(new ObjectMapper().readTree(header).at("/header/revision").asLong())
        .as("the revision, after a restore that was rolled back")
        .isGreaterThan(restoredRevision + 900_000_000);
  }

  /** etcd derives a founder's id from its peer URL and the token, so it gets that of the old b. */
  @Test
  @Order(6)
  void growth_strangerHasTheIdOfADroppedMember_isNotRefusedForIt() throws Exception {
    host("b").script(FOUND_STRANGER).orThrow();
    try {
      String status = lab.etcdctl(List.of(host("b")), "endpoint", "status");
      assertThat(host("a").script("cat /var/lib/cluster-recovery/*/superseded-places").out())
          .contains(status.split(", ", -1)[1]);
      MemberExpander.Builder growth =
          MemberExpander.on(lab.cluster(host("a")))
              .hostOf("a", a)
              .add("c", EtcdLab.peer(host("c")), c);
      assertThat(refusedWith(growth)).doesNotContain(Code.LOST_MEMBER_ALIVE);

      // With a write and the old name, it looks like a restore by hand.
      lab.etcdctl(List.of(host("b")), "put", "/theirs", "v");
      assertThat(refusedWith(growth)).contains(Code.LOST_MEMBER_ALIVE);
      assertThat(refusedWith(growth.foreignHost(host("b").address())))
          .doesNotContain(Code.LOST_MEMBER_ALIVE);
    } finally {
      host("b").script(STOP + "; rm " + DROP_IN + " && systemctl daemon-reload").orThrow();
    }
  }

  private static List<Code> refusedWith(MemberExpander.Builder growth) {
    return growth.build().plan().refusals().stream().map(Refusal::code).toList();
  }

  @Test
  @Order(7)
  void restore_unitIsEditedAfterThePlan_isNoSuccess() {
    host("a").script(STOP + "; rm -r /var/lib/etcd/member").orThrow();
    RemoteHost edited = before("chown -R --reference", () -> host("a").script(EDIT).orThrow());
    QuorumRestorer restorer =
        restorer(edited)
            .fromSnapshot(snapshot)
            .acceptLossOfNewerData()
            .acceptMemberListOfSnapshot()
            .build();

    assertThatThrownBy(restorer::restore)
        .hasMessageContaining("VERIFICATION_FAILED")
        .hasMessageContaining("does not have the restored data: its cluster id is");
    assertThat(host("a").script("systemctl start etcd; systemctl is-active etcd").ok())
        .as("etcd starts")
        .isFalse();
  }

  private static Code code(Report failed) {
    return requireNonNull(failed.failure(), "the run succeeded").code();
  }

  private QuorumRestorer withApi(RemoteHost survivor) {
    return restorer(survivor, lab.cluster(host("a")), SystemdEtcd.unit("etcd").restarting("api"))
        .fromSnapshot(snapshot)
        .acceptLossOfNewerData()
        .build()
        .pausing();
  }

  private boolean apiWasStarted() {
    return host("a").script("test -e /root/started").ok();
  }

  private void undoEdit() {
    host("a").script("rm " + DROP_IN + " && systemctl daemon-reload").orThrow();
  }

  /** The survivor, where something happens before the first command with these words. */
  private RemoteHost before(String words, Runnable happens) {
    AtomicBoolean happened = new AtomicBoolean();
    Answer<Object> real = delegatesTo(a);
    return mock(
        RemoteHost.class,
        call -> {
          if (call.getMethod().getName().equals("run")
              && RecordingHost.whole(call.getArgument(0)).contains(words)
              && !happened.getAndSet(true)) {
            happens.run();
          }
          return real.answer(call);
        });
  }

  /** Inserts (I) or deletes (D) the rules. */
  private void cutOffSurvivor(String action) {
    String cut =
        "iptables -%1$s INPUT -s %2$s -j DROP && iptables -%1$s OUTPUT -p tcp -d %2$s -j REJECT";
    host("a")
        .script(cut.formatted(action, host("b").address() + "," + host("c").address()))
        .orThrow();
  }

  private void runOnOthers(String script) {
    List.of("b", "c").forEach(name -> host(name).script(script).orThrow());
  }

  private void stopOthers() {
    runOnOthers(STOP);
    lab.awaitNoLeader(host("a"));
  }

  private void startOthers() {
    runOnOthers(START);
  }

  private void awaitOthers() {
    String health =
        "cd /etc/etcd/pki && etcdctl --endpoints=https://127.0.0.1:2379 --cacert=ca.crt --cert=peer.crt --key=peer.key endpoint health";
    Await.until(
        "b and c serve",
        Duration.ofMinutes(1),
        () -> host("b").script(health).ok() && host("c").script(health).ok());
  }

  private boolean writes(String key) {
    try (EtcdClient client =
        EtcdEndpoints.of(lab.cluster(host("a"))).connect(lab.lab.etcd().endpoint(host("a")))) {
      client.linearizableRead();
      return etcdctl("put", key, "yes").equals("OK");
    } catch (Exception notYet) {
      return false;
    }
  }

  private String etcdctl(String... arguments) throws Exception {
    return lab.etcdctl(List.of(host("a")), arguments);
  }

  private Runbook book(QuorumRestorer restorer, String journal) {
    Runbook.Builder book = Runbook.named("restore").journal(folder.resolve(journal));
    book.step("restore quorum", restorer);
    return book.build();
  }

  private QuorumRestorerBuilder restorer(RemoteHost survivor) {
    return restorer(survivor, lab.cluster(host("a")));
  }

  private QuorumRestorerBuilder restorer(RemoteHost survivor, EtcdCluster etcd) {
    return restorer(survivor, etcd, SystemdEtcd.unit("etcd"));
  }

  private QuorumRestorerBuilder restorer(
      RemoteHost survivor, EtcdCluster etcd, SystemdEtcd method) {
    return checking(survivor, etcd, method).acceptUncheckedHost("b").acceptUncheckedHost("c");
  }

  /** {@return a restorer that does not accept that the lost hosts are on} */
  private QuorumRestorerBuilder checking(RemoteHost survivor) {
    return checking(survivor, lab.cluster(host("a")), SystemdEtcd.unit("etcd"));
  }

  private QuorumRestorerBuilder checking(
      RemoteHost survivor, EtcdCluster etcd, SystemdEtcd method) {
    return QuorumRestorer.on(survivor)
        .etcd(etcd)
        .member("a", URI.create("https://etcd-0.lab.test:2380"))
        .lost("b", "c")
        .withoutSafetySnapshots()
        .method(method);
  }

  private LabHost host(String name) {
    return lab.lab.host(name);
  }
}

package io.clusterrecovery.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.ssh.SshHost;
import io.clusterrecovery.testkit.LabHost;
import io.clusterrecovery.testkit.internal.machine.Await;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A restore keeps each write in the survivor's log, and the old members stay out. Each case has a
 * new cluster, whose leader is the survivor. {@code LAB_ETCD} names another version of etcd.
 */
// Takes about 75 s: each case founds a cluster, breaks it, and restores it.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SurvivorsLogIT {
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final String KILL = "systemctl kill -s KILL etcd; systemctl stop etcd; true";
  private static final String START =
      "systemctl reset-failed etcd; systemctl start --no-block etcd";

  /** A killed etcd stays down, and takes any change of members, also right after its start. */
  private static final String SET_UP =
      """
      set -e
      sed -i 's/^Restart=.*/Restart=no/' /etc/systemd/system/etcd.service
      echo ETCD_STRICT_RECONFIG_CHECK=false >> /etc/etcd/etcd.env
      cp /etc/etcd/etcd.env /root/etcd.env
      systemctl daemon-reload
      """;

  private static final String EMPTY =
      KILL
          + """
          ; set -e
          rm -rf /var/lib/etcd/* /var/lib/cluster-recovery /etc/systemd/system/etcd.service.d
          cp /root/etcd.env /etc/etcd/etcd.env
          for tool in /root/etcd?tl; do [ ! -e "$tool" ] || mv "$tool" /usr/local/bin/; done
          systemctl daemon-reload
          """;

  private EtcdLab lab;
  private SshHost survivor;
  private Client client;
  private Path folder = Path.of("unset");
  private String clusterId = "unset";

  @BeforeAll
  void boot(@TempDir Path temporary) {
    folder = temporary;
    lab = EtcdLab.of("a", "b", "c");
    survivor = lab.ssh(host("a"));
    on("abc", SET_UP);
  }

  @BeforeEach
  void found() throws Exception {
    on("abc", EMPTY);
    on("abc", START);
    awaitWrite("abc");
    lab.etcdctl(lab.lab.hosts(), "move-leader", idOf("a"));
    clusterId = ask("a", etcd -> etcd.status().clusterId());
    client = lab.client(host("a"));
    put("/before").get();
  }

  @AfterEach
  void closeClient() {
    client.close();
  }

  @AfterAll
  void stop() {
    survivor.close();
    lab.close();
  }

  @Test
  void ownData_powerCutUnderLoad_keepsEveryAcknowledgedWriteAndStopsTheOldMembers()
      throws Exception {
    RestoreResult restored = restoreAfterPowerCut();

    assertThat(restored.revision() > 1_000_000_000).isEqualTo(lab.raisesRevisions());
    assertThat(host("a").script("ls /var/lib/cluster-recovery/2*/").orThrow())
        .doesNotContain("replay", "etcd-restored");
    host("a").powerOff();
    host("a").boot();
    awaitWrite("a");
    assertOldMembersStop();
  }

  @Tag("long")
  @RepeatedTest(20)
  void ownData_manyPowerCuts_loseNoAcknowledgedWrite() throws Exception {
    restoreAfterPowerCut();
  }

  @Test
  void ownData_tornTailOnAHostWithoutATool_keepsTheWholeEntries() throws Exception {
    logOnlyOnSurvivor("/whole");
    awaitLogged(put("/torn"), "/torn");
    on(
        "a",
        KILL
            + """
            ; set -e
            mv /usr/local/bin/etcd?tl /root/
            log=$(ls /var/lib/etcd/member/wal/*.wal)
            at=$(grep -abo /torn "$log" | cut -d : -f 1)
            dd if=/dev/zero of="$log" bs=1 seek=$((at + 100)) count=8000 conv=notrunc status=none
            """);
    QuorumRestorer restorer = restorer().fromOwnData().build();

    assertThat(restorer.plan().warnings()).anyMatch(line -> line.contains("no restore tool"));
    assertThat(restorer.restore().clusterId()).isEqualTo(clusterId);

    assertThat(keys()).contains("/before", "/whole").doesNotContain("/torn");
    assertOldMembersStop();
  }

  /** The replay's etcd ends a second after it has applied its own removal. */
  @Tag("long")
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void ownData_tailChangesTheMembers_hasTheWritesAroundThat(boolean removesSurvivor)
      throws Exception {
    long own = Long.parseUnsignedLong(idOf("a"), 16);
    logOnlyOnSurvivor("/first");
    if (removesSurvivor) {
      var _ = client.getClusterClient().removeMember(own);
    } else {
      var _ = client.getClusterClient().addMember(List.of(URI.create("https://new.test:1")));
    }
    awaitLogged(put("/last"), "/last");
    on("a", KILL);

    RestoreResult restored = restorer().fromOwnData().build().restore();

    assertThat(restored.clusterId()).isEqualTo(clusterId);
    assertThat(keys()).contains("/first", "/last");
    assertThat(ask("a", EtcdClient::members)).hasSize(1);
    assertOldMembersStop();
  }

  @Tag("long")
  @Test
  void ownData_tailThatALaterLeaderOverwrites_isNamedAndThenLeftOut() throws Exception {
    logOnlyOnSurvivor(IntStream.range(0, 30).mapToObj(i -> "/stale/" + i).toArray(String[]::new));
    on("a", KILL);
    on("bc", START);
    awaitWrite("b");
    lab.etcdctl(List.of(host("b")), "put", "/later", "v");
    on("bc", KILL);

    try (SshHost b = lab.ssh(host("b"))) {
      assertThat(restorer().lostHost("b", b).fromOwnData().build().plan().warnings())
          .anyMatch(line -> line.startsWith("b is ahead of a") && line.contains("better source"));
    }
    on("ab", START);
    awaitWrite("a");
    on("ab", KILL);
    restorer().fromOwnData().build().restore();

    assertThat(keys()).contains("/later").noneMatch(key -> key.startsWith("/stale"));
  }

  /** The survivor's data is from before the two other members were replaced. */
  @Test
  void ownData_majorityThatTheSurvivorNeverKnew_cannotOverwriteIt() throws Exception {
    on("a", KILL + "; rm -rf /root/member; cp -a /var/lib/etcd/member /root/member; " + START);
    for (String name : List.of("b", "c")) {
      awaitWrite("abc");
      URI url =
          ask("a", EtcdClient::members).stream()
              .filter(member -> member.name().equals(name))
              .findFirst()
              .orElseThrow()
              .peerUrls()
              .get(0);
      String id = idOf(name);
      on(name, EMPTY + "sed -i 's/STATE=new/STATE=existing/' /etc/etcd/etcd.env");
      awaitWrite("a");
      lab.etcdctl(List.of(host("a")), "member", "remove", id);
      lab.etcdctl(List.of(host("a")), "member", "add", name, "--peer-urls=" + url);
      on(name, START);
    }
    awaitWrite("abc");
    lab.etcdctl(List.of(host("a")), "put", "/unseen", "v");
    on("abc", KILL);
    on("a", "rm -r /var/lib/etcd/member && mv /root/member /var/lib/etcd/");
    restorer().fromOwnData().build().restore();
    String before = host("a").script("systemctl show etcd -p InvocationID").orThrow();

    on("bc", START);
    // A newer etcd turns their leader away, and an older one ignores it.
    Await.until(
        "the old cluster to have had a leader or a refusal",
        LIMIT,
        () ->
            host("a")
                    .script(
                        "journalctl -u etcd | grep -E 'mismatch member|lower term|rejected MsgPreVote|MsgHeartbeat'")
                    .ok()
                || (writes("b") && writes("c")));

    awaitWrite("a");
    assertThat(keys()).contains("/before").doesNotContain("/unseen");
    assertThat(ask("a", EtcdClient::members)).hasSize(1);
    assertThat(host("a").script("systemctl show etcd -p InvocationID").orThrow()).isEqualTo(before);
  }

  @Test
  void databaseCopy_damagedLog_countsWhatItLeavesOutAndStopsTheOldMembers() throws Exception {
    put("/saved").get();
    Await.until(
        "the database to be saved",
        LIMIT,
        () -> host("a").script("grep -qa /saved /var/lib/etcd/member/snap/db").ok());
    logOnlyOnSurvivor("/one", "/two");
    on("a", KILL + "; sed -i 's,/before,/BEFORE,' /var/lib/etcd/member/wal/*.wal");
    QuorumRestorer restorer = restorer().fromDatabaseCopy().acceptLossOfNewerData().build();

    assertThat(restorer.plan().toString().replaceAll("\\s+", " "))
        .contains("2 writes in the log of a that its database lacks");
    assertThat(restorer.restore().clusterId()).isEqualTo(clusterId);

    assertThat(keys()).contains("/before", "/saved").doesNotContain("/one");
    assertOldMembersStop();
  }

  @Tag("long")
  @Test
  void snapshot_survivorHasOnlyItsLogLeft_stopsTheOldMembers() throws Exception {
    Path snapshot = folder.resolve("snapshot.db");
    lab.etcdctl(List.of(host("a")), "snapshot", "save", snapshot.toString());
    on("abc", KILL);
    on("a", "rm /var/lib/etcd/member/snap/db");

    RestoreResult restored =
        restorer()
            .fromSnapshot(snapshot)
            .acceptLossOfNewerData()
            .acceptMemberListOfSnapshot()
            .build()
            .restore();

    assertThat(restored.clusterId()).isEqualTo(clusterId);
    assertOldMembersStop();
  }

  private RestoreResult restoreAfterPowerCut() throws Exception {
    Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    AtomicInteger next = new AtomicInteger();
    IntStream.range(0, 8).forEach(writer -> writeOn(next, acknowledged));
    Await.until("300 writes", LIMIT, () -> acknowledged.size() > 300);
    on("a", KILL);
    next.set(Integer.MIN_VALUE);
    on("bc", KILL);

    RestoreResult restored = restorer().fromOwnData().build().restore();

    assertThat(restored.clusterId()).isEqualTo(clusterId);
    assertThat(keys()).containsAll(acknowledged);
    return restored;
  }

  /** Writes one key after the other, until the counter is negative. */
  private void writeOn(AtomicInteger next, Set<String> acknowledged) {
    int number = next.getAndIncrement();
    if (number >= 0) {
      var _ =
          put("/load/" + number)
              .thenRun(() -> {
                acknowledged.add("/load/" + number);
                writeOn(next, acknowledged);
              });
    }
  }

  /** Ends the followers. The leader takes requests for a second more, and cannot commit them. */
  private void logOnlyOnSurvivor(String... keys) {
    on("bc", "systemctl kill -s KILL etcd");
    List<CompletableFuture<?>> sent = Stream.of(keys).<CompletableFuture<?>>map(this::put).toList();
    awaitLogged(sent.getLast(), keys[keys.length - 1]);
  }

  private void awaitLogged(CompletableFuture<?> sent, String key) {
    Await.until(
        key + " in the log",
        Duration.ofSeconds(10),
        () -> host("a").script("grep -qa " + key + " /var/lib/etcd/member/wal/*.wal").ok());
    assertThat(sent).isNotCompleted();
  }

  private void assertOldMembersStop() {
    on("bc", "journalctl -q --rotate; journalctl -q --vacuum-time=1s; " + START);
    for (String name : List.of("b", "c")) {
      String stopped =
          """
          ! systemctl is-active etcd && ! pgrep -x etcd &&
            journalctl -u etcd | grep -q 'permanently removed' &&
            grep -qa /before /var/lib/etcd/member/snap/db /var/lib/etcd/member/wal/*.wal
          """;
      Await.until(name + " to stop, with its data", LIMIT, () -> host(name).script(stopped).ok());
    }
    awaitWrite("a");
  }

  private QuorumRestorerBuilder restorer() {
    // Calls that are still under way must not reach the restored etcd.
    client.close();
    return QuorumRestorer.on(survivor)
        .oldMembersWatch(Duration.ofMillis(1))
        .safetySnapshotsIn(folder)
        .etcd(lab.cluster(host("a")))
        .member("a", URI.create("https://etcd-0.lab.test:2380"))
        .lost("b", "c")
        // The tests cut the power of etcd alone.
        .acceptUncheckedHost("b")
        .acceptUncheckedHost("c")
        .method(SystemdEtcd.unit("etcd"));
  }

  /** The value spans several sectors, so that its record can be torn. */
  private CompletableFuture<?> put(String key) {
    return client
        .getKVClient()
        .put(ByteSequence.from(key, UTF_8), ByteSequence.from("v".repeat(2000), UTF_8));
  }

  private List<String> keys() throws Exception {
    return lab.etcdctl(List.of(host("a")), "get", "--prefix", "/", "--keys-only").lines().toList();
  }

  private String idOf(String name) {
    return ask(name, etcd -> etcd.status().memberId());
  }

  private void awaitWrite(String hosts) {
    for (String name : hosts.split("", 0)) {
      Await.until("a write on " + name, LIMIT, () -> writes(name));
    }
  }

  private boolean writes(String name) {
    try {
      return ask(
          name,
          etcd -> {
            etcd.writeTest("probe");
            return true;
          });
    } catch (EtcdCallException e) {
      return false;
    }
  }

  private <T> T ask(String name, Function<EtcdClient, T> question) {
    EtcdEndpoints endpoints = EtcdEndpoints.of(lab.cluster(host(name)));
    try (EtcdClient etcd = endpoints.connect(endpoints.first())) {
      return question.apply(etcd);
    }
  }

  private void on(String hosts, String script) {
    Stream.of(hosts.split("", 0)).parallel().forEach(name -> host(name).script(script).orThrow());
  }

  private LabHost host(String name) {
    return lab.lab.host(name);
  }
}

package io.clusterrecovery.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Event;
import io.clusterrecovery.EventListener;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.backup.internal.archive.BackupName;
import io.clusterrecovery.backup.internal.archive.ScratchFile;
import io.clusterrecovery.backup.internal.archive.SegmentName;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.internal.shared.files.PrivateFolder;
import io.clusterrecovery.internal.shared.files.Sha256;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterReader;
import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.internal.machine.Await;
import io.clusterrecovery.testkit.internal.machine.LabPaths;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.CompactOption;
import io.etcd.jetcd.options.DeleteOption;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.LeaseOption;
import io.etcd.jetcd.options.PutOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** A follower of three real members. The oracle is what etcd itself has at a point's revision. */
// Takes about 80 s: members and followers are killed while it writes, and each point is restored.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FollowIT {
  private static final Duration LIMIT = Duration.ofSeconds(90);
  private static final String START = "systemctl reset-failed etcd; systemctl start etcd";
  private static final String CONFIGURATION =
      """
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources: [{resources: [secrets], providers: [{aescbc: {keys: [{name: %s, secret: %s}]}}]}]
      """;

  private final List<Thread> followers = new ArrayList<>();
  private final List<BackupFollower.Status> statuses = new CopyOnWriteArrayList<>();
  private final List<String> lines = new CopyOnWriteArrayList<>();
  private Lab lab;
  private Path folder;
  private ClusterDescription cluster;
  private ClusterBackups backups;
  private Client client;

  @BeforeAll
  void boot() {
    // Later versions restore a snapshot of this one.
    lab = Lab.builder().hosts("a", "b", "c").etcd("3.5.35").aws(false).start();
  }

  @AfterAll
  void close() {
    lab.close();
  }

  @BeforeEach
  void describe(@TempDir Path temporary) throws Exception {
    folder = temporary;
    ClusterReader reader = ClusterDescription.reader().sshConfig(lab.sshConfig());
    String section =
        "\nbackup: {store: store, recipients: [%s], signingKey: signing.pem, signers: ['%s'], clusterUid: followed}\n"
            .formatted(
                TestSite.KEY.recipients().getFirst(),
                TestSite.newSigningKey(folder.resolve("signing.pem")).signer());
    cluster =
        reader.read(Files.writeString(folder.resolve("site.yaml"), reader.siteFile("a") + section));
    backups = ClusterBackups.of(cluster);
    client = cluster.etcd("a").client();
    put("/first", "v");
  }

  @AfterEach
  void stop() throws InterruptedException {
    stopFollowers();
    onAll(START); // A failed test must not fail the next.
    System.out.println(String.join("\n", lines));
    statuses.clear();
    lines.clear();
    client.close();
    cluster.close();
  }

  @Test
  void follow_writesWhileMembersAndFollowersDie_eachPointIsWhatEtcdHad() throws Exception {
    Random random = new Random(Long.getLong("seed", 149));
    long lease = client.getLeaseClient().grant(600).get().getID();
    startFollower();
    awaitSaved();
    for (int round = 0; round < 6; round++) {
      change(random);
      switch (round % 3) {
        case 0 -> {
          // The writer is connected to a.
          String host = followedHost();
          lab.host(host).script("systemctl kill -s KILL etcd; systemctl stop etcd").orThrow();
          if (!host.equals("a")) {
            change(random);
          }
          // On a busy machine, the follower passes a host whose login is slow.
          awaitLine("Following .* from [^" + host + "]\\.");
          lab.host(host).script(START).orThrow();
        }
        case 1 -> {
          stopFollowers();
          change(random);
          startFollower();
        }
        default -> startFollower();
      }
      change(random);
      awaitSaved();
    }
    long late = client.getLeaseClient().grant(2 * 600).get().getID();
    for (long id : List.of(lease, late)) {
      client
          .getKVClient()
          .put(bytes("/leased/" + id), bytes("v"), PutOption.builder().withLeaseId(id).build())
          .get();
    }
    client.getKVClient().delete(bytes("/first")).get();
    RestorePoint last = awaitSaved();
    stopFollowers();

    assertThat(backups.list()).hasSize(1);
    List<Instant> times =
        statuses.stream()
            .flatMap(each -> each.saved().stream())
            .map(RestorePoint::time)
            .distinct()
            .toList();
    assertThat(times).hasSizeGreaterThan(6);
    for (Instant time : times) {
      try (OpenedBackup opened = backups.opener(last.backup()).key(TestSite.KEY).at(time).open()) {
        assertThat(opened.point().gap()).isEmpty();
        withSnapshot(
            opened,
            snapshot -> {
              assertThat(snapshot.contents().revision()).isEqualTo(opened.point().revision());
              Map<String, String> stored = new TreeMap<>();
              snapshot.forEachEntry(entry -> stored.put(entry.key(), Sha256.hex(entry.value())));
              assertThat(stored).isEqualTo(digests(all(client, opened.point().revision())));
            });
      }
    }
    try (OpenedBackup newest = backups.opener(last.backup()).key(TestSite.KEY).open()) {
      withSnapshot(
          newest,
          snapshot -> {
            for (String version : List.of("3.5.35", "3.6.16", LabPaths.ETCD_VERSION)) {
              requireServed(version, snapshot, late);
            }
          });
    }
  }

  @Test
  void follow_encryptionKeyChanges_noValueRestsOnABackupWithoutIt() throws Exception {
    configure("one", "MQ==");
    startFollower();
    put("/registry/secrets/n/s", "k8s:enc:aescbc:v1:one:first");
    RestorePoint first = awaitSaved();

    configure("two", "Mg==");
    long renamed = put("/registry/secrets/n/s", "k8s:enc:aescbc:v1:two:second");
    RestorePoint second = awaitSaved();
    configure("two", "Mw==");
    long replaced = put("/registry/secrets/n/s", "k8s:enc:aescbc:v1:two:third");
    RestorePoint third = awaitSaved();
    client.getKVClient().delete(bytes("/registry/secrets/n/s")).get();

    Map<String, RestorePoint> ends = backups.listing().newestPoints();
    assertThat(ends).containsOnlyKeys(first.backup(), second.backup(), third.backup());
    assertThat(requireNonNull(ends.get(first.backup())).revision()).isLessThan(renamed);
    assertThat(requireNonNull(ends.get(second.backup())).revision()).isLessThan(replaced);
  }

  @Test
  @Tag("long")
  void follow_compactionAndGapWhileItIsStopped_takesAFullBackupForEach() throws Exception {
    String nightly = backups.taker().take().backup().name();
    startFollower();
    assertThat(awaitSaved().backup()).isEqualTo(nightly);
    stopFollowers();
    put("/one", "v");
    client.getKVClient().compact(put("/two", "v")).get();
    startFollower();
    String second = awaitSaved().backup();
    put("/three", "v");
    awaitSaved();
    stopFollowers();
    try (Stream<Path> files = Files.list(folder.resolve("store/changes"))) {
      Files.delete(
          files
              .filter(file ->
                  SegmentName.parse(TestSite.name(file))
                      .orElseThrow()
                      .backup()
                      .toString()
                      .equals(second))
              .min(
                  Comparator.comparingLong(
                      file -> SegmentName.parse(TestSite.name(file)).orElseThrow().revision()))
              .orElseThrow());
    }
    put("/four", "v");
    startFollower();

    assertThat(awaitSaved().backup()).isNotIn(nightly, second);
    assertThat(lines)
        .anyMatch(line -> line.contains("has compacted"))
        .anyMatch(line -> line.contains("have a gap"));
    backups.verifier().key(TestSite.KEY).build().verify().orThrow();
  }

  /** Each member starts again from its files of before, with the same ids and URLs. */
  @Test
  @Tag("long")
  void follow_clusterGoesBackAndOnToTheSameRevisions_beginsAnotherChain() throws Exception {
    onAll(
        "systemctl stop etcd; rm -rf /root/kept; cp -a /var/lib/etcd /root/kept; systemctl start --no-block etcd");
    put("/fork", "before");
    startFollower();
    put("/fork", "first history");
    RestorePoint first = awaitSaved();
    stopFollowers();
    onAll("systemctl stop etcd");
    onAll(
        "rm -rf /var/lib/etcd/member; cp -a /root/kept/member /var/lib/etcd; systemctl start --no-block etcd");
    while (put("/fork", "second history") <= first.revision()) {
      put("/more", "v");
    }
    statuses.clear();
    startFollower();

    assertThat(awaitSaved().backup()).isNotEqualTo(first.backup());
    assertThat(backups.listing().newestPoints().get(first.backup())).isEqualTo(first);
  }

  @Test
  @Tag("long")
  void follow_newerBackupIsTaken_movesToIt() throws Exception {
    startFollower();
    awaitSaved();
    put("/between", "v");
    String nightly = backups.taker().take().backup().name();

    awaitLine("Following " + Pattern.quote(nightly) + ".*");
    put("/after", "v");

    assertThat(awaitSaved().backup()).isEqualTo(nightly);
    assertThat(backups.pruner().keep(1).build().prune()).hasSize(1);
    assertThat(backups.verifier().key(TestSite.KEY).build().verify().orThrow().pointAfterBackup())
        .isPresent();
  }

  @Test
  @Tag("long")
  void follow_memberFailsAndTheNextHostIsSilent_goesOnToTheThird() throws Exception {
    String ssh = "iptables -%s INPUT -p tcp --dport 22 -j DROP";
    startFollower();
    awaitSaved();
    lab.host("b").script(ssh.formatted("I")).orThrow();
    try {
      assertThat(followedHost()).isEqualTo("a");
      lab.host("a").script("systemctl restart etcd").orThrow();
      awaitLine("Following .* from c\\.");
    } finally {
      lab.host("b").script(ssh.formatted("D")).orThrow();
    }
    put("/after", "v");
    awaitSaved();
  }

  private void startFollower() {
    RunContext run =
        RunContext.builder()
            .listener(event -> {
              if (event instanceof Event.Line line) {
                lines.add(line.text());
              }
            })
            .build();
    BackupFollower follower =
        backups.follower().every(Duration.ofSeconds(1)).onStatus(statuses::add).build();
    followers.add(Thread.ofPlatform().start(() -> follower.follow(run)));
  }

  private void stopFollowers() throws InterruptedException {
    followers.forEach(Thread::interrupt);
    for (Thread follower : followers) {
      assertThat(follower.join(LIMIT)).isTrue();
    }
    followers.clear();
  }

  private String followedHost() {
    String last =
        lines.reversed().stream()
            .filter(line -> line.startsWith("Following"))
            .findFirst()
            .orElseThrow();
    lines.add("killed");
    return last.substring(last.length() - 2, last.length() - 1);
  }

  private void awaitLine(String pattern) {
    Await.until(
        pattern,
        LIMIT,
        () ->
            lines.reversed().stream()
                .takeWhile(line -> !line.equals("killed"))
                .anyMatch(line -> line.matches(pattern)));
  }

  /** {@return the first point that has all writes so far} */
  private RestorePoint awaitSaved() {
    long revision =
        untilAnswered(() -> client.getKVClient().get(bytes("/none"))).getHeader().getRevision();
    Supplier<Optional<RestorePoint>> saved =
        () ->
            statuses.stream()
                .flatMap(each -> each.saved().stream())
                .filter(point ->
                    point.revision() >= revision
                        && point
                            .time()
                            .isAfter(BackupName.parse(point.backup()).orElseThrow().time()))
                .reduce((_, later) -> later);
    Await.until("revision " + revision, LIMIT, () -> saved.get().isPresent());
    return saved.get().orElseThrow();
  }

  private void change(Random random) {
    KV kv = client.getKVClient();
    for (int i = 0; i < 60; i++) {
      ByteSequence key = bytes("/k/" + random.nextInt(5) + "/" + random.nextInt(40));
      byte[] content =
          new byte[random.nextInt(12) == 0 ? random.nextInt(900_000) : random.nextInt(3000)];
      random.nextBytes(content);
      ByteSequence value = ByteSequence.from(content);
      ByteSequence folderOfKeys = bytes("/k/" + random.nextInt(5));
      ByteSequence other = bytes("/txn/" + random.nextInt(9));
      Supplier<Future<?>> call =
          switch (random.nextInt(20)) {
            case 0 -> () -> kv.delete(folderOfKeys, DeleteOption.builder().isPrefix(true).build());
            case 1, 2, 3 -> () -> kv.delete(key);
            case 4, 5, 6 ->
                () ->
                    kv.txn()
                        .Then(
                            Op.put(other, value, PutOption.DEFAULT),
                            Op.delete(key, DeleteOption.DEFAULT),
                            Op.put(other.concat(key), key, PutOption.DEFAULT))
                        .commit();
            default -> () -> kv.put(key, value);
          };
      untilAnswered(call);
    }
  }

  private long put(String key, String value) {
    return untilAnswered(() -> client.getKVClient().put(bytes(key), bytes(value)))
        .getHeader()
        .getRevision();
  }

  private static <T> T untilAnswered(Supplier<Future<? extends T>> call) {
    List<T> answer = new ArrayList<>();
    Await.until(
        "etcd's answer",
        LIMIT,
        () -> {
          try {
            return answer.add(call.get().get(10, TimeUnit.SECONDS));
          } catch (ExecutionException | TimeoutException | InterruptedException notYet) {
            return false;
          }
        });
    return answer.getFirst();
  }

  private void configure(String name, String secret) {
    lab.hosts()
        .forEach(host ->
            host.write(
                "/etc/etcd/enc.yaml",
                CONFIGURATION.formatted(name, secret).getBytes(UTF_8),
                "0600"));
  }

  private void onAll(String script) {
    lab.hosts().forEach(host -> host.script(script).orThrow());
  }

  private static List<KeyValue> all(Client etcd, long revision) {
    GetOption all = GetOption.builder().isPrefix(true).withRevision(revision).build();
    return untilAnswered(() -> etcd.getKVClient().get(bytes("/"), all)).getKvs();
  }

  private static Map<String, String> digests(List<KeyValue> keys) {
    return keys.stream()
        .collect(
            Collectors.toMap(
                kv -> kv.getKey().toString(UTF_8), kv -> Sha256.hex(kv.getValue().getBytes())));
  }

  private static List<String> described(List<KeyValue> keys) {
    return keys.stream()
        .map(kv ->
            List.of(
                    kv.getKey().toString(UTF_8),
                    kv.getCreateRevision(),
                    kv.getModRevision(),
                    kv.getVersion(),
                    kv.getLease(),
                    Sha256.hex(kv.getValue().getBytes()))
                .toString())
        .toList();
  }

  /**
   * That etcd has the same keys, lets a lease take its key along, and can delete and defragment.
   */
  private void requireServed(String version, Snapshot snapshot, long lease) throws Exception {
    Path programs = LabPaths.etcd(version).resolve("usr/local/bin");
    Path data = folder.resolve("data-" + version);
    for (List<String> arguments :
        List.of(List.of("status"), List.of("restore", "--data-dir=" + data))) {
      List<String> command = new ArrayList<>(List.of(programs + "/etcdutl", "snapshot"));
      command.addAll(arguments);
      command.add(snapshot.file().toString());
      assertThat(new ProcessBuilder(command).inheritIO().start().waitFor())
          .as("%s", command)
          .isZero();
    }
    Process etcd =
        new ProcessBuilder(programs + "/etcd", "--data-dir=" + data, "--log-level=error")
            .inheritIO()
            .start();
    try (Client restored =
        Client.builder()
            .endpoints("http://localhost:2379")
            .maxInboundMessageSize(Integer.MAX_VALUE)
            .build()) {
      long revision = snapshot.contents().revision();
      assertThat(described(all(restored, 0))).isEqualTo(described(all(client, revision)));
      assertThat(restored.getKVClient().get(bytes("/none")).get().getHeader().getRevision())
          .isEqualTo(revision);
      assertThatThrownBy(() ->
              restored
                  .getKVClient()
                  .get(bytes("/none"), GetOption.builder().withRevision(revision - 1).build())
                  .get())
          .hasMessageContaining("compacted");
      assertThat(
              restored
                  .getLeaseClient()
                  .timeToLive(lease, LeaseOption.DEFAULT)
                  .get()
                  .getGrantedTTL())
          .isEqualTo(1200);
      restored.getLeaseClient().revoke(lease).get();
      assertThat(restored.getKVClient().get(bytes("/leased/" + lease)).get().getKvs()).isEmpty();
      long emptied =
          restored
              .getKVClient()
              .delete(bytes("/"), DeleteOption.builder().isPrefix(true).build())
              .get()
              .getHeader()
              .getRevision();
      restored
          .getKVClient()
          .compact(emptied, CompactOption.builder().withCompactPhysical(true).build())
          .get();
      restored.getMaintenanceClient().defragmentMember("http://localhost:2379").get();
    } finally {
      etcd.destroyForcibly().waitFor();
    }
  }

  private static void withSnapshot(OpenedBackup opened, ThrowingConsumer<Snapshot> check) {
    PrivateFolder scratch = ScratchFile.folder();
    try {
      check.accept(
          Snapshot.inspect(
              opened
                  .unpack(scratch, RunContext.builder().listener(EventListener.NONE).build())
                  .snapshot()));
    } finally {
      ScratchFile.remove(scratch);
    }
  }

  private static ByteSequence bytes(String text) {
    return ByteSequence.from(text, UTF_8);
  }
}

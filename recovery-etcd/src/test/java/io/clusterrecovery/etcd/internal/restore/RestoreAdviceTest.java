package io.clusterrecovery.etcd.internal.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.AdviceCalls;
import io.clusterrecovery.etcd.KubernetesBytes;
import io.clusterrecovery.etcd.PrintedInventory;
import io.clusterrecovery.etcd.QuorumRestorer;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.etcd.RecordingHost;
import io.clusterrecovery.etcd.SystemdEtcd;
import io.clusterrecovery.testkit.internal.etcdfiles.BoltBytes;
import io.clusterrecovery.testkit.internal.etcdfiles.EtcdBytes;
import io.clusterrecovery.testkit.internal.etcdfiles.ProtobufBytes;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Somebody does what each refusal of a restore advises, and plans again, until nothing is refused.
 */
class RestoreAdviceTest {
  private static final int ROUNDS = 4;
  private static final String ASKED_PORTS = "/dev/tcp/";
  private static final String FACTS = "etcd-restored";
  private static final String QUOTA = "ETCD_QUOTA_BACKEND_BYTES";

  /** Nothing listens at its client URL. */
  private static final String MEMBER =
      """
      {"id":1,"peerURLs":["https://10.0.0.10:2380"],"name":"%s","clientURLs":["http://127.0.0.1:1"]}\
      """;

  private static final AdviceCalls<Caller> ADVICE = new AdviceCalls<>();

  static {
    call("acceptSnapshotWithoutChecksum()", QuorumRestorerBuilder::acceptSnapshotWithoutChecksum);
    call("acceptMemberListOfSnapshot()", QuorumRestorerBuilder::acceptMemberListOfSnapshot);
    call("acceptNewPeerUrl()", QuorumRestorerBuilder::acceptNewPeerUrl);
    call("disarmNoSpaceAlarm()", QuorumRestorerBuilder::disarmNoSpaceAlarm);
    call("acceptSnapshotAge(…)", builder -> builder.acceptSnapshotAge(Duration.ofDays(4)));
    ADVICE.on("lost\\(\"([^\"]+)\"\\)", (caller, call) -> caller.lost.add(call.group(1)));
    ADVICE.on(
        "no member '([^']+)'.* Correct the name given with lost\\(…\\)",
        (caller, name) -> caller.lost.remove(name.group(1)));
    ADVICE.on(
        "no member '.*The members are (\\S+),.* Correct the name given with member\\(…\\)",
        (caller, name) -> caller.name = name.group(1));
    ADVICE.on(
        "has the addresses ([\\d.]+)\\..* give the peer URL with the new one",
        (caller, address) -> {
          caller.peer = "https://" + address.group(1) + ":2380";
          caller.facts("addresses=" + address.group(1), "resolved=" + address.group(1));
        });
    ADVICE.on(
        "--quota-backend-bytes=(\\d+) for etcd on that host",
        (caller, quota) -> caller.settings.put(QUOTA, quota.group(1)));
    ADVICE.on(
        "Give an etcdutl .* with tools\\(…\\)",
        (caller, tool) -> caller.method = caller.method.tools(caller.folder.resolve("s.db")));
    ADVICE.on(
        "Stop this process", (caller, host) -> caller.host.prints(PrintedInventory.PROCESSES, ""));
    ADVICE.on("Create it with the owner and mode", (caller, host) -> caller.facts("data=yes"));
    ADVICE.on("Free some space there", (caller, host) -> caller.facts("free=99999999999"));
    ADVICE.on(
        "Install bash, timeout and getent",
        (caller, host) -> caller.host.prints(ASKED_PORTS, "asked\n"));
    ADVICE.on(
        "Remove this setting", (caller, host) -> caller.settings.remove("ETCD_FORCE_NEW_CLUSTER"));
    ADVICE.on(
        "delete (\\S+), run 'systemctl daemon-reload'",
        (caller, file) -> caller.host.lacks(file.group(1)));
    ADVICE.on(
        "run 'ln -sT (\\S+) (\\S+)'. Remove the setting wal-dir",
        (caller, link) -> {
          assertThat(link.group(2)).isEqualTo("/var/lib/etcd/member/wal");
          caller.settings.remove("ETCD_WAL_DIR");
        });
  }

  @TempDir Path folder;

  static List<Arguments> situations() {
    return List.of(
        situation(
            "a copied database", Code.SNAPSHOT_WITHOUT_CHECKSUM, caller -> caller.checksum = false),
        situation(
            "etcd was started again without quorum",
            Code.QUORUM_UNKNOWN,
            caller -> caller.accepted.clear()),
        situation("nobody called lost", Code.QUORUM_UNKNOWN, caller -> caller.lost.clear()),
        situation(
            "a lost member by a wrong name",
            Code.MEMBER_UNKNOWN,
            caller -> {
              caller.lost.remove("m2");
              caller.lost.add("master-2");
            }),
        situation(
            "a lost member that etcd 3.5 has stored without a name",
            Code.MEMBER_UNKNOWN,
            caller ->
                caller.members.put(
                    "c",
                    "{\"id\":1,\"peerURLs\":[\"https://10.0.0.10:2380\"],\"isLearner\":true}")),
        situation(
            "the host has a new name",
            Code.MEMBER_MISMATCH,
            caller -> caller.peer = "https://n:2380"),
        situation(
            "the host has a new address",
            Code.NAME_RESOLUTION,
            caller -> caller.facts("addresses=10.0.0.99", "resolved=10.0.0.10")),
        situation(
            "an alarm NOSPACE in the snapshot",
            Code.ALARM_ACTIVE,
            caller -> caller.alarm = new ProtobufBytes().number(1, 0xabc).number(2, 1).done()),
        situation(
            "a database as large as the quota",
            Code.DATABASE_FULL,
            caller -> caller.settings.put(QUOTA, "1048576")),
        situation(
            "a snapshot of three days ago",
            Code.SNAPSHOT_TOO_OLD,
            caller -> caller.changed = Instant.now().minus(Duration.ofDays(3))),
        situation(
            "a restore on another host has stopped this etcd",
            Code.ETCD_CONFIG_UNSUPPORTED,
            caller ->
                caller.host.holds(
                    "/etc/systemd/system/etcd.service.d/10-cluster-recovery-fence.conf", "")),
        situation(
            "a host without a tool", Code.TOOL_MISSING, caller -> caller.facts("tool=", "bump=no")),
        situation(
            "an API server that somebody has started by hand",
            Code.STALE_CACHE,
            caller -> {
              caller.facts("bump=no");
              caller.host.prints(
                  PrintedInventory.PROCESSES, PrintedInventory.process("/usr/bin/kube-apiserver"));
            }),
        situation(
            "a host that cannot ask ports",
            Code.TOOL_MISSING,
            caller -> caller.host.prints(ASKED_PORTS, "")),
        situation(
            "no data directory",
            Code.ETCD_CONFIG_UNSUPPORTED,
            caller -> caller.facts("data=no", "member=no")),
        situation("a full disk", Code.DISK_FULL, caller -> caller.facts("free=1000")),
        situation(
            "etcd's log elsewhere",
            Code.ETCD_CONFIG_UNSUPPORTED,
            caller -> caller.settings.put("ETCD_WAL_DIR", "/fast/wal")),
        situation(
            "a setting left over from a restore by hand",
            Code.ETCD_CONFIG_UNSUPPORTED,
            caller -> caller.settings.put("ETCD_FORCE_NEW_CLUSTER", "true")));
  }

  @ParameterizedTest(name = "{0}: {1}")
  @MethodSource("situations")
  void plan_afterAllThatIsAdvised_refusesNothing(
      String situation, Code code, Consumer<Caller> given) throws Exception {
    Caller caller = new Caller(folder);
    Plan before = caller.plan();
    assertThat(before.refusals()).as("without " + situation).isEmpty();
    assertThat(before.notes()).anyMatch(note -> note.endsWith("use holdControllers()."));
    given.accept(caller);
    List<Refusal> refusals = caller.plan().refusals();
    assertThat(refusals).as(refusals.toString()).extracting(Refusal::code).contains(code);

    for (int round = 0; round < ROUNDS && !refusals.isEmpty(); round++) {
      refusals.forEach(refusal -> ADVICE.follow(refusal, caller));
      refusals = caller.plan().refusals();
    }

    assertThat(refusals).isEmpty();
  }

  private static Arguments situation(String situation, Code code, Consumer<Caller> given) {
    return Arguments.of(situation, code, given);
  }

  private static void call(String call, Consumer<QuorumRestorerBuilder> setter) {
    ADVICE.on(Pattern.quote(call), (caller, said) -> caller.accepted.put(call, setter));
  }

  /** Somebody with a survivor of three whose plan refuses nothing, until something is changed. */
  static final class Caller {
    private final Path folder;
    private final Map<String, String> members = new LinkedHashMap<>();
    private final Map<String, String> settings = new LinkedHashMap<>();
    private final Set<String> lost = new LinkedHashSet<>(List.of("m1", "m2"));
    private final Map<String, Consumer<QuorumRestorerBuilder>> accepted = new LinkedHashMap<>();
    private final RecordingHost host = QuorumRestorerTest.survivor("m0");
    private SystemdEtcd method = SystemdEtcd.unit("etcd");
    private String name = "m0";
    private String peer = "https://10.0.0.10:2380";
    private boolean checksum = true;
    private byte[] alarm = {};
    private Instant changed = Instant.now();

    Caller(Path folder) {
      this.folder = folder;
      members.putAll(
          Map.of(
              "a",
              MEMBER.formatted("m0"),
              "b",
              MEMBER.formatted("m1"),
              "c",
              MEMBER.formatted("m2")));

      settings.put("ETCD_NAME", "m0");
      settings.put("ETCD_DATA_DIR", "/var/lib/etcd");
      accepted.put("", QuorumRestorerBuilder::acceptMemberListOfSnapshot);
    }

    void facts(String... lines) {
      host.prints(FACTS, QuorumRestorerTest.facts(lines));
    }

    Plan plan() throws Exception {
      host.holds(
          "/etc/etcd.env",
          String.join(
              "\n",
              settings.entrySet().stream().map(e -> e.getKey() + "=" + e.getValue()).toList()));
      QuorumRestorerBuilder builder =
          QuorumRestorer.on(host)
              .etcd(QuorumRestorerTest.silent())
              .fromSnapshot(snapshot())
              .member(name, URI.create(peer))
              .method(method);
      lost.forEach(builder::lost);
      accepted.values().forEach(setter -> setter.accept(builder));
      return builder.build().plan();
    }

    private Path snapshot() throws Exception {
      EtcdBytes database =
          new EtcdBytes()
              .members(members)
              .put(
                  2,
                  "/registry/namespaces/kube-system",
                  KubernetesBytes.namespace("uid-1", changed));
      if (alarm.length > 0) {
        database.alarm(alarm);
      }
      byte[] whole = BoltBytes.withTrailer(database.done());
      return Files.write(
          folder.resolve("s.db"), checksum ? whole : Arrays.copyOf(whole, whole.length - 32));
    }
  }
}

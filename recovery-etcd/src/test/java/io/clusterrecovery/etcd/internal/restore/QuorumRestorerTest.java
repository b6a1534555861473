package io.clusterrecovery.etcd.internal.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.clusterrecovery.Clock;
import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Testimony;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.MemberExpander;
import io.clusterrecovery.etcd.QuorumRestorer;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.etcd.RecordingHost;
import io.clusterrecovery.etcd.RestoreResult;
import io.clusterrecovery.etcd.SystemdEtcd;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.FakeEtcd;
import io.clusterrecovery.etcd.internal.snapshot.SnapshotInspection;
import io.clusterrecovery.internal.shared.host.HostPrograms;
import io.clusterrecovery.internal.shared.host.HostWrites;
import io.clusterrecovery.testkit.internal.etcdfiles.BoltBytes;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class QuorumRestorerTest {
  private static final URI PEER = URI.create("https://m0.test:2380");
  private static final Pattern WRITES =
      Pattern.compile(
          "(?<!-)\\b(rm|mv|cp|mkdir|rmdir|chmod|chown|tee|touch|dd|ln|kill|truncate|sync)\\b"
              + "|systemctl (?!show |cat |list-)|(?<![0-9<-])>(?!&)");

  @TempDir Path folder;
  private RecordingHost host = new RecordingHost("10.0.0.10");
  private Path snapshot = Path.of("unset");

  @BeforeEach
  void clusterOfThree() throws Exception {
    byte[] bytes =
        BoltBytes.written(
            Map.of(
                "a", BoltBytes.member("m0", "127.0.0.1"),
                "b", BoltBytes.member("m1", "127.0.0.1"),
                "c", BoltBytes.member("m2", "127.0.0.1")));
    snapshot = Files.write(folder.resolve("s.db"), BoltBytes.withTrailer(bytes));
    host = survivor("m0");
  }

  @Test
  void act_anotherRunHasBegunSinceThePreparation_isRefusedUntilANewPlan() {
    RunContext run = RunContext.standalone();
    QuorumRestorer restorer = restorer("127.0.0.1").lost("m1", "m2").build();
    Prepared<RestoreResult> prepared = restorer.prepare(run);
    host.prints("how=BEGUN", "2026-11-23T00:00:00Z DONE theirs\n");

    assertThat(catchThrowableOfType(RefusedException.class, () -> prepared.act().apply(run)).code())
        .isEqualTo(Code.PLAN_DRIFTED);
    assertNothingTouched();
    assertThat(restorer.plan().refusals()).isEmpty();
  }

  @Test
  void restore_refused_touchesNothing() {
    RefusedException refused =
        catchThrowableOfType(RefusedException.class, () -> restorer().build().restore());

    assertThat(refused.refusals())
        .extracting(Refusal::code)
        .contains(Code.QUORUM_UNKNOWN)
        .doesNotContain(Code.UNEXPECTED);
    assertNothingTouched();
  }

  @Test
  void restore_anotherOperatorHoldsTheHost_isToldWhoAndTouchesNothing() {
    host.holds(
        "/var/lib/cluster-recovery/lock",
        "{\"run\":\"theirs\",\"owner\":\"bob@desk\",\"machine\":\"desk\",\"process\":\"1\","
            + "\"since\":\"2026-11-23T00:00:00Z\",\"journal\":\"/home/bob/journal\"}");
    QuorumRestorer restorer = restorer("127.0.0.1").lost("m1", "m2").build();

    assertThatThrownBy(restorer::restore)
        .isInstanceOf(RefusedException.class)
        .hasMessageContaining(
            "HOST_LOCKED: 10.0.0.10 is locked by bob@desk since 2026-11-23T00:00:00Z, for run"
                + " theirs (journal /home/bob/journal).");
    assertNothingTouched();
  }

  @Test
  void plan_ofALostCluster_listsEveryChangeAndTouchesNothing() {
    Plan plan = restorer("127.0.0.1").lost("m1", "m2").build().plan();

    assertThat(plan.refusals()).isEmpty();
    assertThat(plan.changes())
        .extracting(c -> c.id().replaceAll("@.*", ""))
        .containsExactly(
            "restore/copy-snapshot",
            "restore/restore-aside",
            "restore/stop",
            "restore/move-aside",
            "restore/move-in",
            "restore/start");
    assertThat(plan.details())
        .contains("copy the snapshot", "2 of 3 voters lost")
        .as("an etcd without Kubernetes")
        .doesNotContain("holdControllers()");
    assertNothingTouched();
  }

  @Test
  void plan_wrongNameAndWrongUrl_refusesBothAtOnce() {
    Plan plan = restorer().lost("m1", "nobody").build().plan();

    assertThat(plan.refusals())
        .extracting(Refusal::code)
        .contains(Code.MEMBER_MISMATCH, Code.MEMBER_UNKNOWN, Code.QUORUM_UNKNOWN);
    assertThat(plan.changes()).isEmpty();
    assertNothingTouched();
  }

  @Test
  void plan_snapshotMissing_refusesWithoutAskingTheHost() {
    Plan plan = settings("127.0.0.1").fromSnapshot(folder.resolve("missing")).build().plan();

    assertThat(plan.refusals()).extracting(Refusal::code).containsExactly(Code.SNAPSHOT_UNREADABLE);
    assertNothingTouched();
  }

  @Test
  void plan_snapshotWithoutChecksum_refusesUntilForced() throws Exception {
    byte[] whole = Files.readAllBytes(snapshot);
    Path copied =
        Files.write(folder.resolve("db"), java.util.Arrays.copyOf(whole, whole.length - 32));

    assertThat(
            settings("127.0.0.1").lost("m1", "m2").fromSnapshot(copied).build().plan().refusals())
        .extracting(Refusal::code)
        .containsExactly(Code.SNAPSHOT_WITHOUT_CHECKSUM);
    Plan forced =
        settings("127.0.0.1")
            .lost("m1", "m2")
            .fromSnapshot(copied)
            .acceptSnapshotWithoutChecksum()
            .build()
            .plan();
    assertThat(forced.refusals()).isEmpty();
    assertThat(forced.forced())
        .containsExactly("acceptSnapshotWithoutChecksum()", "acceptMemberListOfSnapshot()");
  }

  @Test
  void plan_hostWithAForcing_showsIt() {
    host.forcing("rebuilt(SHA256:a) of 10.0.0.10");
    RecordingHost other = new RecordingHost("10.0.0.11").forcing("rebuilt(SHA256:b) of 10.0.0.11");

    assertThat(restorer().memberHost("m1", other).build().plan().forced())
        .containsExactly(
            "acceptMemberListOfSnapshot()",
            "rebuilt(SHA256:a) of 10.0.0.10",
            "rebuilt(SHA256:b) of 10.0.0.11");
  }

  @Test
  void plan_etcdReadyButEndpointSilent_refuses() {
    host.prints("systemctl show", unit("active"));

    assertOnlyRefusal(Code.ETCD_UNREACHABLE);
  }

  @Test
  void plan_etcdAnswersOnlyAfterTheHostWasChecked_looksAgain() {
    host.prints("systemctl show", unit("active"));
    FakeEtcd etcd = new FakeEtcd(Clock.system());
    etcd.atEachCall =
        () -> {
          if (host.commands().stream().noneMatch(line -> line.contains("etcd-restored"))) {
            throw EtcdCallException.noAnswer(PEER, "call", "timed out");
          }
        };

    Plan plan =
        QuorumRestorer.on(host)
            .etcd(etcd.cluster())
            .member("m0", PEER)
            .method(SystemdEtcd.unit("etcd"))
            .fromSnapshot(snapshot)
            .build()
            .plan();

    // Only its answer shows that this etcd has quorum.
    assertThat(plan.refusals())
        .extracting(Refusal::code)
        .contains(Code.QUORUM_IS_THERE)
        .doesNotContain(Code.ETCD_UNREACHABLE);
  }

  @ParameterizedTest
  @CsvSource({"'', 0", "changed=/etc/systemd/system/etcd.service, 1"})
  void plan_allUnitsNeedAReload_refusesOnlyIfEtcdsFilesHaveChanged(String line, int refusals) {
    host.prints(
        "systemctl show",
        unit("inactive") + "NeedDaemonReload=yes\nall-outdated=yes\n" + line + "\n");

    assertThat(restorer("127.0.0.1").lost("m1", "m2").build().plan().refusals()).hasSize(refusals);
  }

  @Test
  void plan_unitWasEditedAndNotLoaded_refuses() {
    host.prints("systemctl show", unit("inactive") + "NeedDaemonReload=yes\n");

    assertThat(restorer("127.0.0.1").lost("m1", "m2").build().plan().refusals())
        .singleElement()
        .asString()
        .contains("changed on disk", "systemctl daemon-reload");
  }

  @Test
  void plan_earlierRestoresOnAnyHost_bumpsAboveTheHighest() {
    String record = "{\"run\":\"r\",\"revision\":1000000042}\n\n";
    host.prints("restored-revision; do", record + "2000000007\n");
    RecordingHost other =
        new RecordingHost("10.0.0.11")
            .prints(" sh open-logs=", "looked\n")
            .prints("restored-revision; do", "3000000001\n");

    assertThat(restorer("127.0.0.1").lost("m1", "m2").build().plan().details())
        .contains("starts at revision 3000000007");
    assertThat(restorer("127.0.0.1").lost("m2").memberHost("m1", other).build().plan().details())
        .contains("starts at revision 4000000001");
  }

  @Test
  void plan_withWitnesses_printsEachTestimonyAndEndsWithTheTask() {
    Plan plan =
        restorer("127.0.0.1")
            .lost("m1", "m2")
            .memberAt("m1", new Master("m1", "127.0.0.11"))
            .witness(_ -> Testimony.off("BMC"))
            .witness(_ -> Testimony.unknown("EC2").because("access denied"))
            .witness(_ -> Testimony.unknown("ELB"))
            .build()
            .plan();

    assertThat(plan.toString())
        .contains("witness  m1, BMC: off", "witness  m1: unknown to EC2 and ELB")
        .doesNotContain("EC2: unknown")
        .contains("WARNING: m1 is off, but can be switched on.")
        .contains("What remains to do:\n  - Keep the old hosts of m1 and m2 off");
    assertThat(plan.details()).contains("m1, EC2: unknown (access denied)");
  }

  @Test
  void plan_witnessThatDoesNotKnowForAnotherReason_keepsItsFingerprint() {
    Function<Testimony, String> fingerprint =
        said ->
            restorer("127.0.0.1")
                .lost("m1", "m2")
                .memberAt("m1", new Master("m1", "127.0.0.11"))
                .witness(_ -> said)
                .build()
                .plan()
                .fingerprint();

    assertThat(fingerprint.apply(Testimony.unknown("ELB").because("no answer in time")))
        .isEqualTo(fingerprint.apply(Testimony.unknown("ELB").because("the target is unhealthy")))
        .isNotEqualTo(fingerprint.apply(Testimony.off("ELB")));
  }

  @Test
  void plan_toolThatCannotBump_warnsAndLeavesATask() {
    host.prints("etcd-restored", facts("bump=no"));

    Plan plan = restorer("127.0.0.1").lost("m1", "m2").build().plan();

    assertThat(plan.warnings())
        .anyMatch(warning -> warning.contains("not known to bump revisions"));
    assertThat(plan.remaining()).contains("Restart the programs that watch this etcd.");
  }

  @Test
  void plan_factsOfTheHostThatCannotBeRead_refuses() {
    host.fails("etcd-restored", 1);

    assertOnlyRefusal(Code.COMMAND_FAILED);
  }

  @Test
  void plan_twiceInRunsOfTheirOwn_isEqual() {
    QuorumRestorer restorer = restorer("127.0.0.1").lost("m1", "m2").build();

    assertThat(restorer.plan()).isEqualTo(restorer.plan());
  }

  @Test
  void plan_etcdSilentAndTheSnapshotsListNotAccepted_isUnknown() {
    Plan plan =
        QuorumRestorer.on(host)
            .etcd(silent())
            .fromSnapshot(snapshot)
            .member("m0", URI.create("https://127.0.0.1:2380"))
            .lost("m1", "m2")
            .method(SystemdEtcd.unit("etcd"))
            .build()
            .plan();

    assertThat(plan.refusals()).extracting(Refusal::code).containsExactly(Code.QUORUM_UNKNOWN);
    assertThat(plan.details()).contains("acceptMemberListOfSnapshot()");
    assertNothingTouched();
  }

  @Test
  void plan_hostThatCannotAskPeerPorts_refuses() {
    host.prints("/dev/tcp/", "");

    assertOnlyRefusal(Code.TOOL_MISSING);
  }

  @Test
  void memory_ofARunBegunWithAnotherSnapshot_refuses() {
    RestoreCheckpoint memory = new RestoreCheckpoint("another", List.of(), false, null);

    assertThat(
            memory.refusals(
                new RestoreSource.FromSnapshot(SnapshotInspection.of(snapshot, hashed -> {}))))
        .extracting(Refusal::code)
        .containsExactly(Code.PLAN_DRIFTED);
  }

  @Test
  void build_settingMissing_namesIt() {
    assertThatThrownBy(() -> QuorumRestorer.on(host).build())
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("etcd(cluster)");
  }

  @Test
  void build_survivorCalledLost_isRefused() {
    assertThatThrownBy(() -> restorer().lost("m0").build())
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("m0");
  }

  @Test
  void setter_secondCall_namesTheValueHeld() {
    assertThatThrownBy(() -> restorer().fromSnapshot(Path.of("other.db")))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining(snapshot.toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"PT0S", "PT-1S"})
  void limits_notPositive_areRefusedAtTheSetter(Duration limit) {
    assertThatThrownBy(() -> restorer().healthyLimit(limit))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> MemberExpander.on(silent()).syncLimit(limit))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> EtcdCluster.at(URI.create("http://a:1")).callLimit(limit))
        .isInstanceOf(IllegalArgumentException.class);
  }

  private void assertOnlyRefusal(Code code) {
    assertThat(restorer("127.0.0.1").lost("m1", "m2").build().plan().refusals())
        .extracting(Refusal::code)
        .containsExactly(code);
    assertNothingTouched();
  }

  private void assertNothingTouched() {
    assertThat(host.changes()).isEmpty();
    assertThat(host.commands())
        // It writes and removes a trial file, on a disk that shows no free space.
        .filteredOn(c -> !c.contains(HostWrites.SCRIPT_NAME))
        .map(c -> c.replace(String.join(" ", HostPrograms.ARGUMENTS), ""))
        .allSatisfy(
            c -> assertThat(c.replaceAll("2?> ?/dev/null", "")).doesNotContainPattern(WRITES));
  }

  private QuorumRestorerBuilder restorer() {
    return restorer("m0.test");
  }

  private QuorumRestorerBuilder restorer(String peerHost) {
    return settings(peerHost).fromSnapshot(snapshot);
  }

  private QuorumRestorerBuilder settings(String peerHost) {
    return QuorumRestorer.on(host)
        .etcd(silent())
        .acceptMemberListOfSnapshot()
        .member("m0", URI.create(PEER.toString().replace("m0.test", peerHost)))
        .method(SystemdEtcd.unit("etcd"));
  }

  /** A host with etcd under systemd, which does not run. */
  static RecordingHost survivor(String member) {
    return new RecordingHost("10.0.0.10")
        .prints(" sh open-logs=", "data\nlog data host etcd \nlooked\n")
        .prints("/dev/tcp/", "asked\n")
        .prints("systemctl show", unit("inactive"))
        .prints("etcd-restored", facts())
        .holds("/etc/etcd.env", "ETCD_NAME=%s\nETCD_DATA_DIR=/var/lib/etcd\n".formatted(member));
  }

  /** Nothing listens on port 1. */
  static EtcdCluster silent() {
    return EtcdCluster.at(URI.create("http://127.0.0.1:1"))
        .callLimit(Duration.ofSeconds(3))
        .build();
  }

  private static String unit(String state) {
    return """
    LoadState=loaded
    ActiveState=%s
    ExecStart={ path=/usr/local/bin/etcd ; argv[]=/usr/local/bin/etcd ; ignore_errors=no }
    EnvironmentFiles=/etc/etcd.env (ignore_errors=no)
    """
        .formatted(state);
  }

  /** The host's answers; each line given takes the place of the one with its name. */
  static String facts(String... changed) {
    Map<String, String> facts = new LinkedHashMap<>();
    List.of(
            "data=yes",
            "owner=root:root",
            "member=yes",
            "device=1",
            "run_device=1",
            "free=99999999999",
            "run_free=99999999999",
            "addresses=10.0.0.10",
            "resolved=10.0.0.10",
            "tool=/usr/local/bin/etcdutl",
            "bump=yes",
            "looked=yes")
        .forEach(line -> facts.put(line.replaceFirst("=.*", ""), line));
    List.of(changed).forEach(line -> facts.put(line.replaceFirst("=.*", ""), line));
    return String.join("\n", facts.values()) + "\n";
  }
}

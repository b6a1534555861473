package io.clusterrecovery.etcd.internal.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.QuorumRestorer;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.etcd.SystemdEtcd;
import io.clusterrecovery.testkit.internal.etcdfiles.BoltBytes;
import io.clusterrecovery.testkit.internal.etcdfiles.EtcdBytes;
import io.clusterrecovery.testkit.internal.etcdfiles.ProtobufBytes;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plans for snapshots as clusters in the field have them. */
class FieldSnapshotsTest {

  /** etcd 3.5.1 to 3.5.19 writes a member that joins like this, and never again. */
  private static final String JOINED =
      "{\"id\":1,\"peerURLs\":[\"https://%s:2380\"],\"isLearner\":true}";

  @TempDir Path folder;

  /** master-1 has founded the cluster; the others have joined it, as kubeadm does it. */
  @ParameterizedTest
  @CsvSource({"master-1, 127.0.0.1", "master-2, 127.0.0.2", "master-3, 127.0.0.3"})
  void plan_membersStoredWithoutAName_restoresOnEachMaster(String name, String address)
      throws Exception {
    byte[] joined =
        BoltBytes.written(
            Map.of(
                "a1", BoltBytes.member("master-1", "127.0.0.1"),
                "a2", JOINED.formatted("127.0.0.2"),
                "a3", JOINED.formatted("127.0.0.3")));
    String[] others =
        Stream.of("master-1", "a2", "a3")
            .filter(other -> !other.equals(name) && !other.equals("a" + name.charAt(7)))
            .toArray(String[]::new);

    Plan plan = settings(name, address, joined).lost(others).build().plan();

    assertThat(plan.refusals()).isEmpty();
    assertThat(plan.details())
        .contains("2 of 3 voters lost", "(without a name, at https://127.0.0.")
        .doesNotContain(", ,", " ()", "''");
  }

  @Test
  void plan_lostMemberCalledByANameThatIsNotStored_saysHowToCallIt() throws Exception {
    byte[] joined =
        BoltBytes.written(
            Map.of(
                "a1", BoltBytes.member("master-1", "127.0.0.1"),
                "a2", JOINED.formatted("127.0.0.2")));

    assertThat(settings("master-1", "127.0.0.1", joined).lost("master-2").build().plan().refusals())
        .filteredOn(refusal -> refusal.code() == Code.MEMBER_UNKNOWN)
        .singleElement()
        .satisfies(r -> assertThat(r.found()).contains("a2 (without a name, at https://127.0.0.2"))
        .satisfies(r -> assertThat(r.next()).contains("by its id"));
  }

  @Test
  void plan_hostNameWithAnUnderscore_isLikeAnyOther() throws Exception {
    String member = "{\"peerURLs\":[\"https://k8s_master_%1$s:2380\"],\"name\":\"master-%1$s\"}";
    byte[] named =
        BoltBytes.written(
            Map.of(
                "a1", member.formatted(1), "a2", member.formatted(2), "a3", member.formatted(3)));

    Plan plan =
        settings("master-1", "k8s_master_1", named).lost("master-2", "master-3").build().plan();

    assertThat(plan.refusals()).isEmpty();
    assertThat(plan.details()).contains("2 of 3 voters lost");
  }

  @Test
  void plan_alarmNoSpace_isRefusedUntilItIsToBeDisarmed() throws Exception {
    byte[] alarmed =
        new EtcdBytes().alarm(new ProtobufBytes().number(1, 0xabc).number(2, 1).done()).done();

    assertThat(settings("m0", "m0.test", alarmed).build().plan().refusals())
        .filteredOn(refusal -> refusal.code() == Code.ALARM_ACTIVE)
        .singleElement()
        .satisfies(r -> assertThat(r.found()).contains("NOSPACE of abc"))
        .satisfies(r -> assertThat(r.next()).contains("disarmNoSpaceAlarm()"));
    Plan forced = settings("m0", "m0.test", alarmed).disarmNoSpaceAlarm().build().plan();
    assertThat(forced.refusals()).extracting(Refusal::code).doesNotContain(Code.ALARM_ACTIVE);
    assertThat(forced.forced()).contains("disarmNoSpaceAlarm()");
  }

  @Test
  void plan_snapshotWithoutAWrite_isRefused() throws Exception {
    byte[] blank = BoltBytes.etcd(Map.of("a1", BoltBytes.member("m0", "m0.test")));

    assertThat(settings("m0", "m0.test", blank).build().plan().refusals())
        .extracting(Refusal::code)
        .contains(Code.ETCD_DATA_LOST);
  }

  @Test
  void plan_usersOfItsOwnAndNoCertificate_isRefused() throws Exception {
    byte[] users =
        Files.readAllBytes(
            Path.of(
                FieldSnapshotsTest.class
                    .getResource("/io/clusterrecovery/etcd/internal/serving/auth.db")
                    .toURI()));
    Path snapshot = Files.write(folder.resolve("auth.db"), users);

    assertThat(settings("a", "etcd-0.lab.test").fromSnapshot(snapshot).build().plan().refusals())
        .filteredOn(refusal -> refusal.code() == Code.ETCD_ACCESS_DENIED)
        .singleElement()
        .satisfies(r -> assertThat(r.found()).contains("(root)", "no certificate"));
  }

  private QuorumRestorerBuilder settings(String name, String address, byte[] database)
      throws Exception {
    Path snapshot = Files.write(folder.resolve("s.db"), BoltBytes.withTrailer(database));
    return settings(name, address).fromSnapshot(snapshot);
  }

  private static QuorumRestorerBuilder settings(String name, String address) {
    return QuorumRestorer.on(QuorumRestorerTest.survivor(name))
        .etcd(QuorumRestorerTest.silent())
        .acceptMemberListOfSnapshot()
        .member(name, URI.create("https://" + address + ":2380"))
        .method(SystemdEtcd.unit("etcd"));
  }
}

package io.clusterrecovery.etcd.internal.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.ClusterIdentity;
import io.clusterrecovery.etcd.EncryptedBy;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.KubernetesContents;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.SnapshotFixture;
import io.clusterrecovery.etcd.internal.client.FakeEtcd;
import io.clusterrecovery.etcd.internal.memberdata.HostDatabase;
import io.clusterrecovery.etcd.internal.memberdata.SurvivorData;
import io.clusterrecovery.etcd.internal.serving.ServingState;
import io.clusterrecovery.etcd.internal.snapshot.InspectedSnapshot;
import io.clusterrecovery.etcd.internal.voters.StoredMembers;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SnapshotFitTest {
  private static final StoredMembers NOBODY =
      new StoredMembers(List.of(), Set.of(), Optional.empty(), Optional.empty(), "");

  private static final Instant NOW = Instant.parse("2026-11-25T12:00:00Z");

  /** An empty column: the identity is not known. */
  @ParameterizedTest
  @CsvSource({
    "uid-1, uid-1, false",
    "uid-1, uid-2, true",
    ", uid-1, true",
    "uid-1, , false",
    ", , false"
  })
  void otherCluster_bySnapshotAndSurvivor(
      @Nullable String snapshot, @Nullable String survivor, boolean refused) {
    Optional<Refusal> refusal = SnapshotFit.otherCluster(inspected(snapshot), own(survivor));

    assertThat(refusal.isPresent()).isEqualTo(refused);
    refusal.ifPresent(r -> assertThat(r.code()).isEqualTo(Code.SNAPSHOT_OF_OTHER_CLUSTER));
  }

  /** The survivor's data tells the one that it comes upon first. Its prefix does not matter. */
  @ParameterizedTest
  @CsvSource({"uid-1, false", "uid-2, false", "uid-3, true"})
  void otherCluster_severalInOneEtcd_eachIsKnown(String survivor, boolean refused) {
    InspectedSnapshot shared =
        new InspectedSnapshot(
            SnapshotFixture.whole("00"),
            List.of(
                new ClusterIdentity("/registry", "uid-1"),
                new ClusterIdentity("/registry-prod", "uid-2")),
            ServingState.NEW,
            true);

    assertThat(SnapshotFit.otherCluster(shared, own(survivor)).isPresent()).isEqualTo(refused);
  }

  @ParameterizedTest
  @CsvSource({
    "uid-2, a, a, PT1H, true",
    "uid-1, a, a, PT1H, false",
    "uid-2, a b, a, PT1H, false",
    "uid-2, a, b, PT1H, false",
    "uid-2, a, a, -PT1H, false"
  })
  void foundedAnew_needsALoneListedMemberOfAYoungerCluster(
      String uid, String members, String listed, Duration later, boolean founded) {
    Snapshot snapshot =
        SnapshotFixture.holding(
            new KubernetesContents(identity("uid-1"), Optional.of(NOW), List.of()), member(listed));
    StoredMembers stored =
        new StoredMembers(
            Stream.of(members.split(" ", -1)).map(SnapshotFitTest::member).toList(),
            Set.of(),
            Optional.empty(),
            Optional.empty(),
            "");
    SurvivorData own =
        new SurvivorData.Read(
            new HostDatabase(
                stored,
                identity(uid),
                Optional.of(NOW.plus(later)),
                120,
                130,
                0,
                0,
                ServingState.NEW),
            "/var/lib/etcd");

    assertThat(
            SnapshotFit.foundedAnew(
                    SnapshotFixture.inspected(snapshot), own, member("a").peerUrls().get(0))
                .isPresent())
        .isEqualTo(founded);
  }

  @Test
  void otherCluster_survivorsDataNotKnown_isLeftToTheMembers() {
    assertThat(
            SnapshotFit.otherCluster(inspected("uid-1"), new SurvivorData.Unread("no such file")))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "PT1H, , false",
    "PT24H, , false",
    "PT24H1S, , true",
    "PT24H1S, PT25H, false",
    "PT30M, PT10M, true",
    "-PT1H, , false"
  })
  void tooOld_byAgeAndWhatWasAccepted(Duration age, @Nullable Duration accepted, boolean refused) {
    Snapshot snapshot = with(null, NOW.minus(age), List.of());

    Optional<Refusal> refusal = SnapshotFit.tooOld(snapshot, NOW, Optional.ofNullable(accepted));

    assertThat(refusal.isPresent()).isEqualTo(refused);
    refusal.ifPresent(r -> assertThat(r.code()).isEqualTo(Code.SNAPSHOT_TOO_OLD));
    refusal.ifPresent(r -> assertThat(r.next()).contains("acceptSnapshotAge(…)"));
  }

  @Test
  void tooOld_allEncrypted_isRefusedUntilAnAgeIsAccepted() {
    Snapshot hidden = with(null, null, List.of(new EncryptedBy("aescbc", "v1", "key1", 9)));

    assertThat(SnapshotFit.tooOld(hidden, NOW, Optional.empty()))
        .hasValueSatisfying(r -> assertThat(r.found()).contains("its age is unknown"));
    assertThat(SnapshotFit.tooOld(hidden, NOW, Optional.of(Duration.ofDays(9)))).isEmpty();
  }

  @Test
  void tooOld_withoutKubernetes_isNotAsked() {
    assertThat(SnapshotFit.tooOld(with(null, null, List.of()), NOW, Optional.empty())).isEmpty();
  }

  @Test
  void tell_read_namesClusterAndProgress() {
    assertThat(told(own("uid-1")))
        .contains(
            "kube-system has the uid uid-1 (objects below /registry)",
            "revision 120, raft index 130");
  }

  @Test
  void tell_unread_saysWhy() {
    assertThat(told(new SurvivorData.Unread("no such file")))
        .contains("unknown, because its data could not be read", "no such file");
  }

  private static String told(SurvivorData data) {
    Plan.Builder plan = Plan.of("restore", "host");
    data.tell(plan);
    return plan.build().details();
  }

  private static SurvivorData own(@Nullable String uid) {
    return new SurvivorData.Read(
        new HostDatabase(NOBODY, identity(uid), Optional.empty(), 120, 130, 0, 0, ServingState.NEW),
        "/var/lib/etcd");
  }

  private static Optional<ClusterIdentity> identity(@Nullable String uid) {
    return Optional.ofNullable(uid).map(known -> new ClusterIdentity("/registry", known));
  }

  private static InspectedSnapshot inspected(@Nullable String uid) {
    return SnapshotFixture.inspected(with(identity(uid).orElse(null), null, List.of()));
  }

  private static Snapshot with(
      @Nullable ClusterIdentity identity, @Nullable Instant newest, List<EncryptedBy> encryption) {
    return SnapshotFixture.holding(
        new KubernetesContents(
            Optional.ofNullable(identity), Optional.ofNullable(newest), encryption));
  }

  private static EtcdMember member(String name) {
    return FakeEtcd.member(name, name, EtcdMember.Role.VOTER);
  }
}

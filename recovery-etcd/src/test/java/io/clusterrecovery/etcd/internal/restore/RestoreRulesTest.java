package io.clusterrecovery.etcd.internal.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.SnapshotFixture;
import io.clusterrecovery.etcd.internal.client.EtcdClient.EndpointStatus;
import io.clusterrecovery.etcd.internal.members.EtcdOnHost;
import io.clusterrecovery.etcd.internal.members.MemberEvidence;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.ClientAnswer;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.PeerPort;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.Standing;
import io.clusterrecovery.etcd.internal.members.QuorumDecisionTest;
import io.clusterrecovery.etcd.internal.members.QuorumObservation;
import io.clusterrecovery.etcd.internal.serving.ServingState;
import io.clusterrecovery.etcd.internal.snapshot.StandInSnapshot;
import io.clusterrecovery.internal.shared.Setting;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestoreRulesTest {
  private static final URI PEER = URI.create("https://a.test:2380");

  @ParameterizedTest
  @CsvSource({
    "x, https://a.test:2380, MEMBER_UNKNOWN",
    "a, https://a.test:2381, MEMBER_MISMATCH",
    "a, https://10.0.0.1:2380, MEMBER_MISMATCH"
  })
  void memberRefusals_oneThingWrong_refusesIt(String name, URI peer, Code code) {
    assertThat(RestoreRules.memberRefusals(seen("id-a", "a", "b"), name, peer, Set.of()))
        .singleElement()
        .satisfies(r -> assertThat(r.code()).isEqualTo(code));
  }

  @Test
  void memberRefusals_newPeerUrlThatWasAccepted_none() {
    URI moved = URI.create("https://10.0.0.9:2380");

    assertThat(
            RestoreRules.memberRefusals(
                seen("id-a", "a", "b"), "a", moved, Set.of(Setting.NEW_PEER_URL)))
        .isEmpty();
  }

  @Test
  void learnersData_survivorThatVotes_none() {
    assertThat(RestoreRules.learnersData(seen("id-a", "a", "b"), "a")).isEmpty();
    assertThat(RestoreRules.learnersData(seen("id-a", "a", "b"), "x")).isEmpty();
  }

  @Test
  void learnersData_survivorThatDoesNotVote_refused() {
    EtcdMember learner = QuorumDecisionTest.member("a", EtcdMember.Role.LEARNER);
    QuorumObservation seen =
        new QuorumObservation(
            List.of(evidence(learner)), Optional.empty(), QuorumObservation.Source.OWN_DATA, 1);

    assertThat(RestoreRules.learnersData(seen, "a"))
        .hasValueSatisfying(r -> assertThat(r.code()).isEqualTo(Code.MEMBER_WITHOUT_VOTE));
  }

  @Test
  void unknownNames_nameThatNoMemberHas_refusedWithItsSetter() {
    assertThat(RestoreRules.unknownNames(seen("id-a", "a", "b"), Set.of("a", "x"), "lost(…)"))
        .singleElement()
        .satisfies(r -> assertThat(r.code()).isEqualTo(Code.MEMBER_UNKNOWN))
        .satisfies(r -> assertThat(r.found()).contains("'x'"))
        .satisfies(r -> assertThat(r.next()).contains("lost(…)"));
  }

  @Test
  void memberRefusals_endpointOfAnotherMember_refused() {
    assertThat(RestoreRules.memberRefusals(seen("id-b", "a", "b"), "a", PEER, Set.of()))
        .singleElement()
        .satisfies(r -> assertThat(r.code()).isEqualTo(Code.MEMBER_MISMATCH))
        .satisfies(r -> assertThat(r.found()).contains("id-b", "id-a"));
  }

  @Test
  void snapshotRefusals_snapshotWithoutTheSurvivor_isOfAnotherCluster() {
    assertThat(snapshotRefusals(snapshot("x", "y"), "a"))
        .singleElement()
        .satisfies(r -> assertThat(r.code()).isEqualTo(Code.SNAPSHOT_OF_OTHER_CLUSTER))
        .satisfies(r -> assertThat(r.found()).contains("x, y"));
  }

  /** As etcd 3.5.1 to 3.5.19 stores one that has joined. */
  @Test
  void snapshotRefusals_survivorStoredWithoutAName_isKnownByItsUrl() {
    EtcdMember unnamed = unnamed(member("a"));
    EtcdMember other = unnamed(member("b"));

    assertThat(snapshotRefusals(SnapshotFixture.whole("00", unnamed, member("b")), "a")).isEmpty();
    assertThat(snapshotRefusals(SnapshotFixture.whole("00", other), "a"))
        .extracting(Refusal::code)
        .containsExactly(Code.SNAPSHOT_OF_OTHER_CLUSTER);
  }

  /** Its older address must not be taken for the one that the cluster knows. */
  @Test
  void memberRefusals_formerMemberByTheSurvivorsName_isNotTheSurvivor() {
    EtcdMember former =
        new EtcdMember(
            "id-old",
            "a",
            List.of(URI.create("https://10.0.0.9:2380")),
            List.of(),
            EtcdMember.Role.LEARNER);
    List<MemberEvidence> members = new ArrayList<>();
    members.add(evidence(former));
    members.addAll(seen("id-a", "a", "b").members());
    QuorumObservation seen =
        new QuorumObservation(members, Optional.empty(), QuorumObservation.Source.OWN_DATA, 1);

    assertThat(RestoreRules.memberRefusals(seen, "a", PEER, Set.of())).isEmpty();
  }

  @Test
  void snapshotRefusals_nameThatNobodyKnows_isLeftToTheMemberRules() {
    assertThat(snapshotRefusals(snapshot("a", "b"), "x")).isEmpty();
  }

  /** A check plans with it while no snapshot is at hand. */
  @Test
  void snapshotRefusals_standIn_isNoSnapshotWithoutAWrite() {
    Snapshot standIn = StandInSnapshot.of(List.of(), ServingState.NEW).snapshot();

    assertThat(
            RestoreRules.snapshotRefusals(
                standIn, seen("id-a", "a"), Optional.empty(), false, false))
        .isEmpty();
  }

  @Test
  void snapshotRefusals_withoutChecksum_refusesUntilForced() {
    Snapshot bare = SnapshotFixture.withoutChecksum(member("a"));

    assertThat(
            RestoreRules.snapshotRefusals(bare, seen("id-a", "a"), Optional.of("a"), false, false))
        .extracting(Refusal::code)
        .containsExactly(Code.SNAPSHOT_WITHOUT_CHECKSUM);
    assertThat(
            RestoreRules.snapshotRefusals(bare, seen("id-a", "a"), Optional.of("a"), true, false))
        .isEmpty();
  }

  private static List<Refusal> snapshotRefusals(Snapshot snapshot, String survivor) {
    return RestoreRules.snapshotRefusals(
        snapshot, seen("id-a", "a", "b"), Optional.of(survivor), false, false);
  }

  private static Snapshot snapshot(String... names) {
    return SnapshotFixture.whole(
        "00", Stream.of(names).map(RestoreRulesTest::member).toArray(EtcdMember[]::new));
  }

  private static QuorumObservation seen(String answering, String... names) {
    List<MemberEvidence> members = Stream.of(names).map(n -> evidence(member(n))).toList();
    EndpointStatus status =
        new EndpointStatus("c", answering, "0", 1, 1, "3.6.16", EtcdMember.Role.VOTER, 1);
    return new QuorumObservation(members, Optional.of(status), QuorumObservation.Source.ETCD, 1);
  }

  private static MemberEvidence evidence(EtcdMember member) {
    return new MemberEvidence(
        member, Standing.UNMENTIONED, ClientAnswer.SILENT, PeerPort.SILENT, EtcdOnHost.NOT_GIVEN);
  }

  private static EtcdMember member(String name) {
    return QuorumDecisionTest.member(name, EtcdMember.Role.VOTER);
  }

  private static EtcdMember unnamed(EtcdMember member) {
    return new EtcdMember(member.id(), "", member.peerUrls(), member.clientUrls(), member.role());
  }

  @Test
  void memberRefusals_otherPeerUrl_advisesTheOverrideExceptForARewind() {
    URI moved = URI.create("https://moved.test:2380");

    assertThat(RestoreRules.memberRefusals(seen("id-a", "a"), "a", moved, Set.of()))
        .singleElement()
        .matches(why -> Setting.NEW_PEER_URL.isIn(why.next()));
    assertThat(RestoreRules.memberRefusals(seen("id-a", "a"), "a", moved, Set.of(Setting.REWIND)))
        .singleElement()
        .matches(why -> !Setting.NEW_PEER_URL.isIn(why.next()));
  }

  @Test
  void snapshotRefusals_newNameOnAHostWithoutData_printsTheOption() {
    assertThat(
            RestoreRules.snapshotRefusals(
                snapshot("x"), seen("id-a", "a"), Optional.of("a"), false, true))
        .singleElement()
        .extracting(Refusal::next)
        .asString()
        .contains("acceptNewPeerUrl()");
  }
}

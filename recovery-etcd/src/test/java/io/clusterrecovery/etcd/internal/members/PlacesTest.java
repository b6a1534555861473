package io.clusterrecovery.etcd.internal.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.ClusterIdentity;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.members.Place.Kind;
import io.clusterrecovery.etcd.internal.members.Place.Sign;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlacesTest {
  private static final EtcdMember SURVIVOR = member("a1", "10.0.0.1", "10.0.0.1");
  private static final Place LOST = place(member("b1", "etcd-1.test", "10.0.0.2"));

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "the member,                       b1, old,   false, ,       MEMBER",
    "the member with a leader,         b1, old,   true,  ours,   QUORUM",
    "another old member,               c1, any,   true,  ,       QUORUM",
    "its successor,                    a1, new,   true,  ours,   NONE",
    "another etcd,                     x1, other, true,  ,       STRANGER",
    "a founder at the same URL,        b1, other, true,  ,       STRANGER",
    "a cluster founded just like ours, b1, old,   true,  theirs, STRANGER",
    "a copy of ours,                   x1, other, true,  ours,   UNIDENTIFIED"
  })
  void judge_table(
      String title, String id, String cluster, boolean leader, @Nullable String uid, Sign sign) {
    Places.Answer answer = new Places.Answer(id, cluster, leader, kubernetes(uid));

    assertThat(places(LOST).judge(LOST, answer, () -> false)).as(title).isEqualTo(sign);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "restored by hand,            b, ,          ours,   QUORUM",
    "likewise with the survivor,  b, 10.0.0.1,  ours,   QUORUM",
    "a copy with other peers,     b, 10.0.9.9,  ours,   UNIDENTIFIED",
    "a copy with another name,    x, ,          ours,   UNIDENTIFIED",
    "founded anew,                b, ,          theirs, STRANGER",
    "an etcd without Kubernetes,  b, ,          ,       STRANGER"
  })
  void judge_newIds_goesByItsMembers(
      String title, String name, @Nullable String peer, @Nullable String uid, Sign sign) {
    List<EtcdMember> members =
        new ArrayList<>(List.of(member(name + "9", "localhost", "10.0.0.2")));
    Optional.ofNullable(peer).ifPresent(at -> members.add(member("y9", at, at)));
    Places.Answer answer =
        new Places.Answer(name + "9", "other", true, kubernetes(uid), () -> Optional.of(members));

    assertThat(places(LOST).judge(LOST, answer, () -> false)).as(title).isEqualTo(sign);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "only the id is ours,       DROPPED, c1, ,     STRANGER",
    "so is the UID,             DROPPED, c1, ours, QUORUM",
    "so is the cluster's id,    DROPPED, b1, ,     QUORUM",
    "the member was just lost,  LOST,    c1, ,     QUORUM"
  })
  void judge_oldIdAtAnAddressThatIsCalledForeign_table(
      String title, Kind kind, String id, @Nullable String uid, Sign sign) {
    Place place = new Place(kind, "old", member(id, "10.0.0.2", "10.0.0.2"), Optional.empty());
    Places.Answer answer = new Places.Answer(id, "old", true, kubernetes(uid));

    assertThat(places(place).judge(place, answer, () -> true)).as(title).isEqualTo(sign);
  }

  @Test
  void judge_newIdsAndNoMemberList_isNotTakenForAStranger() {
    Places places = new Places(List.of(LOST), List.of(SURVIVOR), Places.NONE.marks());

    assertThat(
            places.judge(
                LOST,
                new Places.Answer("x1", "other", true, Optional.empty(), Optional::empty),
                () -> false))
        .isEqualTo(Sign.UNIDENTIFIED);
  }

  @Test
  void judge_originalOfACopiedDisk_isNoSuccessor() {
    Place old = place(member("a1", "10.0.0.9", "10.0.0.9"));

    assertThat(
            places(old)
                .judge(old, new Places.Answer("a1", "old", true, Optional.empty()), () -> false))
        .isEqualTo(Sign.QUORUM);
  }

  @ParameterizedTest
  @CsvSource({
    "LOST,        STRANGER,     true,  false",
    "LOST,        UNIDENTIFIED, true,  true",
    "REJOINING,   MEMBER,       true,  false",
    "REJOINING,   QUORUM,       true,  true",
    "OLD_ADDRESS, STRANGER,     false, false",
    "OLD_ADDRESS, UNIDENTIFIED, true,  true",
    "DROPPED,     MEMBER,       false, false",
    "DROPPED,     QUORUM,       true,  true"
  })
  void isStoppedBy_table(Kind kind, Sign sign, boolean beforeStart, boolean afterStart) {
    assertThat(kind.isStoppedBy(sign, false)).isEqualTo(beforeStart);
    assertThat(kind.isStoppedBy(sign, true)).isEqualTo(afterStart);
  }

  @Test
  void new_successorHasThePeerName_keepsTheOldHostsAddress() {
    Places places =
        new Places(
            List.of(LOST), List.of(member("d1", "etcd-1.test", "10.0.0.4")), Places.NONE.marks());

    assertThat(places.all())
        .flatMap(place -> Places.urls(place.member()).toList())
        .containsExactly(URI.create("https://10.0.0.2:2379"));
  }

  @Test
  void new_oldMemberIsPresentAgain_isNoPlace() {
    EtcdMember present = member("b1", "etcd-1.test", "10.0.1.2");

    assertThat(new Places(List.of(LOST), List.of(present), Places.NONE.marks()).all()).isEmpty();
  }

  @Test
  void endpoints_clientUrlOnLoopback_triesThePeersHostInstead() {
    assertThat(place(member("b1", "10.0.0.2", "127.0.0.1")).endpoints(URI.create("http://a:1")))
        .containsExactly(URI.create("https://10.0.0.2:2379"));
  }

  @Test
  void oldAddresses_twoMastersHaveSwapped_areNoPlaces() {
    List<EtcdMember> listed = List.of(SURVIVOR, member("b1", "10.0.0.2", "10.0.0.2"));

    assertThat(OldAddresses.of(listed, List.of("10.0.0.2", "10.0.0.1"))).isEmpty();
    assertThat(OldAddresses.of(listed, List.of("10.0.0.2")))
        .extracting(Place::label)
        .containsExactly("a at its old address 10.0.0.1");
  }

  private static Places places(Place place) {
    return new Places(
        List.of(place),
        List.of(SURVIVOR),
        new Places.Marks(
            Set.of("c1"), Map.of("b1", "old"), kubernetes("ours"), List.of(), List.of()));
  }

  private static Optional<ClusterIdentity> kubernetes(@Nullable String uid) {
    return Optional.ofNullable(uid).map(known -> new ClusterIdentity("/registry", known));
  }

  private static Place place(EtcdMember member) {
    return new Place(Kind.LOST, member.name(), member, Optional.empty());
  }

  static EtcdMember member(String id, String peer, String client) {
    return new EtcdMember(
        id,
        id.substring(0, 1),
        List.of(URI.create("https://%s:2380".formatted(peer))),
        List.of(URI.create("https://%s:2379".formatted(client))),
        EtcdMember.Role.VOTER);
  }
}

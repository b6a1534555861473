package io.clusterrecovery.etcd.internal.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.client.DirectWay.Reply;
import io.clusterrecovery.etcd.internal.client.DirectWay.Target;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.ClientAnswer;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.PeerPort;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.Standing;
import io.clusterrecovery.etcd.internal.storage.WalHead;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DirectRulesTest {
  private static final URI USUAL = URI.create("https://192.0.2.1:2379");

  /** The operator calls b and c lost, and the survivor hears neither. Somebody answers for b. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # known cluster | answering member | its cluster | leader | serves | refusal
          ours | b | ours  | true  | true  | QUORUM_IS_THERE
          ours | b | ours  | true  | false | QUORUM_IS_THERE
          ours | b | ours  | false | false | LOST_MEMBER_ALIVE
          ours | b | other | true  | true  |
          ours | x | other | true  | true  |
          ours | a | ours  | false | false |
               | b | other | true  | true  | QUORUM_IS_THERE
               | x | other | true  | true  |
          """)
  void answerOf_reply_refusesOnlyIfItIsThatMembers(
      @Nullable String known,
      String id,
      String cluster,
      boolean leader,
      boolean serves,
      @Nullable Code code) {
    Reply reply = new Reply(new Target(USUAL, "192.0.2.2"), id, cluster, leader, serves);
    MemberEvidence silent = silent("b", Standing.VOUCHED_LOST);

    MemberEvidence b =
        DirectRules.answerOf(silent.member(), Optional.ofNullable(known), List.of(reply))
            .map(DirectRules::weigh)
            .map(silent::answeringDirectly)
            .orElse(silent);

    assertThat(
            QuorumDecision.refusals(
                List.of(silent("a", Standing.SURVIVOR), b, silent("c", Standing.VOUCHED_LOST))))
        .allMatch(refusal -> refusal.found().startsWith("etcd on b answers this machine"))
        .extracting(Refusal::code)
        .isEqualTo(Stream.ofNullable(code).toList());
  }

  @ParameterizedTest
  @CsvSource({"a, a b, ours", "a, a,", "anew, a b,"})
  void clusterIds_ofTheSurvivor_holdOnlyForAListWithBoth(
      String survivor, String list, @Nullable String ofB) {
    List<EtcdMember> members = Stream.of(list.split(" ", -1)).map(DirectRulesTest::member).toList();

    assertThat(DirectRules.clusterIds(new WalHead(survivor, "ours"), members).get("b"))
        .isEqualTo(ofB);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # client URL | peer | the host's address | dialled
          https://192.0.2.2:7 | b.test    |           | 192.0.2.2:7
          https://192.0.2.2:7 | b.test    | 192.0.2.9 | 192.0.2.2:7 192.0.2.9:7
          https://b.test:7    | 192.0.2.2 |           | b.test:7 192.0.2.2:7
          https://127.0.0.1:7 | 192.0.2.2 |           | 192.0.2.2:7
          http://0.0.0.0:7    | [fd00::2] |           | [fd00::2]:7
          http://localhost:7  | 127.0.0.1 |           | ''
          unix:///run/etcd    | 192.0.2.2 |           | 192.0.2.2:2379
                              | 192.0.2.2 |           | 192.0.2.2:2379
          """)
  void targets_ofAMember_areNeverThisMachine(
      @Nullable URI client, String peer, @Nullable String address, String dialled) {
    EtcdMember member =
        new EtcdMember(
            "b",
            "b",
            List.of(URI.create("https://" + peer + ":2380")),
            Stream.ofNullable(client).toList(),
            EtcdMember.Role.VOTER);

    List<Target> targets = DirectRules.targets(member, Stream.ofNullable(address).toList(), USUAL);

    assertThat(targets.stream().map(Target::toString).distinct().collect(Collectors.joining(" ")))
        .isEqualTo(dialled);
  }

  @ParameterizedTest
  @CsvSource({"b, ours, true", "a, ours, false", "b, other, false"})
  void answerOfPeer_withoutAList_countsAnotherMemberOfTheCluster(
      String id, String cluster, boolean counts) {
    Reply reply = new Reply(new Target(USUAL, "192.0.2.2"), id, cluster, true, true);

    assertThat(
            DirectRules.answerOfPeer(List.of(new WalHead("a", "ours")), List.of(reply)).isPresent())
        .isEqualTo(counts);
  }

  private static MemberEvidence silent(String id, Standing standing) {
    return new MemberEvidence(
        member(id), standing, ClientAnswer.SILENT, PeerPort.SILENT, EtcdOnHost.NOT_GIVEN);
  }

  private static EtcdMember member(String id) {
    return new EtcdMember(id, id, List.of(), List.of(), EtcdMember.Role.VOTER);
  }
}

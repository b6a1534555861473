package io.clusterrecovery.etcd.internal.members;

import static io.clusterrecovery.etcd.internal.members.MemberEvidence.ClientAnswer.READ_SUCCEEDED;
import static io.clusterrecovery.etcd.internal.members.MemberEvidence.ClientAnswer.SEES_NO_LEADER;
import static io.clusterrecovery.etcd.internal.members.MemberEvidence.ClientAnswer.SILENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.ClientAnswer;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;

class EndpointAnswerTest {
  private static final List<EtcdMember> MEMBERS =
      List.of(member("a1", "a"), member("b1", "b"), member("c1", "c"));

  @Test
  void byMember_oneAnswersAtAllUrls_isItsAnswerAlone() {
    assertThat(
            byMember(by("a1", READ_SUCCEEDED), by("a1", READ_SUCCEEDED), by("a1", READ_SUCCEEDED)))
        .containsExactly(READ_SUCCEEDED, SILENT, SILENT);
    assertThat(byMember(by("a1", SEES_NO_LEADER), by("a1", SEES_NO_LEADER), List.of()))
        .containsExactly(SEES_NO_LEADER, SILENT, SILENT);
  }

  @Test
  void byMember_eachAnswersAtItsOwn_isAsAnswered() {
    assertThat(byMember(by("a1", SEES_NO_LEADER), by("b1", READ_SUCCEEDED), List.of()))
        .containsExactly(SEES_NO_LEADER, READ_SUCCEEDED, SILENT);
  }

  @Test
  void byMember_unlistedMemberAnswers_countsOnlyAsASignOfQuorum() {
    assertThat(byMember(List.of(), by("d1", READ_SUCCEEDED), by("d1", SEES_NO_LEADER)))
        .containsExactly(SILENT, READ_SUCCEEDED, SILENT);
  }

  @Test
  void byMember_errorWithoutAnId_countsOnlyAtAUrlOfThatMemberAlone() {
    List<EndpointAnswer> denied = List.of(EndpointAnswer.withoutId(SEES_NO_LEADER));
    EtcdMember apart =
        new EtcdMember(
            "d1",
            "d",
            List.of(),
            List.of(URI.create("https://127.0.0.1:3379")),
            EtcdMember.Role.VOTER);

    assertThat(
            EndpointAnswer.byMember(
                List.of(MEMBERS.get(0), MEMBERS.get(1), apart),
                List.of(by("a1", SEES_NO_LEADER), denied, denied)))
        .containsExactly(SEES_NO_LEADER, SILENT, SEES_NO_LEADER);
  }

  private static List<ClientAnswer> byMember(
      List<EndpointAnswer> atA, List<EndpointAnswer> atB, List<EndpointAnswer> atC) {
    return EndpointAnswer.byMember(MEMBERS, List.of(atA, atB, atC));
  }

  private static List<EndpointAnswer> by(String id, ClientAnswer answer) {
    return List.of(new EndpointAnswer(id, answer));
  }

  private static EtcdMember member(String id, String name) {
    return new EtcdMember(
        id,
        name,
        List.of(URI.create("https://" + name + ":2380")),
        List.of(URI.create("https://127.0.0.1:2379")),
        EtcdMember.Role.VOTER);
  }
}

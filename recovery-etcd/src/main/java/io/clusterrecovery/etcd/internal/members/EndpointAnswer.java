package io.clusterrecovery.etcd.internal.members;

import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.ClientAnswer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The answer at a client URL, and the member that gave it. Where all members advertise {@code
 * https://127.0.0.1:2379}, the same member answers at each of their URLs.
 *
 * @param memberId the id of the member that answered
 */
record EndpointAnswer(String memberId, ClientAnswer answer) {
  /** An error, such as a rejected password, does not say which member has sent it. */
  static EndpointAnswer withoutId(ClientAnswer answer) {
    return new EndpointAnswer("", answer);
  }

  /**
   * {@return what each member answered itself, at whichever URL} A sign of quorum counts also if a
   * member gives it that is not listed. It stays with the member whose URL it came from.
   *
   * @param atUrls the answers at the URLs of each member, in the order of the members
   */
  static List<ClientAnswer> byMember(List<EtcdMember> members, List<List<EndpointAnswer>> atUrls) {
    Set<String> listed = members.stream().map(EtcdMember::id).collect(Collectors.toSet());
    List<ClientAnswer> answers = new ArrayList<>();
    for (int i = 0; i < members.size(); i++) {
      String id = members.get(i).id();
      boolean hasOwnUrl = hasOwnUrl(members.get(i), members);
      Stream<EndpointAnswer> own =
          atUrls.stream().flatMap(List::stream).filter(a -> a.memberId().equals(id));
      Stream<EndpointAnswer> strange =
          atUrls.get(i).stream()
              .filter(a ->
                  a.memberId().isEmpty()
                      ? hasOwnUrl
                      : !listed.contains(a.memberId()) && a.answer().showsQuorum());
      answers.add(
          Stream.concat(own, strange)
              .map(EndpointAnswer::answer)
              .min(Enum::compareTo)
              .orElse(ClientAnswer.SILENT));
    }
    return answers;
  }

  /** Loopback leads to the survivor, so it is no way to a member that shares it with others. */
  private static boolean hasOwnUrl(EtcdMember member, List<EtcdMember> all) {
    return member.clientUrls().stream()
        .anyMatch(url ->
            !Urls.isLoopback(url)
                || all.stream().filter(other -> other.clientUrls().contains(url)).count() == 1);
  }
}

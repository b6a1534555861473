package io.clusterrecovery.etcd.internal.history;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.MemberName;
import java.net.URI;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Whether a host is the member that the caller says it is: pure functions of what was seen. */
public final class DescriptionRules {
  private DescriptionRules() {}

  /**
   * {@return the refusal of a host that has another member} A name that belongs to nobody else is
   * no mistake, because a member is also found by its peer URL.
   *
   * @param found the names that the host's settings and its running etcd give its member
   * @param described the names of all members that the caller has given
   * @param listed the members that any host lists
   */
  public static Optional<Refusal> otherMember(
      String member, List<String> found, List<String> described, List<EtcdMember> listed) {
    List<String> names = listed.stream().map(EtcdMember::name).toList();
    return found.stream()
        .filter(name -> !name.equals(member))
        .filter(
            name -> described.contains(name) || (names.contains(name) && names.contains(member)))
        .findFirst()
        .map(name ->
            mismatch("The address given for %s leads to the member %s.".formatted(member, name)));
  }

  /** {@return the refusal of a name and a peer URL that belong to two members} */
  public static Optional<Refusal> otherPeerUrl(
      String member, URI peerUrl, List<EtcdMember> listed) {
    List<EtcdMember> named = listed.stream().filter(entry -> entry.name().equals(member)).toList();
    List<EtcdMember> there =
        listed.stream().filter(entry -> entry.peerUrls().contains(peerUrl)).toList();
    return named.isEmpty() || there.isEmpty() || !Collections.disjoint(named, there)
        ? Optional.empty()
        : Optional.of(
            mismatch(
                "The peer URL %s, given for %s, is that of the member %s."
                    .formatted(peerUrl, member, MemberName.given(there.get(0)))));
  }

  /**
   * {@return whether the entry at a member's peer URL is that of its successor} A description may
   * call all members by other names than etcd does. So another name counts only if etcd lists the
   * described name of a further member.
   *
   * @param described the names of the members that the caller has given
   */
  public static boolean isSuccessor(
      EtcdMember entry, String member, List<String> described, List<EtcdMember> listed) {
    List<String> names = listed.stream().map(EtcdMember::name).toList();
    return entry.started() && !names.contains(member) && !Collections.disjoint(names, described);
  }

  /** {@return the refusal to remove a working successor under its predecessor's name} */
  public static Refusal outdated(String member, EtcdMember successor) {
    return new Refusal(
        Code.MEMBER_MISMATCH,
        "etcd has no member %s. Its peer URL belongs to the healthy member %s."
            .formatted(member, successor.name()),
        "Describe the cluster as it is now, with %s. To remove that member, give that name."
            .formatted(successor.name()));
  }

  private static Refusal mismatch(String found) {
    return new Refusal(
        Code.MEMBER_MISMATCH,
        found,
        "Correct the address where you describe the cluster. If the address is right, correct the name in etcd's settings on that host.");
  }
}

package io.clusterrecovery.etcd.internal.members;

import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.client.DirectWay.Reply;
import io.clusterrecovery.etcd.internal.client.DirectWay.Target;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.ClientAnswer;
import io.clusterrecovery.etcd.internal.storage.WalHead;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import java.net.URI;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where this machine asks a silent member, and whose answer counts: pure functions.
 *
 * <p>An answer must have the member's id, and the cluster's id if the survivor's etcd or log still
 * shows that. So the look misses a member whose id no list has, and an etcd that has started
 * without quorum and does not answer clients yet. etcd derives the ids from the first peer URLs and
 * the token, so another cluster's answer can count if no CA tells the two apart.
 *
 * <p>It dials the member's client URLs and the master's address, but never loopback. If the client
 * URLs have no other IP address, it also dials the hosts of the peer URLs. If it knows only names,
 * both this machine and the survivor resolve them.
 */
public final class DirectRules {
  private DirectRules() {}

  /**
   * {@return the member's own answer, the strongest of several} Names and addresses prove nothing,
   * since this machine's network may use the same ones. The member id alone can be equal too: etcd
   * derives a founder's id from its peer URLs and the cluster's token, and the cluster's id from
   * the ids of all founders (etcdserver/api/membership, member.go and cluster.go).
   *
   * @param clusterId that of the member's cluster, if it is known
   */
  public static Optional<Reply> answerOf(
      EtcdMember member, Optional<String> clusterId, List<Reply> replies) {
    return replies.stream()
        .filter(reply -> reply.memberId().equals(member.id()))
        .filter(reply -> clusterId.map(reply.clusterId()::equals).orElse(true))
        .min(Comparator.comparing(DirectRules::weigh));
  }

  /**
   * {@return the answer of a further member of these members' cluster} Beside a damaged database,
   * the log still names the cluster, but no other member.
   */
  public static Optional<Reply> answerOfPeer(List<WalHead> known, List<Reply> replies) {
    return replies.stream()
        .filter(reply -> known.stream().anyMatch(own -> own.clusterId().equals(reply.clusterId())))
        .filter(reply -> known.stream().noneMatch(own -> own.memberId().equals(reply.memberId())))
        .min(Comparator.comparing(DirectRules::weigh));
  }

  static ClientAnswer weigh(Reply reply) {
    if (reply.serves()) {
      return ClientAnswer.READ_SUCCEEDED;
    }
    return reply.seesLeader() ? ClientAnswer.SEES_LEADER : ClientAnswer.SEES_NO_LEADER;
  }

  /**
   * {@return the cluster's id by the ids of its voters} A survivor that was restored or founded
   * anew has another cluster id than the members in a snapshot, so its id holds only for its own
   * list.
   */
  public static Map<String, String> clusterIds(WalHead survivor, List<EtcdMember> itsList) {
    List<String> voters =
        itsList.stream().filter(EtcdMember::votes).map(EtcdMember::id).distinct().toList();
    return voters.contains(survivor.memberId())
        ? voters.stream().collect(Collectors.toMap(id -> id, id -> survivor.clusterId()))
        : Map.of();
  }

  /**
   * {@return where a member may answer} Loopback means another host on this machine, and a name may
   * be unknown here. So the client's port is also tried at the member's other addresses.
   *
   * @param addresses those of its host, as far as they are known
   * @param usual the survivor's endpoint, for a member that has published no client URL
   */
  static List<Target> targets(EtcdMember member, List<String> addresses, URI usual) {
    List<URI> urls =
        member.clientUrls().stream()
            .filter(url -> Urls.port(url) > 0 && !Urls.host(url).isEmpty())
            .toList();
    boolean addressed =
        urls.stream()
            .map(Urls::host)
            .anyMatch(host ->
                IpAddresses.parseHost(host).isPresent() && !IpAddresses.isOfEveryHost(host));
    Stream<Target> published = urls.stream().map(url -> new Target(url, Urls.host(url)));
    Stream<Target> further =
        Stream.concat(
                addresses.stream(),
                addressed ? Stream.empty() : member.peerUrls().stream().map(Urls::host))
            .filter(
                host -> !host.isEmpty() && urls.stream().map(Urls::host).noneMatch(host::equals))
            // The certificate may have the published name, or only the address.
            .flatMap(host ->
                urls.isEmpty()
                    ? Stream.of(at(host, usual))
                    : urls.stream()
                        .flatMap(url -> Stream.of(new Target(url, host), at(host, url))));
    return Stream.concat(published, further)
        .filter(target -> !IpAddresses.isOfEveryHost(target.host()))
        .distinct()
        .toList();
  }

  private static Target at(String host, URI like) {
    return new Target(Urls.at(host, like), host);
  }
}

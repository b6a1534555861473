package io.clusterrecovery.etcd.internal.growth;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.client.PeerHandshake;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.PeerPort;
import io.clusterrecovery.etcd.internal.members.PeerPorts;
import io.clusterrecovery.etcd.internal.members.VoterReport;
import io.clusterrecovery.internal.shared.host.JoinPorts;
import io.clusterrecovery.internal.shared.host.JoinPorts.Closed;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Tries the connections that a host needs in order to join. Changes nothing.
 *
 * @param settings those of the host's etcd; empty if etcd is not set up yet
 * @param asksVoters whether the join calls each voter at its client URL
 */
public record JoinConnection(
    RemoteHost host, URI peerUrl, Map<String, String> settings, boolean asksVoters) {
  /** For an etcd that needs only its peers. */
  public JoinConnection(RemoteHost host, URI peerUrl, Map<String, String> settings) {
    this(host, peerUrl, settings, false);
  }

  /** {@return the refusal of a host whose certificates do not work with a healthy voter} */
  List<Refusal> rejections(List<VoterReport> voters) {
    return handshake(healthy(voters), Set.of(PeerHandshake.Verdict.REJECTED));
  }

  /** {@return the same, or else the refusal of a host that cannot reach the leader} */
  List<Refusal> beforeAdding(List<VoterReport> voters) {
    Supplier<List<Refusal>> cutOff = Concurrently.supply(() -> refuseIfCutOff(leaderOrAll(voters)));
    List<Refusal> rejected = rejections(voters);
    return rejected.isEmpty() ? cutOff.get() : rejected;
  }

  /**
   * {@return the same, and the obstacles that etcd would outwait if they passed} A removal cannot
   * be undone, so it does not rely on that.
   *
   * @param members hosts of members that stay
   */
  public List<Refusal> beforeRemoval(List<VoterReport> voters, List<RemoteHost> members) {
    return beforeRemoval(voters, members, true);
  }

  /**
   * Likewise; without the names in the peers' certificates for a caller that judges those itself.
   */
  List<Refusal> beforeRemoval(
      List<VoterReport> voters, List<RemoteHost> members, boolean withNames) {
    List<EtcdMember> peers = healthy(voters);
    if (peers.isEmpty()) {
      // The start of a listed voter can give quorum back, so one voter that it reaches is enough.
      return refuseIfCutOff(voters);
    }
    List<Refusal> refusals = tryPorts(peers, members);
    Set<PeerHandshake.Verdict> refused =
        EnumSet.of(
            PeerHandshake.Verdict.REJECTED,
            PeerHandshake.Verdict.CLOSED,
            PeerHandshake.Verdict.FILE_MISSING,
            PeerHandshake.Verdict.NOT_ASKED);
    if (withNames) {
      refused.add(PeerHandshake.Verdict.WRONG_NAME);
    }
    return refusals.isEmpty() ? handshake(peers, refused) : refusals;
  }

  /** A new member gets its data from the leader alone. */
  private static List<VoterReport> leaderOrAll(List<VoterReport> voters) {
    return voters.stream()
        .filter(report ->
            report.status().filter(own -> own.leader().equals(own.memberId())).isPresent())
        .findFirst()
        .map(List::of)
        .orElse(voters);
  }

  private List<Refusal> refuseIfCutOff(List<VoterReport> voters) {
    List<URI> urls =
        voters.stream()
            .filter(report -> report.status().isPresent())
            .flatMap(report -> report.voter().peerUrls().stream())
            .toList();
    Collection<PeerPort> ports = PeerPorts.askAt(host, urls).values();
    if (!urls.isEmpty() && ports.stream().allMatch(PeerPort.UNRESOLVED::equals)) {
      return List.of(unresolved(urls.get(0)));
    }
    boolean silent = ports.stream().allMatch(PeerPort.SILENT::equals);
    return refuse(silent ? urls.stream().map(url -> new Closed(url, host)).toList() : List.of());
  }

  /** Tries the voters from this host, and this host from the members' hosts. */
  private List<Refusal> tryPorts(List<EtcdMember> peers, List<RemoteHost> members) {
    JoinPorts.Member own = JoinPorts.Member.at(host, Urls.host(peerUrl), peerUrl, asksVoters);
    Supplier<List<Closed>> dropped =
        Concurrently.supply(() ->
            JoinPorts.listDropped(
                List.of(own),
                members.stream().map(one -> new JoinPorts.Member(one, List.of())).toList()));
    List<List<URI>> needed =
        peers.stream()
            .flatMap(peer ->
                asksVoters
                    ? Stream.of(peer.peerUrls(), peer.clientUrls())
                    : Stream.of(peer.peerUrls()))
            .filter(urls -> !urls.isEmpty())
            .toList();
    Map<URI, PeerPort> ports =
        PeerPorts.askAt(
            host,
            Stream.concat(Stream.of(peerUrl), needed.stream().flatMap(List::stream)).toList());
    List<Closed> closed = new ArrayList<>();
    those(needed, ports, PeerPort.SILENT).forEach(url -> closed.add(new Closed(url, host)));
    members.stream()
        .filter(member ->
            isOpenHere(ports)
                && PeerPorts.askAt(member, List.of(peerUrl)).get(peerUrl) == PeerPort.SILENT)
        // An etcd that crashes has its port open only for a moment.
        .filter(member -> isOpenHere(PeerPorts.askAt(host, List.of(peerUrl))))
        .forEach(member -> closed.add(new Closed(peerUrl, member)));
    closed.addAll(dropped.get());
    return Stream.concat(
            those(needed, ports, PeerPort.UNRESOLVED).limit(1).map(this::unresolved),
            refuse(closed).stream())
        .toList();
  }

  /** {@return the first of each list of URLs whose best answer is this one} */
  private static Stream<URI> those(List<List<URI>> all, Map<URI, PeerPort> ports, PeerPort best) {
    return all.stream()
        .filter(
            urls -> urls.stream().map(ports::get).min(Enum::compareTo).equals(Optional.of(best)))
        .map(urls -> urls.get(0));
  }

  private Refusal unresolved(URI url) {
    return new Refusal(
        Code.PEER_CONNECTION_FAILED,
        "%1$s could not join: etcd lists a member at %2$s, and %1$s cannot resolve that name."
            .formatted(labelOf(host), url),
        "Correct the name's record in DNS, or that host's resolver. If the member has moved, 'recover diagnose' shows how to correct its URL. Then plan again.");
  }

  private boolean isOpenHere(Map<URI, PeerPort> ports) {
    return ports.get(peerUrl) == PeerPort.OPEN;
  }

  private static List<EtcdMember> healthy(List<VoterReport> voters) {
    return voters.stream().filter(VoterReport::isHealthy).map(VoterReport::voter).toList();
  }

  private List<Refusal> refuse(List<Closed> closed) {
    return closed.stream()
        .map(Closed::url)
        .filter(url -> Urls.isLoopback(url) && !Urls.isLoopback(peerUrl))
        .findFirst()
        .map(url ->
            new Refusal(
                Code.PEER_CONNECTION_FAILED,
                "%s could not join: etcd lists a member at %s, which no other host can reach."
                    .formatted(labelOf(host), url),
                "Correct that peer URL with 'etcdctl member update'. After a restore by hand, 'recover diagnose' prints the command. Then plan again."))
        .or(() -> JoinPorts.refuse(List.of(host), closed))
        .stream()
        .toList();
  }

  private List<Refusal> handshake(List<EtcdMember> peers, Set<PeerHandshake.Verdict> refused) {
    boolean byName = IpAddresses.parseHost(Urls.host(peerUrl)).isEmpty();
    return PeerHandshake.tryAll(
            host, settings, peers.stream().flatMap(peer -> peer.peerUrls().stream()).toList())
        .stream()
        .filter(result -> refused.contains(result.verdict()))
        .limit(1)
        .map(result ->
            result.verdict() == PeerHandshake.Verdict.NOT_ASKED
                ? new Refusal(
                    Code.TUNNEL_REFUSED,
                    "The SDK cannot try whether %s could join. %s"
                        .formatted(labelOf(host), result.found()),
                    result.cure())
                : new Refusal(
                    byName && result.verdict() == PeerHandshake.Verdict.CLOSED
                        ? Code.NAME_RESOLUTION
                        : Code.PEER_CONNECTION_FAILED,
                    "%s could not join. %s".formatted(labelOf(host), result.found()),
                    result.cure() + " Then plan again."))
        .toList();
  }
}

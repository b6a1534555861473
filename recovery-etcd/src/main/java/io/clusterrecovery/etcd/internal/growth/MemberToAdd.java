package io.clusterrecovery.etcd.internal.growth;

import io.clusterrecovery.Change;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.MemberStarter;
import io.clusterrecovery.etcd.MemberStarter.JoiningMember;
import io.clusterrecovery.etcd.MemberStarter.Stage;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.members.VoterReport;
import io.clusterrecovery.etcd.internal.status.LocalClient;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A member that a caller wants.
 *
 * @param replaces the name or id of the failed member whose place it takes, if it takes one
 * @param addedByStarter whether what starts it adds it, too
 */
public record MemberToAdd(
    String name, URI peerUrl, RemoteHost host, Optional<String> replaces, boolean addedByStarter) {

  /** One that is added before it is started. */
  public MemberToAdd(String name, URI peerUrl, RemoteHost host, Optional<String> replaces) {
    this(name, peerUrl, host, replaces, false);
  }

  public MemberToAdd addedBy(MemberStarter starter) {
    return new MemberToAdd(name, peerUrl, host, replaces, starter.addsMember());
  }

  /** {@return its joining in outline, for a plan that is made again in its turn} */
  List<Change> expectedChanges() {
    Stream<Change> removal =
        replaces.stream()
            .map(failed ->
                Change.of(
                    "leave/" + failed, "remove the member " + failed, "etcd", "member", "removed"));
    Change join =
        Change.of(
            "join/" + name,
            "move any old etcd data aside, and add the member " + name,
            host.name(),
            "no member",
            "voter at " + peerUrl);
    return Stream.concat(removal, Stream.of(join)).map(Change::withoutUndo).toList();
  }

  boolean isListedAs(EtcdMember member) {
    return member.peerUrls().contains(peerUrl);
  }

  boolean replaces(EtcdMember member) {
    return replaces.filter(name -> MemberName.means(name, member)).isPresent();
  }

  /** {@return whether only the record on its host tells it from the member that it replaces} */
  boolean replacesNamesake() {
    return replaces.filter(name::equals).isPresent();
  }

  boolean replacesById(EtcdMember member) {
    return replaces.filter(member.id()::equals).isPresent();
  }

  /**
   * {@return the client URL that it will advertise, if that can be known} Without settings, as
   * before {@code kubeadm join}, it has the address of the peer URL and the port of the other
   * members.
   */
  Optional<URI> expectedClientUrl(Map<String, String> settings, URI ofOther) {
    String address = Urls.host(peerUrl);
    return new LocalClient(settings)
        .urls("advertise-client-urls").stream()
            .findFirst()
            .or(() ->
                IpAddresses.parseHost(address)
                    .map(any ->
                        URI.create(
                            "%s://%s:%s"
                                .formatted(
                                    ofOther.getScheme(),
                                    IpAddresses.bracketed(address),
                                    Urls.port(ofOther)))));
  }

  /** {@return what its starter is told} */
  JoiningMember joining(Stage stage, List<VoterReport> reports) {
    String cluster = VoterReport.clusterId(reports).orElse("");
    return new JoiningMember(name, peerUrl, host, stage, cluster, MembershipRules.members(reports));
  }
}

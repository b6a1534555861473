package io.clusterrecovery.etcd.internal.host;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.client.PeerCertificate;
import io.clusterrecovery.etcd.internal.client.PeerConnection;
import io.clusterrecovery.etcd.internal.host.PeerCertificateRules.Shown;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.net.URI;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.Optional;

/**
 * Sees which certificates members show at their peer URLs, as a host reaches them. Nothing is
 * trusted or sent: the handshake is ended as soon as the certificate is there, which a server shows
 * before it asks for the client's.
 *
 * @param from the host
 */
public record PeerCertificateObserver(RemoteHost from) {

  public List<Shown> at(List<EtcdMember> members) {
    List<EtcdMember> started = members.stream().filter(EtcdMember::started).toList();
    List<List<Shown>> shown = Concurrently.map(started, this::at);
    return shown.stream().flatMap(List::stream).toList();
  }

  private List<Shown> at(EtcdMember member) {
    return member.peerUrls().stream().filter(Urls::isHttps).map(url -> at(member, url)).toList();
  }

  private Shown at(EtcdMember member, URI url) {
    PeerConnection shown = PeerConnection.open(from, url, chain -> false);
    try {
      return shown.chain().isEmpty()
          ? new Shown(member, url, Optional.empty(), shown.why())
          : new Shown(member, url, Optional.of(PeerCertificate.of(shown.chain().get(0))), "");
    } catch (CertificateException e) {
      return new Shown(member, url, Optional.empty(), FailureText.of(e));
    }
  }
}

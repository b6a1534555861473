package io.clusterrecovery.etcd.internal.host;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.client.PeerCertificate;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/**
 * Whether the certificates that members show at their peer URLs are for the hosts in these URLs: a
 * pure function of what was shown. A new member takes no other: it would never get in sync.
 *
 * @param shown what was shown at each peer URL
 */
public record PeerCertificateRules(List<Shown> shown) {

  /** Copies the list. */
  public PeerCertificateRules {
    shown = List.copyOf(shown);
  }

  /**
   * The observation at a peer URL.
   *
   * @param certificate the certificate, if one was seen
   * @param why why none was, as the end of a sentence
   */
  record Shown(EtcdMember member, URI peerUrl, Optional<PeerCertificate> certificate, String why) {}

  public List<Refusal> refusals() {
    return shown.stream()
        .flatMap(
            s -> s.certificate().flatMap(c -> against(c, s.peerUrl(), label(s.member()))).stream())
        .toList();
  }

  /** The plan's notes on failed looks. */
  public List<String> notes() {
    return shown.stream()
        .filter(s -> s.certificate().isEmpty())
        .map(s ->
            "The SDK could not read the certificate of member %s at %s: %s."
                .formatted(MemberName.label(s.member()), s.peerUrl(), s.why()))
        .toList();
  }

  /** Why a certificate is not the one for that peer URL. */
  public static Optional<Refusal> against(PeerCertificate certificate, URI peerUrl, String whose) {
    String host = Urls.host(peerUrl);
    if (certificate.isAcceptedAt(peerUrl)) {
      return Optional.empty();
    }
    return Optional.of(
        new Refusal(
            Code.MEMBER_MISMATCH,
            "The certificate of %s is for %s, but the peer URL is %s."
                .formatted(whose, certificate.names(), peerUrl),
            "Find out which host runs which member. Then issue a certificate for %s, or correct the peer URL with 'etcdctl member update'."
                .formatted(host)));
  }

  private static String label(EtcdMember member) {
    return "member " + MemberName.label(member);
  }
}

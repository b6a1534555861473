package io.clusterrecovery.etcd.internal.client;

import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.internal.shared.net.Certificates;
import io.clusterrecovery.internal.shared.net.DnsName;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import java.net.InetAddress;
import java.net.URI;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Whose a certificate says it is.
 *
 * @param names the DNS names and addresses among its subject alternative names
 * @param selfSigned whether it is its own authority, as etcd's {@code --peer-auto-tls} makes them,
 *     with which names are not looked at
 */
public record PeerCertificate(List<String> names, boolean selfSigned) {
  private static final Set<Integer> DNS_AND_ADDRESS = Set.of(2, 7);

  /** Copies the list. */
  public PeerCertificate {
    names = List.copyOf(names);
  }

  public static PeerCertificate of(X509Certificate certificate) throws CertificateException {
    List<String> names = new ArrayList<>();
    if (certificate.getSubjectAlternativeNames() != null) {
      for (List<?> name : certificate.getSubjectAlternativeNames()) {
        if (name.get(0) instanceof Integer kind && DNS_AND_ADDRESS.contains(kind)) {
          names.add(String.valueOf(name.get(1)));
        }
      }
    }
    boolean own =
        certificate.getIssuerX500Principal().equals(certificate.getSubjectX500Principal());
    return new PeerCertificate(names, own);
  }

  /** The first of a file of them; empty if there is none that can be read. */
  public static Optional<PeerCertificate> parse(byte[] pem) {
    try {
      return Optional.of(of(Certificates.first(pem)));
    } catch (CertificateException e) {
      return Optional.empty();
    }
  }

  /** Whether it is for that name or address, as TLS has it. */
  public boolean isFor(String host) {
    Optional<InetAddress> address = IpAddresses.parseHost(host);
    return names.stream()
        .anyMatch(name ->
            address.isEmpty() ? fits(name, host) : address.equals(IpAddresses.parseHost(name)));
  }

  /** {@return whether a member that connects to that peer URL accepts these names} */
  public boolean isAcceptedAt(URI peerUrl) {
    return selfSigned || isFor(Urls.host(peerUrl));
  }

  /** A wildcard stands for one label. */
  private static boolean fits(String name, String host) {
    String wanted = DnsName.normalized(host);
    String given = DnsName.normalized(name);
    return given.startsWith("*.")
        ? wanted.indexOf('.') > 0
            && wanted.substring(wanted.indexOf('.')).equals(given.substring(1))
        : wanted.equals(given);
  }
}

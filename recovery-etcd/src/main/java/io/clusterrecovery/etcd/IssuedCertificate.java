package io.clusterrecovery.etcd;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Printable;
import java.time.Instant;
import java.util.List;

/**
 * A certificate that the signer has issued.
 *
 * @param request the name of the certificate request, chosen by the client that sent it
 * @param subject the subject, such as {@code CN=system:etcd-peer:etcd-1.example.com, …}
 * @param names the DNS names and addresses in the certificate
 * @param serial its serial number, in hexadecimal
 * @param until when it expires
 */
public record IssuedCertificate(
    String request, String subject, List<String> names, String serial, Instant until) {

  /** Checks for null, copies the list. */
  public IssuedCertificate {
    requireNonNull(request, "request");
    requireNonNull(subject, "subject");
    requireNonNull(serial, "serial");
    requireNonNull(until, "until");
    names = List.copyOf(names);
  }

  @Override
  public String toString() {
    return Printable.line(
        "%s for %s, serial %s, until %s"
            .formatted(subject, String.join(", ", names), serial, until));
  }
}

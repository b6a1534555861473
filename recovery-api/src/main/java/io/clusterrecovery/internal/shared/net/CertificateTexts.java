package io.clusterrecovery.internal.shared.net;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.HostState;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Collects the PEM texts of certificates by file, and reads from when to when they are good. */
public final class CertificateTexts {
  private final Map<String, StringBuilder> texts = new LinkedHashMap<>();
  private StringBuilder current = new StringBuilder();

  public void begin(String path) {
    current = new StringBuilder();
    texts.put(path, current);
  }

  public void add(String line) {
    current.append(line).append('\n');
  }

  /** Adds what a kubeconfig holds in itself. */
  public void embedded(String base64) {
    try {
      current.append(new String(Base64.getDecoder().decode(base64.strip()), US_ASCII));
    } catch (IllegalArgumentException e) {
      current.append("not valid base64");
    }
  }

  /**
   * Reads them.
   *
   * @param unread is told which files hold nothing that could be read
   * @return for each file its own certificate; for a bundle of authorities the one that lasts
   *     longest
   */
  public List<HostState.CertificateSpan> spans(List<String> unread) {
    List<HostState.CertificateSpan> spans = new ArrayList<>();
    texts.forEach((path, text) -> {
      try {
        spans.add(span(path, Certificates.all(text.toString().strip().getBytes(US_ASCII))));
      } catch (CertificateException e) {
        unread.add(path + ": " + FailureText.of(e));
      }
    });
    return spans;
  }

  /** {@return the certificates of a file; none if it has none that can be read} */
  public List<X509Certificate> certificates(String path) {
    try {
      return Certificates.all(
          texts.getOrDefault(path, new StringBuilder()).toString().strip().getBytes(US_ASCII));
    } catch (CertificateException e) {
      return List.of();
    }
  }

  private static HostState.CertificateSpan span(String path, List<X509Certificate> all) {
    X509Certificate first = all.get(0);
    X509Certificate counts =
        first.getBasicConstraints() < 0
            ? first
            : all.stream().max(Comparator.comparing(X509Certificate::getNotAfter)).orElse(first);
    return new HostState.CertificateSpan(
        path,
        counts.getSubjectX500Principal().getName(),
        counts.getNotBefore().toInstant(),
        counts.getNotAfter().toInstant());
  }
}

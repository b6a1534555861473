package io.clusterrecovery.etcd.internal.status;

import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;

import io.clusterrecovery.HostState;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.host.HostAnswers;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.net.CertificateTexts;
import io.clusterrecovery.internal.shared.net.Invalidity;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The validity of certificates on a host.
 *
 * <p>A certificate is invalid before its beginning and after its end, by its host's clock. If it is
 * valid by this machine's clock, and the two are more than two minutes apart, the diagnosis blames
 * the clock, and nothing should be renewed.
 *
 * @param now the time by the host's clock
 */
public record CertificateDates(Instant now, List<HostState.CertificateSpan> spans) {
  private static final String SCRIPT = HostScripts.load(CertificateDates.class, "certificates.sh");

  public static final String ROTATE =
      "Follow 'Manual Rotation of CA Certificates' in the documentation of Kubernetes.";

  /** Reads those of the files that exist. */
  public static CertificateDates of(RemoteHost host, List<String> files) {
    String printed = print(host, files);
    long seconds = Long.parseLong(new HostAnswers(printed).text("now"));
    return new CertificateDates(
        Instant.ofEpochSecond(seconds), parse(printed).spans(new ArrayList<>()));
  }

  /** {@return the whole certificates in those of the files that exist} */
  public static CertificateTexts readTexts(RemoteHost host, List<String> files) {
    return parse(print(host, files));
  }

  private static String print(RemoteHost host, List<String> files) {
    return runScript(
            host, "reading certificates", SCRIPT, files.stream().distinct().toArray(String[]::new))
        .wholeOut();
  }

  private static CertificateTexts parse(String printed) {
    CertificateTexts texts = new CertificateTexts();
    for (String line : printed.lines().toList()) {
      if (line.startsWith("certificate=")) {
        texts.begin(line.substring("certificate=".length()));
      } else if (line.startsWith("embedded=")) {
        texts.embedded(line.substring("embedded=".length()));
      } else {
        texts.add(line);
      }
    }
    return texts;
  }

  /** {@return the files that etcd's settings name} */
  public static List<String> ofEtcd(Map<String, String> settings) {
    return EtcdService.CERTIFICATES.stream()
        .flatMap(flag -> Stream.ofNullable(settings.get(flag)))
        .toList();
  }

  /** {@return whether a file has the name that kubeadm gives an authority} */
  public static boolean isAuthority(HostState.CertificateSpan span) {
    return span.path().endsWith("ca.crt");
  }

  /** No renewal helps, because each certificate is only valid while its authority is. */
  public static String cureOfAuthority(Invalidity why) {
    return why.expired()
        ? ROTATE + " If the clock of the host is wrong, correct the clock instead."
        : "If the clock of the host is wrong, correct the clock. Otherwise the authority was made while a clock was ahead: wait until %s, or make a new one. %s"
            .formatted(why.limit(), ROTATE);
  }

  /** {@return those that are not valid now, or no longer after this time} */
  public List<HostState.CertificateSpan> endingWithin(Duration time) {
    return spans.stream()
        .filter(span ->
            Invalidity.of(span, now).or(() -> Invalidity.of(span, now.plus(time))).isPresent())
        .toList();
  }

  public List<HostState.CertificateSpan> invalid() {
    return endingWithin(Duration.ZERO);
  }

  /** {@return why one of the {@link #invalid} ones is so} */
  public Invalidity whyInvalid(HostState.CertificateSpan span) {
    return Invalidity.of(span, now).orElseThrow();
  }
}

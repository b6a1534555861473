package io.clusterrecovery.internal.text;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Plain words for the JDK's failures of TLS. Its own are from {@code PKIXValidator}, {@code
 * CertificateValidity}, {@code HostnameChecker} and {@code Alert}, below {@code sun.security}.
 */
public final class TlsWords {
  /** Newer JDKs put the alert's name first. The reasons that follow only repeat the first. */
  private static final String ALERT = "(?:\\(\\w+\\) )?";

  private static final List<Map.Entry<Pattern, String>> KNOWN =
      List.of(
          plain(
              "PKIX path .*?NotAfter: ([^:]*:\\d+:[^:]*).*",
              "the server's certificate expired on $1"),
          plain(
              "PKIX path .*?NotBefore: ([^:]*:\\d+:[^:]*).*",
              "the server's certificate is not valid before $1"),
          plain(
              "PKIX path .*?(?:unable to find valid certification path|does not chain with any|signature check failed).*",
              "the server's certificate is not from a trusted authority"),
          plain(
              "No (?:subject alternative (?:DNS )?)?names? matching (?:IP address )?(\\S+) found.*",
              "the server's certificate is not for $1"),
          plain(
              "Received (fatal alert: (?:\\w*certificate\\w*|unknown_ca)).*",
              "the server rejects the client's certificate ($1)"));

  private TlsWords() {}

  private static Map.Entry<Pattern, String> plain(String raw, String words) {
    return Map.entry(Pattern.compile(ALERT + raw), words);
  }

  public static String translate(String failure) {
    for (Map.Entry<Pattern, String> known : KNOWN) {
      Matcher raw = known.getKey().matcher(failure);
      if (raw.find()) {
        return raw.replaceFirst(known.getValue());
      }
    }
    return failure;
  }
}

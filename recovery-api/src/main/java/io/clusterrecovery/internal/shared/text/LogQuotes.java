package io.clusterrecovery.internal.shared.text;

import io.clusterrecovery.Printable;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Makes another program's message fit to be quoted: short, printable, and without credentials. */
public final class LogQuotes {
  private static final int LONGEST = 400;
  private static final int LONGEST_READ = 4000;
  private static final String MASK = "***";

  /** The first group of each pattern stays. */
  private static final List<Pattern> SECRETS =
      Stream.of(
              "(?s)(-----BEGIN ).*",
              "(://)[^/\\s]+(?=@)",
              "(?i)(\\b(?:bearer|basic) )(?!token\\b|auth)[\\w.~+/=-]{6,}",
              "(?i)((?:password|passwd|secret|token|key-data|api[-_]?key|access[-_]?key|signature|credential)(?:=|[\"']: ?|: ?(?=[\"']|\\S*\\d|\\S+$)))(?:\"[^\"]*\"|'[^']*'|[^\\s,&\"']+)",
              "(?i)(invalid (?:value|argument) )[\"'].*?[\"'](?= for .{0,60}(?:password|secret|token))",
              // A JSON web token, a bootstrap token, base64, and Go's dump of bytes.
              "()\\beyJ[\\w.-]{16,}",
              "()\\b[a-z0-9]{6}\\.[a-z0-9]{16}\\b",
              "()(?<![\\w+/])(?=[\\w+/]*\\d)(?=[\\w+/]*[A-Z])(?:[A-Za-z0-9+/]{40,}=*|[A-Za-z0-9+/]{22}==|[A-Za-z0-9+/]{32}(?![\\w+/.-]))",
              "(\\[](?:byte|uint8)\\{)[^}]+")
          .map(Pattern::compile)
          .toList();

  private LogQuotes() {}

  /**
   * {@return the text to quote} A long one keeps both ends, because Go names the root cause last.
   */
  public static String clean(String message) {
    String text = message.substring(0, Math.min(message.length(), LONGEST_READ));
    for (Pattern secret : SECRETS) {
      text = secret.matcher(text).replaceAll("$1" + MASK);
    }
    text = Printable.line(text.strip().replace('"', '\''));
    return text.length() <= LONGEST
        ? text
        : text.substring(0, LONGEST / 2) + " … " + text.substring(text.length() - LONGEST / 2);
  }
}

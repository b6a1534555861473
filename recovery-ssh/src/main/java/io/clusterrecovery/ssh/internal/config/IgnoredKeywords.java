package io.clusterrecovery.ssh.internal.config;

import io.clusterrecovery.internal.shared.net.IpAddresses;
import io.clusterrecovery.ssh.internal.NamePatterns;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The keywords of a host's configuration that change trust, route or login for ssh, and that JSch
 * does not honour. Their meanings are in ssh_config(5).
 *
 * @param values by keyword, as the manual spells it
 * @param blocks the conditions whose blocks were left out
 * @param slips a sentence about each misspelt keyword
 */
public record IgnoredKeywords(Map<String, String> values, List<String> blocks, List<String> slips) {
  public static final IgnoredKeywords NONE = new IgnoredKeywords(Map.of(), List.of(), List.of());

  /** The part of a connection that keywords change. */
  public enum Topic {
    TRUST("KnownHostsCommand VerifyHostKeyDNS GSSAPIKeyExchange"),
    ROUTE("CanonicalizeHostname BindAddress BindInterface AddressFamily"),
    LOGIN(
        "PKCS11Provider SecurityKeyProvider HostbasedAuthentication PreferredAuthentications PubkeyAcceptedAlgorithms PubkeyAcceptedKeyTypes UseKeychain"),
    ALGORITHMS(
        "KexAlgorithms Ciphers MACs HostKeyAlgorithms CASignatureAlgorithms RequiredRSASize");

    private final String keywords;

    Topic(String keywords) {
      this.keywords = keywords;
    }

    private Stream<String> keywords() {
      return Stream.of(keywords.split(" ", -1));
    }
  }

  /**
   * With these, a connection that works can still be one that ssh would refuse, or make to another
   * host.
   */
  private static final List<String> ALWAYS_NAMED =
      List.of("KnownHostsCommand", "CanonicalizeHostname", "BindAddress", "BindInterface");

  static Stream<String> all() {
    return Stream.of(Topic.values()).flatMap(Topic::keywords);
  }

  static IgnoredKeywords of(SshConfig config) {
    Map<String, String> values = new HashMap<>();
    all()
        .forEach(keyword ->
            config
                .first(keyword.toLowerCase(Locale.ROOT))
                .filter(value -> !value.matches("(?i)no|false|none|any|internal|publickey"))
                .ifPresent(value -> values.put(keyword, value)));
    if (IpAddresses.parse(config.hostName()).isPresent()) {
      values.remove("CanonicalizeHostname");
      values.remove("AddressFamily");
    }
    return new IgnoredKeywords(Map.copyOf(values), config.ignoredBlocks(), config.slips());
  }

  /** {@return the keywords that can explain a failure} */
  public List<String> about(Topic... topics) {
    return withBlocks(Stream.of(topics).flatMap(Topic::keywords).filter(values::containsKey));
  }

  /**
   * {@return the keywords that matter although the connection works} Many systems list algorithms
   * for all hosts, so a list counts only if it excludes the chosen one.
   *
   * @param chosen the algorithms of the connection, by their keywords
   */
  public List<String> despiteSuccess(Map<String, String> chosen) {
    return withBlocks(
        values.keySet().stream()
            .filter(keyword ->
                ALWAYS_NAMED.contains(keyword)
                    || excludes(values.getOrDefault(keyword, ""), chosen.get(keyword))));
  }

  private List<String> withBlocks(Stream<String> keywords) {
    return Stream.concat(keywords, blocks.stream()).distinct().sorted().toList();
  }

  private static boolean excludes(String list, @Nullable String algorithm) {
    return algorithm != null
        && !list.startsWith("+")
        && !list.startsWith("^")
        && NamePatterns.match(List.of(list.replaceFirst("^-", "").split(",", -1)), algorithm)
            == list.startsWith("-");
  }

  /** {@return the sentence that names these keywords} */
  public static String describe(List<String> keywords) {
    return "The built-in SSH client does not honour %s of your SSH configuration."
        .formatted(String.join(", ", keywords));
  }

  /** A command can have a token among its arguments. */
  @Override
  public String toString() {
    return values.keySet().toString();
  }
}

package io.clusterrecovery.ssh.internal.config;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.ssh.internal.ConnectLimits;
import io.clusterrecovery.ssh.internal.Defaults;
import io.clusterrecovery.ssh.internal.SshName;
import io.clusterrecovery.ssh.internal.login.KeyFile;
import io.clusterrecovery.ssh.internal.login.Login;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A host's settings in OpenSSH configurations, and OpenSSH's own defaults where they are silent.
 */
public final class ConfiguredHost {
  private static final List<String> USERS_KNOWN_HOSTS =
      List.of("~/.ssh/known_hosts", "~/.ssh/known_hosts2");
  private static final List<String> KNOWN_HOSTS_OF_ALL =
      List.of("/etc/ssh/ssh_known_hosts", "/etc/ssh/ssh_known_hosts2");

  private static final List<String> OF_ALL_LINES = List.of("identityfile", "certificatefile");
  private static final List<String> OF_FIRST_LINE =
      List.of(
          "hostname",
          "port",
          "user",
          "identitiesonly",
          "identityagent",
          "proxyjump",
          "proxycommand",
          "controlpath",
          "revokedhostkeys",
          "hostkeyalias",
          "userknownhostsfile",
          "globalknownhostsfile");

  private final @Nullable String user;
  private final SshConfig config;
  private final List<Path> files;
  private final Path home;
  private final Map<String, String> environment;

  /**
   * Reads what the files say of a host.
   *
   * @param target its name in the files, with or without {@code USER@} before it
   */
  public ConfiguredHost(
      String target, List<Path> files, Path home, Map<String, String> environment) {
    int at = target.lastIndexOf('@');
    this.user = at < 0 ? null : SshName.user(target.substring(0, at));
    this.config = SshConfig.read(SshName.host(target.substring(at + 1)), files, home, environment);
    this.files = files;
    this.home = home;
    this.environment = environment;
  }

  /** {@return the entry of another host in the same files} */
  public ConfiguredHost other(String alias) {
    return new ConfiguredHost(alias, files, home, environment);
  }

  /** {@return the values that the files give, by the keywords that a connection uses} */
  public Map<String, List<String>> values() {
    Map<String, List<String>> values = new HashMap<>();
    OF_ALL_LINES.forEach(keyword -> values.put(keyword, config.all(keyword)));
    OF_FIRST_LINE.forEach(keyword -> values.put(keyword, config.firstList(keyword)));
    IgnoredKeywords.all()
        .map(keyword -> keyword.toLowerCase(Locale.ROOT))
        .forEach(keyword -> values.put(keyword, config.firstList(keyword)));
    values.values().removeIf(List::isEmpty);
    values.replace("hostname", List.of(host()));
    return Map.copyOf(values);
  }

  public IgnoredKeywords ignored() {
    return IgnoredKeywords.of(config);
  }

  /** Throws if only the system's ssh can tell which blocks apply. */
  public void requireUnderstood() {
    config.requireUnderstood();
  }

  /** {@return the file, if one stands in place of the user's and the system's} */
  public Optional<Path> onlyFile() {
    return files.size() == 1 ? Optional.of(files.get(0)) : Optional.empty();
  }

  /** {@return the user before the {@code @}} */
  public Optional<String> givenUser() {
    return Optional.ofNullable(user);
  }

  public Optional<Duration> connectTimeout() {
    return config.first("connecttimeout").flatMap(ConnectLimits::parse);
  }

  public List<Path> revokedKeys(String user, int port) {
    return config.firstList("revokedhostkeys").stream()
        .filter(file -> !"none".equalsIgnoreCase(file))
        .map(tokens(user, port)::path)
        .toList();
  }

  public String alias() {
    return config.alias();
  }

  public String host() {
    return valid(config.hostName(), SshName::host);
  }

  public int port() {
    return config
        .first("port")
        .map(p -> valid(p, port -> SshName.port(Services.port(port))))
        .orElse(Defaults.PORT);
  }

  public String user() {
    return user != null
        ? user
        : valid(config.first("user").orElseGet(LocalNames::user), SshName::user);
  }

  @Nullable
  public String keyAlias() {
    return config.first("hostkeyalias").orElse(null);
  }

  /** {@return the files of known keys: the user's, then everybody's} */
  public List<Path> knownHosts(String user, int port) {
    return Stream.of(
            either("userknownhostsfile", USERS_KNOWN_HOSTS),
            either("globalknownhostsfile", KNOWN_HOSTS_OF_ALL))
        .flatMap(List::stream)
        .filter(f -> !"none".equalsIgnoreCase(f))
        .map(tokens(user, port)::path)
        .toList();
  }

  public Login login(String user, int port) {
    List<String> named = config.all("identityfile");
    List<KeyFile> keys =
        named.isEmpty()
            ? Login.defaults(home)
            : named.stream()
                .filter(f -> !"none".equals(f))
                .map(f -> new KeyFile(tokens(user, port).path(f), null))
                .toList();
    List<Path> certificates =
        config.all("certificatefile").stream().map(tokens(user, port)::path).toList();
    return new Login(
        false, keys, certificates, agent(user, port).orElse(null), config.isYes("identitiesonly"));
  }

  /** {@return the jumps, in the order in which they are made} */
  public List<JumpSpec> jumps() {
    return config.first("proxyjump").map(j -> valid(j, JumpSpec::parse)).orElse(List.of());
  }

  /** {@return the arguments of the command through which the host is reached, if there is one} */
  public List<String> proxyCommand(String user, int port) {
    Optional<String> command =
        config.first("proxycommand").filter(c -> !"none".equalsIgnoreCase(c));
    if (command.isPresent() && config.isYes("proxyusefdpass")) {
      throw SshConfig.unsupported("ProxyUseFdpass is not supported.");
    }
    return command
        .map(c -> UserShell.running("exec " + tokens(user, port).command(c), environment))
        .orElse(List.of());
  }

  private Optional<Path> agent(String user, int port) {
    String socket = config.first("identityagent").orElse("SSH_AUTH_SOCK");
    return switch (socket) {
      case "none" -> Optional.empty();
      case "SSH_AUTH_SOCK" -> Login.agent(environment);
      default ->
          socket.startsWith("$") && !socket.startsWith("${")
              ? Optional.ofNullable(environment.get(socket.substring(1))).map(Path::of)
              : Optional.of(tokens(user, port).path(socket));
    };
  }

  private List<String> either(String keyword, List<String> otherwise) {
    List<String> named = config.firstList(keyword);
    return named.isEmpty() ? otherwise : named;
  }

  private ConfigTokens tokens(String user, int port) {
    return config.tokens(host(), user, String.valueOf(port));
  }

  private static <T> T valid(String text, Function<String, T> check) {
    try {
      return check.apply(text);
    } catch (IllegalArgumentException e) {
      throw SshConfig.unreadable(FailureText.of(e) + ".", e);
    }
  }
}

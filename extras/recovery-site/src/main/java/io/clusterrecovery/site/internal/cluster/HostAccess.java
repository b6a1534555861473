package io.clusterrecovery.site.internal.cluster;

import io.clusterrecovery.Master;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Secret;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.site.SiteSection;
import io.clusterrecovery.site.internal.sitefile.SshChoice;
import io.clusterrecovery.ssh.SshHost;
import io.clusterrecovery.ssh.SshHostBuilder;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Opens hosts by SSH.
 *
 * <p>For each master, the first of these that applies decides how it is reached:
 *
 * <ol>
 *   <li>Its {@code ssh} value in the site file. Discovery sets that for SSH aliases, and for names
 *       that share their settings with the first host. An alias that this machine lacks is skipped.
 *   <li>Its name, if that has SSH settings or a shared connection, and leads to its address.
 *   <li>Such a name, or one with a domain, that leads elsewhere or through a proxy, if that host
 *       has the master's address. It gets no other command before it has shown that.
 *   <li>Its address. For a new master, an SSH alias of that address counts too.
 * </ol>
 *
 * @param config the SSH configuration in place of the user's
 * @param settings the section {@code ssh} of a site file, which comes before the configuration
 * @param own the caller's own way to a host; it may return null
 * @param choices those of the caller, besides those of the site file
 * @param idle hosts that stay open until {@link #closeIdle}
 */
public record HostAccess(
    Optional<Path> config,
    Optional<Secret> sudo,
    Optional<SiteSection> settings,
    Function<String, @Nullable RemoteHost> own,
    Set<SshChoice> choices,
    Queue<RemoteHost> idle) {

  private static final String ALIAS = "[A-Za-z0-9][A-Za-z0-9._-]*";
  private static final Duration BRIEF_LIMIT = Duration.ofSeconds(5);

  private static final Duration RESOLVING_LIMIT = Duration.ofSeconds(2);
  private static final String HOST_NAME = "hostname";

  /** The keys of a site file's section, with the keywords that they override. */
  private static final Map<String, String> OVERRIDES =
      Map.of(
          "user",
          "user",
          "port",
          "port",
          "identity",
          "identityfile",
          "knownHosts",
          "userknownhostsfile");

  public static HostAccess of(
      Optional<Path> config,
      Optional<Secret> sudo,
      Set<SshChoice> choices,
      Function<String, @Nullable RemoteHost> own) {
    return new HostAccess(
        config, sudo, Optional.empty(), own, new TreeSet<>(choices), new ConcurrentLinkedQueue<>());
  }

  HostAccess with(SiteSection section) {
    return new HostAccess(config, sudo, Optional.of(section), own, choices, idle);
  }

  /**
   * {@return a host} Does not connect yet.
   *
   * @param brief whether it may well be silent, so that nobody should wait for it
   */
  public RemoteHost open(String target, boolean brief) {
    RemoteHost given = own.apply(target);
    if (given != null) {
      return given;
    }
    SshHostBuilder host = builder(target);
    sudo.ifPresent(host::sudoPassword);
    if (has(SshChoice.SYSTEM_SSH)) {
      host.systemSsh();
    }
    if (has(SshChoice.NO_FORWARDING)) {
      host.withoutForwarding();
    }
    return (brief ? host.answerLimit(BRIEF_LIMIT).reconnectLimit(BRIEF_LIMIT) : host).build();
  }

  private boolean has(SshChoice choice) {
    return choices.contains(choice) || settings.filter(choice::isIn).isPresent();
  }

  /**
   * Closes a host that may be opened again. The system's ssh stays connected, so that it asks only
   * once.
   */
  public void release(RemoteHost host) {
    if (has(SshChoice.SYSTEM_SSH)) {
      idle.add(host);
    } else {
      host.close();
    }
  }

  public void closeIdle() {
    idle.forEach(RemoteHost::close);
    idle.clear();
  }

  /** {@return the options with which {@code recover} reaches the hosts in the same way} */
  public List<String> options() {
    List<String> words = new ArrayList<>();
    config.ifPresent(file -> words.addAll(List.of("--ssh-config", file.toString())));
    choices.forEach(choice -> words.add(choice.option()));
    sudo.ifPresent(any -> words.add("--ask-sudo-password"));
    return words;
  }

  private SshHostBuilder builder(String name) {
    SshDestination given = SshDestination.of(name);
    String target = given.target();
    SshHostBuilder host =
        configFile()
            .map(file -> SshHost.fromConfig(target, file))
            .orElseGet(() -> SshHost.fromConfig(target));
    settings.ifPresent(section -> {
      section.optional("user").filter(any -> !given.hasUser()).ifPresent(host::user);
      if (given.port().isEmpty() && section.optional("port").isPresent()) {
        host.port(section.port("port", SshHost.DEFAULT_PORT));
      }
      section.path("identity").ifPresent(host::identity);
      section.path("knownHosts").ifPresent(host::knownHosts);
    });
    given.port().ifPresent(host::port);
    return host;
  }

  private Optional<Path> configFile() {
    return config.or(() -> settings.flatMap(section -> section.path("config")));
  }

  /**
   * {@return how to log in to a master, old or new} This is the one rule for it. The name is what
   * works for the operator, but a name such as {@code master-0} can also belong to another cluster,
   * or to the host's predecessor. So it must lead to the address, or its host must have the
   * address.
   *
   * @param otherwise what SSH calls the address
   */
  public SshRoute route(String name, String address, String otherwise) {
    if (!name.matches(ALIAS)
        || Master.isIpAddress(name)
        || !Master.isIpAddress(address)
        || own.apply(address) != null) {
      return SshRoute.to(otherwise);
    }
    boolean alias = isAlias(name);
    boolean meant = hasOwnSettings(name, address) || hasSharedConnection(name, address);
    boolean complete = hasAllKeywordsOf(name, address);
    if (!alias && !meant && !(complete && name.contains(".") && otherwise.equals(address))) {
      return SshRoute.to(otherwise);
    }
    List<InetAddress> found = resolveBriefly(hostName(name));
    boolean leadsThere = IpAddresses.parse(address).filter(found::contains).isPresent();
    if (leadsThere && (meant || (alias && complete))) {
      return SshRoute.to(name);
    }
    return alias || (found.isEmpty() ? meant && proxyOf(name).isPresent() : !leadsThere)
        ? new SshRoute(otherwise, Optional.of(name))
        : SshRoute.to(otherwise);
  }

  /** {@return the same for a master that no site file describes} */
  public SshRoute route(String name, String address) {
    return isAlias(name) && (own.apply(name) != null || !Master.isIpAddress(address))
        ? SshRoute.to(name)
        : route(name, address, aliasOf(address));
  }

  /** {@return whether the SSH configuration gives an address for a name} */
  public boolean isAlias(String name) {
    return name.matches(ALIAS) && !Master.isIpAddress(name) && !hostName(name).equals(name);
  }

  /** {@return an alias of an address, or else the address} */
  String aliasOf(String address) {
    return aliasesBefore(address).stream()
        .filter(alias -> hostName(alias).equals(address))
        .findFirst()
        .orElse(address);
  }

  /** The socket of a shared connection depends on the name that the person has typed. */
  private boolean hasSharedConnection(String name, String address) {
    if (!has(SshChoice.SYSTEM_SSH)
        || !name.matches(ALIAS)
        || own.apply(address) != null
        || !configured(name).containsKey("controlpath")) {
      return false;
    }
    return askSsh(name, "-O", "check").isPresent();
  }

  /**
   * {@return what the system's ssh prints with options that open no connection; empty if it fails}
   */
  private Optional<String> askSsh(String target, String... options) {
    List<String> words = command(target);
    words.addAll(1, List.of(options));
    try {
      Process ssh = new ProcessBuilder(words).redirectError(Redirect.DISCARD).start();
      try {
        return Concurrently.join(
            Concurrently.start(() ->
                    ssh.inputReader(StandardCharsets.UTF_8)
                        .lines()
                        .collect(Collectors.joining("\n")))
                .thenCombine(
                    ssh.onExit(),
                    (out, ended) ->
                        ended.exitValue() == 0 ? Optional.of(out) : Optional.<String>empty())
                .completeOnTimeout(Optional.empty(), BRIEF_LIMIT.toSeconds(), TimeUnit.SECONDS));
      } finally {
        ssh.destroy();
      }
    } catch (IOException e) {
      // The login names a missing ssh.
      return Optional.empty();
    }
  }

  /** {@return whether a name leads nowhere on this machine, as the alias of a colleague does} */
  boolean lacksAlias(String alias, String address) {
    if (!alias.matches(ALIAS)
        || Master.isIpAddress(alias)
        || !Master.isIpAddress(address)
        || !hostName(alias).equals(alias)
        || proxyOf(alias).isPresent()
        || !resolve(alias).isEmpty()) {
      return false;
    }
    // The system's ssh reads more files and keywords than the SDK does.
    return !has(SshChoice.SYSTEM_SSH)
        || askSsh(alias, "-G")
            .filter(all ->
                all.lines().anyMatch(("hostname " + alias)::equalsIgnoreCase)
                    && all.lines().noneMatch(line -> line.matches("proxy(jump|command) .*")))
            .isPresent();
  }

  /** {@return the address to which this machine's SSH configuration and resolver lead a name} */
  public Optional<String> findAddress(String name) {
    return name.matches(ALIAS)
        ? resolveBriefly(hostName(name)).stream()
            .map(InetAddress::getHostAddress)
            .filter(address -> !IpAddresses.isOfEveryHost(address))
            .findFirst()
        : Optional.empty();
  }

  /**
   * {@return whether the SSH configuration says more of a name than of the address} A block {@code
   * Host master-*} does that. An address that has a keyword of its own is meant to be used.
   */
  public boolean hasOwnSettings(String name, String address) {
    if (!name.matches(ALIAS) || !Master.isIpAddress(address) || own.apply(address) != null) {
      return false;
    }
    return !configured(name).equals(configured(address)) && hasAllKeywordsOf(name, address);
  }

  private boolean hasAllKeywordsOf(String name, String address) {
    return configured(name).keySet().containsAll(configured(address).keySet());
  }

  /**
   * {@return whether the SSH configuration says the same of a name as of another one without a
   * HostName}
   */
  public boolean areAlike(String one, String other) {
    return other.matches(ALIAS)
        && hostName(other).equals(other)
        && configured(one).equals(configured(other));
  }

  private Map<String, List<String>> configured(String target) {
    Map<String, List<String>> values = new HashMap<>(builder(target).configuration());
    values.remove(HOST_NAME);
    OVERRIDES.forEach((key, keyword) ->
        settings
            .flatMap(section -> section.optional(key))
            .ifPresent(any -> values.remove(keyword)));
    return values;
  }

  /** {@return the ProxyJump or ProxyCommand of a host} */
  public Optional<String> proxyOf(String target) {
    Map<String, List<String>> values = own.apply(target) == null ? configured(target) : Map.of();
    return Stream.of("proxyjump", "proxycommand")
        .filter(values::containsKey)
        .map(keyword -> String.join(" ", values.getOrDefault(keyword, List.of())))
        .filter(proxy -> !proxy.equalsIgnoreCase("none"))
        .findFirst();
  }

  public String hostName(String alias) {
    return builder(alias).configuration().getOrDefault(HOST_NAME, List.of(alias)).get(0);
  }

  public static boolean resolvesTo(String name, String address) {
    return IpAddresses.parse(address).filter(resolveBriefly(name)::contains).isPresent();
  }

  private static List<InetAddress> resolveBriefly(String name) {
    return Concurrently.join(
        Concurrently.start(() -> resolve(name))
            .completeOnTimeout(List.of(), RESOLVING_LIMIT.toMillis(), TimeUnit.MILLISECONDS));
  }

  private static List<InetAddress> resolve(String name) {
    try {
      return List.of(InetAddress.getAllByName(name));
    } catch (UnknownHostException e) {
      return List.of();
    }
  }

  /**
   * {@return the first alias of each block that mentions an address} Included files are not
   * searched.
   */
  private List<String> aliasesBefore(String address) {
    Path file =
        configFile().orElseGet(() -> Path.of(System.getProperty("user.home"), ".ssh", "config"));
    try {
      return Stream.of(
              Files.readString(file, StandardCharsets.ISO_8859_1)
                  .split("(?im)^\\s*Host[ \\t=]+", -1))
          .skip(1)
          .filter(block -> !address.isEmpty() && block.contains(address))
          .map(block -> block.split("\\s", 2)[0])
          .filter(alias -> alias.matches(ALIAS))
          .toList();
    } catch (IOException none) {
      return List.of();
    }
  }

  /** {@return the call of OpenSSH that reaches a host in the same way} */
  public List<String> command(String target) {
    SshDestination given = SshDestination.of(target);
    List<String> words = new ArrayList<>(List.of("ssh"));
    configFile().ifPresent(file -> words.addAll(List.of("-F", file.toString())));
    settings.ifPresent(section -> {
      section
          .optional("user")
          .filter(any -> !given.hasUser())
          .ifPresent(user -> words.addAll(List.of("-l", user)));
      section
          .optional("port")
          .filter(any -> given.port().isEmpty())
          .ifPresent(port -> words.addAll(List.of("-p", port)));
      section.path("identity").ifPresent(key -> words.addAll(List.of("-i", key.toString())));
      section.path("knownHosts").ifPresent(file -> words.add("-oUserKnownHostsFile=" + file));
    });
    given.port().ifPresent(port -> words.addAll(List.of("-p", port.toString())));
    // sudo asks only at a terminal.
    sudo.ifPresent(any -> words.add("-t"));
    words.add(given.target());
    return words;
  }
}

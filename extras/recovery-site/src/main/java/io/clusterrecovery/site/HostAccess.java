package io.clusterrecovery.site;

import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Secret;
import io.clusterrecovery.ssh.SshHost;
import io.clusterrecovery.ssh.SshHostBuilder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Opens hosts by SSH.
 *
 * @param config the SSH configuration in place of the user's
 * @param settings the section {@code ssh} of a site file, which comes before the configuration
 * @param own the caller's own way to a host; it may return null
 */
record HostAccess(
    Optional<Path> config,
    Optional<Secret> sudo,
    Optional<SiteSection> settings,
    Function<String, @Nullable RemoteHost> own) {

  private static final String ALIAS = "[A-Za-z0-9][A-Za-z0-9._-]*";
  private static final Duration BRIEF_LIMIT = Duration.ofSeconds(5);

  HostAccess with(SiteSection section) {
    return new HostAccess(config, sudo, Optional.of(section), own);
  }

  /**
   * {@return a host} Does not connect yet.
   *
   * @param brief whether it may well be silent, so that nobody should wait for it
   */
  RemoteHost open(String target, boolean brief) {
    RemoteHost given = own.apply(target);
    if (given != null) {
      return given;
    }
    SshHostBuilder host = builder(target);
    sudo.ifPresent(host::sudoPassword);
    return (brief ? host.connectLimit(BRIEF_LIMIT).reconnectLimit(BRIEF_LIMIT) : host).build();
  }

  private SshHostBuilder builder(String target) {
    SshHostBuilder host =
        configFile()
            .map(file -> SshHost.fromConfig(target, file))
            .orElseGet(() -> SshHost.fromConfig(target));
    settings.ifPresent(
        section -> {
          section.optional("user").ifPresent(host::user);
          if (section.optional("port").isPresent()) {
            host.port(section.port("port", SshHost.DEFAULT_PORT));
          }
          section.path("identity").ifPresent(host::identity);
          section.path("knownHosts").ifPresent(host::knownHosts);
        });
    return host;
  }

  private Optional<Path> configFile() {
    return config.or(() -> settings.flatMap(section -> section.path("config")));
  }

  /**
   * {@return what SSH calls a host} That is its name, if the SSH configuration gives an address for
   * it; else an alias of its address; else the address.
   */
  String target(String name, String address) {
    if (!name.equals(address) && name.matches(ALIAS) && !hostName(name).equals(name)) {
      return name;
    }
    return aliasesBefore(address).stream()
        .filter(alias -> hostName(alias).equals(address))
        .findFirst()
        .orElse(address);
  }

  private String hostName(String alias) {
    try (SshHost host = builder(alias).build()) {
      return host.name();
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
  List<String> command(String target) {
    List<String> words = new ArrayList<>(List.of("ssh"));
    configFile().ifPresent(file -> words.addAll(List.of("-F", file.toString())));
    settings.ifPresent(
        section -> {
          section.optional("user").ifPresent(user -> words.addAll(List.of("-l", user)));
          section.optional("port").ifPresent(port -> words.addAll(List.of("-p", port)));
          section.path("identity").ifPresent(key -> words.addAll(List.of("-i", key.toString())));
          section.path("knownHosts").ifPresent(file -> words.add("-oUserKnownHostsFile=" + file));
        });
    words.add(target);
    return words;
  }

  /** {@return whether a command can be run on a host} */
  static boolean answers(RemoteHost host) {
    try {
      return host.run(Command.of("true").asRoot()).succeeded();
    } catch (RecoveryException e) {
      if (e.code() == Code.INTERRUPTED) {
        throw e;
      }
      return false;
    }
  }
}

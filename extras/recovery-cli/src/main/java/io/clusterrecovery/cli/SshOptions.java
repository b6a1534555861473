package io.clusterrecovery.cli;

import io.clusterrecovery.Secret;
import io.clusterrecovery.cli.site.Section;
import io.clusterrecovery.ssh.SshHost;
import io.clusterrecovery.ssh.SshHostBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** How hosts are reached. Passwords are asked for at the terminal, and never an argument. */
final class SshOptions {
  private static final Duration LOST_LIMIT = Duration.ofSeconds(5);

  @Option(
      names = "--ssh-config",
      paramLabel = "FILE",
      description = "The SSH configuration, in place of yours.")
  @Nullable Path config;

  @Option(
      names = "--ask-sudo-password",
      description = "Ask for the password that sudo wants on the hosts.")
  boolean askSudo;

  private @Nullable Secret sudo;

  /**
   * {@return a host as the SSH configuration describes it}
   *
   * @param settings the section {@code ssh} of a site file, which comes first
   */
  SshHost host(String target, Section settings) {
    return built(builder(target, settings));
  }

  /** {@return the same for a host that is expected to be silent} */
  SshHost lostHost(String target, Section settings) {
    return built(builder(target, settings).connectLimit(LOST_LIMIT).reconnectLimit(LOST_LIMIT));
  }

  private SshHostBuilder builder(String target, Section settings) {
    SshHostBuilder host =
        Optional.ofNullable(config)
            .or(() -> settings.path("config"))
            .map(file -> SshHost.fromConfig(target, file))
            .orElseGet(() -> SshHost.fromConfig(target));
    settings.optional("user").ifPresent(host::user);
    if (settings.optional("port").isPresent()) {
      host.port(settings.port("port", SshHost.DEFAULT_PORT));
    }
    settings.path("identity").ifPresent(host::identity);
    settings.path("knownHosts").ifPresent(host::knownHosts);
    return host;
  }

  /** {@return a host as the SSH configuration alone describes it} */
  SshHost host(String target) {
    return built(config == null ? SshHost.fromConfig(target) : SshHost.fromConfig(target, config));
  }

  /** {@return whether the SSH configuration gives an address for a name} */
  boolean knows(String name, Section settings) {
    try (SshHost host = host(name, settings)) {
      return !host.name().equals(name);
    }
  }

  private SshHost built(SshHostBuilder host) {
    sudo().ifPresent(host::sudoPassword);
    return host.build();
  }

  private Optional<Secret> sudo() {
    if (askSudo && sudo == null) {
      if (!Terminal.isThere()) {
        throw new IllegalArgumentException("--ask-sudo-password needs a terminal");
      }
      char[] typed = Terminal.secret("Password for sudo on the hosts: ");
      sudo = Secret.of(String.valueOf(typed));
      Arrays.fill(typed, ' ');
    }
    return Optional.ofNullable(sudo);
  }
}

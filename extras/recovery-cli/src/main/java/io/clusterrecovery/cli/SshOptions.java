package io.clusterrecovery.cli;

import io.clusterrecovery.Secret;
import io.clusterrecovery.cli.platform.CliPlatforms;
import io.clusterrecovery.site.ClusterReader;
import io.clusterrecovery.ssh.SshHost;
import io.clusterrecovery.ssh.SshHostBuilder;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** How hosts are reached. Passwords are asked for at the terminal, and never an argument. */
final class SshOptions {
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

  /** {@return a reader of descriptions whose hosts are reached in this way} */
  ClusterReader reader() {
    ClusterReader reader = CliPlatforms.reader();
    Optional.ofNullable(config).ifPresent(reader::sshConfig);
    sudo().ifPresent(reader::sudoPassword);
    return reader;
  }

  /** {@return a host as the SSH configuration alone describes it} */
  SshHost host(String target) {
    SshHostBuilder host =
        config == null ? SshHost.fromConfig(target) : SshHost.fromConfig(target, config);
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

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

/** How hosts are reached. A password is never an argument. */
final class SshOptions {
  private static final String KEY_PASSWORD = "RECOVER_ETCD_KEY_PASSWORD";
  private static final String USER_PASSWORD = "RECOVER_ETCD_PASSWORD";

  @Option(
      names = "--ssh-config",
      paramLabel = "FILE",
      description = "The SSH configuration, in place of yours.")
  @Nullable Path config;

  @Option(
      names = "--ask-sudo-password",
      description = "Ask for the password that sudo wants on the hosts.")
  boolean askSudo;

  @Option(
      names = "--ask-key-password",
      description =
          "Ask for the password of the key with which clients reach etcd. A script sets "
              + KEY_PASSWORD
              + " instead.")
  boolean askKey;

  @Option(
      names = "--ask-etcd-password",
      description =
          "Ask for the password of etcd's user in the site file. A script sets "
              + USER_PASSWORD
              + " instead.")
  boolean askUser;

  private @Nullable Secret sudo;
  private @Nullable Secret key;
  private @Nullable Secret user;

  /** {@return a reader of descriptions whose hosts are reached in this way} */
  ClusterReader reader() {
    ClusterReader reader = CliPlatforms.reader();
    Optional.ofNullable(config).ifPresent(reader::sshConfig);
    sudo().ifPresent(reader::sudoPassword);
    keyPassword().ifPresent(reader::etcdKeyPassword);
    userPassword().ifPresent(reader::etcdPassword);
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
      sudo = ask("--ask-sudo-password", "Password for sudo on the hosts: ");
    }
    return Optional.ofNullable(sudo);
  }

  private Optional<Secret> keyPassword() {
    Optional<Secret> set = variable(KEY_PASSWORD);
    if (set.isEmpty() && askKey && key == null) {
      key = ask("--ask-key-password", "Password of etcd's client key: ");
    }
    return set.or(() -> Optional.ofNullable(key));
  }

  private Optional<Secret> userPassword() {
    Optional<Secret> set = variable(USER_PASSWORD);
    if (set.isEmpty() && askUser && user == null) {
      user = ask("--ask-etcd-password", "Password of etcd's user: ");
    }
    return set.or(() -> Optional.ofNullable(user));
  }

  private static Optional<Secret> variable(String name) {
    return Optional.ofNullable(System.getenv(name)).filter(text -> !text.isEmpty()).map(Secret::of);
  }

  private static Secret ask(String option, String question) {
    if (!Terminal.isThere()) {
      throw new IllegalArgumentException(option + " needs a terminal");
    }
    char[] typed = Terminal.secret(question);
    Secret secret = Secret.of(String.valueOf(typed));
    Arrays.fill(typed, ' ');
    return secret;
  }
}

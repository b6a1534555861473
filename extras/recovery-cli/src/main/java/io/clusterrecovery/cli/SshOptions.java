package io.clusterrecovery.cli;

import io.clusterrecovery.Secret;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterReader;
import io.clusterrecovery.ssh.SshHost;
import io.clusterrecovery.ssh.SshHostBuilder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for the access to hosts. A password is never an argument. */
final class SshOptions {
  private static final String SUDO_PASSWORD = "RECOVER_SUDO_PASSWORD";
  private static final String KEY_PASSWORD = "RECOVER_ETCD_KEY_PASSWORD";
  private static final String USER_PASSWORD = "RECOVER_ETCD_PASSWORD";

  @Option(
      names = "--ssh-config",
      paramLabel = "FILE",
      description = "The SSH configuration, in place of yours.")
  @Nullable Path config;

  @Option(
      names = "--system-ssh",
      description = "Connect with your own ssh program, as for a second factor.")
  boolean system;

  @Option(
      names = "--no-forwarding",
      description =
          "Reach etcd and the API through a command on the host, where sshd forbids forwarding.")
  boolean noForwarding;

  @Option(
      names = "--ask-sudo-password",
      description =
          "Ask for the password that sudo wants on the hosts. A script sets "
              + SUDO_PASSWORD
              + " instead.")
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

  /** A command that takes a site mixes these in. */
  final ScopeOptions scope = new ScopeOptions();

  private @Nullable Secret sudo;
  private @Nullable Secret key;
  private @Nullable Secret user;

  /** {@return a reader of descriptions whose hosts are reached in this way} */
  ClusterReader reader() {
    ClusterReader reader = scope.applyTo(ClusterDescription.reader());
    Optional.ofNullable(config).ifPresent(reader::sshConfig);
    sudo().ifPresent(reader::sudoPassword);
    keyPassword().ifPresent(reader::etcdKeyPassword);
    userPassword().ifPresent(reader::etcdPassword);
    if (system) {
      reader.systemSsh();
    }
    if (noForwarding) {
      reader.withoutForwarding();
    }
    return reader;
  }

  /** {@return a host as the SSH configuration alone describes it} */
  SshHost host(String target) {
    SshHostBuilder host =
        config == null ? SshHost.fromConfig(target) : SshHost.fromConfig(target, config);
    sudo().ifPresent(host::sudoPassword);
    if (system) {
      host.systemSsh();
    }
    if (noForwarding) {
      host.withoutForwarding();
    }
    return host.build();
  }

  /** {@return the options as the arguments of another command} */
  List<String> typed() {
    List<String> words = new ArrayList<>();
    Optional.ofNullable(config)
        .ifPresent(file -> words.addAll(List.of("--ssh-config", file.toString())));
    RestoreOptions.when(system, () -> words.add("--system-ssh"));
    RestoreOptions.when(noForwarding, () -> words.add("--no-forwarding"));
    RestoreOptions.when(askSudo, () -> words.add("--ask-sudo-password"));
    RestoreOptions.when(askKey, () -> words.add("--ask-key-password"));
    RestoreOptions.when(askUser, () -> words.add("--ask-etcd-password"));
    return words;
  }

  /** Adds the options with which a run has begun. */
  void inherit(SshOptions begun) {
    scope.inherit(begun.scope);
    askSudo |= begun.askSudo;
    askKey |= begun.askKey;
    askUser |= begun.askUser;
    system |= begun.system;
    noForwarding |= begun.noForwarding;
    config = config == null ? begun.config : config;
  }

  /** Asks now, also if a password is known. */
  void askSudoPassword(String wanted) {
    sudo = ask(wanted, SUDO_PASSWORD, "Password for sudo on the hosts: ");
  }

  private Optional<Secret> sudo() {
    Optional<Secret> set = variable(SUDO_PASSWORD);
    if (set.isEmpty() && askSudo && sudo == null) {
      askSudoPassword("--ask-sudo-password");
    }
    return Optional.ofNullable(sudo).or(() -> set);
  }

  private Optional<Secret> keyPassword() {
    Optional<Secret> set = variable(KEY_PASSWORD);
    if (set.isEmpty() && askKey && key == null) {
      key = ask("--ask-key-password", KEY_PASSWORD, "Password of etcd's client key: ");
    }
    return set.or(() -> Optional.ofNullable(key));
  }

  private Optional<Secret> userPassword() {
    Optional<Secret> set = variable(USER_PASSWORD);
    if (set.isEmpty() && askUser && user == null) {
      user = ask("--ask-etcd-password", USER_PASSWORD, "Password of etcd's user: ");
    }
    return set.or(() -> Optional.ofNullable(user));
  }

  private static Optional<Secret> variable(String name) {
    return Optional.ofNullable(System.getenv(name)).filter(text -> !text.isEmpty()).map(Secret::of);
  }

  private static Secret ask(String option, String variable, String question) {
    if (!Terminal.isThere()) {
      throw new IllegalArgumentException(option + " needs a terminal. A script sets " + variable);
    }
    char[] typed = Terminal.secret(question);
    Secret secret = Secret.of(String.valueOf(typed));
    Arrays.fill(typed, ' ');
    return secret;
  }
}

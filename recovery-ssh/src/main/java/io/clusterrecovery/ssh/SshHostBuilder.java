package io.clusterrecovery.ssh;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Clock;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.Secret;
import io.clusterrecovery.ssh.internal.SshName;
import io.clusterrecovery.ssh.internal.login.KeyFile;
import io.clusterrecovery.ssh.internal.login.Login;
import io.clusterrecovery.ssh.internal.transport.SshOptions;
import io.clusterrecovery.ssh.internal.trust.ConsoleText;
import io.clusterrecovery.ssh.internal.trust.Pin;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Collects the settings of a host, each set at most once. Not thread-safe. */
public final class SshHostBuilder {
  private final SshOptions options;

  SshHostBuilder(SshOptions options) {
    this.options = options;
  }

  /**
   * Connects with the {@code ssh} in PATH in place of JSch. That program reads its own
   * configuration, also for {@link SshHost#at}, and asks its own questions at the terminal, for one
   * host at a time. The SDK uses your shared connection (ControlPath) if it is open. Otherwise it
   * opens a private one, which ends with the last host object that uses it. An unknown host key is
   * refused, whatever StrictHostKeyChecking says.
   *
   * <p>Does not go with {@link #hostKey}, {@link #consoleHostKeys}, {@link #rebuilt} or a
   * passphrase.
   */
  public SshHostBuilder systemSsh() {
    options.systemSsh.set(true);
    return this;
  }

  /**
   * Leads tunnels through a command on the host, for an SSH server that forbids forwarding. The
   * command runs as the login user, and needs bash.
   */
  public SshHostBuilder withoutForwarding() {
    options.withoutForwarding.set(true);
    return this;
  }

  /** Sets the port, 1 to 65535; {@value SshHost#DEFAULT_PORT} if not set. */
  public SshHostBuilder port(int port) {
    options.port.set(SshName.port(port));
    return this;
  }

  /** Sets the login user; required, unless a configuration file was read. */
  public SshHostBuilder user(String user) {
    options.user.set(SshName.user(user));
    return this;
  }

  /**
   * Logs in with a private key file without a passphrase: Ed25519, ECDSA or RSA, in OpenSSH or PEM
   * format. A certificate in the file {@code KEY-cert.pub} beside the key is offered too. If
   * neither a file nor an agent is set, the login tries the keys of the agent in {@code
   * SSH_AUTH_SOCK} and the keys in {@code ~/.ssh}, as OpenSSH does.
   */
  public SshHostBuilder identity(Path key) {
    options.identity.set(new KeyFile(key, null));
    return this;
  }

  /** Logs in with a private key file that is protected by a passphrase. */
  public SshHostBuilder identity(Path key, Secret passphrase) {
    options.identity.set(new KeyFile(key, requireNonNull(passphrase, "passphrase")));
    return this;
  }

  /**
   * Logs in with the keys of an ssh-agent. If a key file is set too, the file is tried first.
   *
   * @throws IllegalStateException if {@code SSH_AUTH_SOCK} is not set
   */
  public SshHostBuilder agent() {
    return agent(
        Login.agent(System.getenv())
            .orElseThrow(() -> new IllegalStateException("SSH_AUTH_SOCK is not set")));
  }

  /** Logs in with the keys of the ssh-agent at a socket. */
  public SshHostBuilder agent(Path socket) {
    options.agent.set(socket);
    return this;
  }

  /**
   * Trusts the keys in these files in OpenSSH's known_hosts format. Each connection reads the files
   * again, and never writes them. Supports hashed names, patterns, {@code [host]:port},
   * {@code @cert-authority} and {@code @revoked}. A missing file counts as empty.
   */
  public SshHostBuilder knownHosts(Path file, Path... more) {
    options.knownHosts.set(Stream.concat(Stream.of(file), Stream.of(more)).toList());
    return this;
  }

  /**
   * Trusts only the keys with these fingerprints, such as {@code SHA256:…} from {@code ssh-keygen
   * -l}. If known_hosts files are set too, a key that contradicts them is refused.
   */
  public SshHostBuilder hostKey(String fingerprint, String... more) {
    options.hostKey.set(
        Stream.concat(Stream.of(fingerprint), Stream.of(more)).map(Pin::of).toList());
    return this;
  }

  /**
   * Trusts only the keys in the text of a cloud's console. Uses the last block of cloud-init
   * between {@code BEGIN SSH HOST KEY KEYS} or {@code BEGIN SSH HOST KEY FINGERPRINTS} and its end.
   * Without such a block, each line must be one public key or fingerprint.
   *
   * @throws IllegalArgumentException if there is no key and no fingerprint, or only MD5
   *     fingerprints
   */
  public SshHostBuilder consoleHostKeys(String text) {
    options.consoleHostKeys.set(ConsoleText.pins(text));
    return this;
  }

  /**
   * Declares that the host was lost and rebuilt, and now has the key with this fingerprint. This is
   * the only way to accept a changed key. Older known or pinned keys are ignored; revoked keys are
   * still refused. The plan and the report show this setting.
   */
  public SshHostBuilder rebuilt(String fingerprint) {
    options.rebuilt.set(Pin.of(fingerprint));
    return this;
  }

  /**
   * Reaches the host through a jump host, whatever ProxyJump or ProxyCommand say. The jump host's
   * own settings say how it is reached and trusted, and within which limit. Its connection is not
   * shared, so you may close the given object.
   */
  public SshHostBuilder via(SshHost jump) {
    options.via.set(jump.transport());
    return this;
  }

  /**
   * Sets how long opening a connection may take, 100 ms to 10 minutes. If not set, the
   * configuration's ConnectTimeout counts, or else {@value SshHost#DEFAULT_CONNECT_SECONDS}
   * seconds.
   */
  public SshHostBuilder connectLimit(Duration limit) {
    options.connectLimit.set(requireConnectLimit(limit));
    return this;
  }

  /**
   * Sets how much of the {@link #connectLimit} may pass until the host's port accepts the
   * connection, 100 ms to 10 minutes; all of it if not set. This gives up early on a host that is
   * off, and still waits for a slow login. It has no effect with a ProxyCommand.
   */
  public SshHostBuilder answerLimit(Duration limit) {
    options.answerLimit.set(requireConnectLimit(limit));
    return this;
  }

  private static Duration requireConnectLimit(Duration limit) {
    requireNonNull(limit, "limit");
    if (limit.toMillis() < 100 || limit.compareTo(Duration.ofMinutes(10)) > 0) {
      throw new IllegalArgumentException("not from 100 ms to 10 minutes: " + limit);
    }
    return limit;
  }

  /**
   * Sets how long a call tries to reach a lost host again, zero to 1 hour; the last attempt starts
   * within this time. {@value SshHost#DEFAULT_RECONNECT_SECONDS} seconds if not set.
   */
  public SshHostBuilder reconnectLimit(Duration limit) {
    requireNonNull(limit, "limit");
    if (limit.isNegative() || limit.compareTo(Duration.ofHours(1)) > 0) {
      throw new IllegalArgumentException("not from zero to 1 hour: " + limit);
    }
    options.reconnectLimit.set(limit);
    return this;
  }

  /**
   * Sets the user's password for sudo. Without it, sudo must work without a password. The password
   * is only sent to sudo's standard input, when sudo asks for it.
   */
  public SshHostBuilder sudoPassword(Secret password) {
    options.sudoPassword.set(password);
    return this;
  }

  /** Sets after how long without a byte the peer counts as gone, for tests. */
  SshHostBuilder silence(Duration silence) {
    options.silence.set(silence);
    return this;
  }

  /** Sets the clock of this host; the system's clock if not set. */
  public SshHostBuilder clock(Clock clock) {
    options.clock.set(clock);
    return this;
  }

  /**
   * {@return what the OpenSSH configuration says of this host, by its keywords for trust, route and
   * login in lower case} Defaults and the settings of this builder are left out. Tokens such as
   * {@code %h} are expanded only in {@code hostname}.
   */
  public Map<String, List<String>> configuration() {
    return options.configuration();
  }

  /**
   * Checks the settings and returns the host. Opens no connection yet. With {@link #systemSsh},
   * asks ssh for its settings.
   *
   * @throws IllegalStateException if a required setting is missing; the message names it
   * @throws RefusedException if the system's ssh is missing, or rejects its configuration
   */
  public SshHost build() {
    return new SshHost(options);
  }

  @Override
  public String toString() {
    return "SshHost %s, not built yet".formatted(options);
  }
}

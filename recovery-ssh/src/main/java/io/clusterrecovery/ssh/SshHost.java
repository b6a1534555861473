package io.clusterrecovery.ssh;

import io.clusterrecovery.Clock;
import io.clusterrecovery.Code;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.Tunnel;
import io.clusterrecovery.ssh.internal.Defaults;
import io.clusterrecovery.ssh.internal.Failures;
import io.clusterrecovery.ssh.internal.Reconnecting;
import io.clusterrecovery.ssh.internal.config.ConfiguredHost;
import io.clusterrecovery.ssh.internal.config.SshConfig;
import io.clusterrecovery.ssh.internal.transport.SshOptions;
import io.clusterrecovery.ssh.internal.transport.Transport;
import io.clusterrecovery.ssh.internal.tunnel.PortTunnel;
import io.clusterrecovery.ssh.internal.tunnel.TunnelWay;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A host that is reached over SSH, and whose host key is known. The client is JSch, which logs in
 * with a private key, or {@linkplain SshHostBuilder#systemSsh the system's ssh}.
 *
 * <p>The first call opens one connection, which stays open. JSch notices a silent peer within 10
 * seconds, even during a transfer. If the connection is lost, the host connects again, with growing
 * pauses, within {@link SshHostBuilder#reconnectLimit}. Calls that are safe to repeat then
 * continue: following and checking detached commands, reading files, and starting a detached
 * command. A command that was not started yet is started then. A command that may have been started
 * is never repeated: the call ends with {@link Code#CONNECTION_LOST}. A host that has never
 * answered is refused at once.
 *
 * <p>A host with an unknown or changed key is refused before anything is sent to it. No setting
 * accepts every key. Known keys come from known_hosts files, from fingerprints, or from the text of
 * a console.
 *
 * <p>The login user must be root, or become root with sudo, without a password or with the given
 * one. The host needs a POSIX shell and GNU coreutils. The login shell can be any shell that can
 * start sh. Thread-safe: up to 5 commands run at the same time over the connection, and further
 * commands wait.
 *
 * <p>Commands that only read share root shells, which close after 20 seconds without work. The log
 * warns if sudo takes over 4 seconds to start a command. Transfers are compressed on a slow line.
 *
 * <p>Where your OpenSSH configuration asks for more, JSch behaves like this:
 *
 * <ul>
 *   <li>It refuses a server that wants another method than a key, or only algorithms that it lacks,
 *       and names them.
 *   <li>It honours a list of keys in {@code RevokedHostKeys}, and refuses every host if that file
 *       is a KRL or unreadable.
 *   <li>It refuses {@code ProxyUseFdpass}, and a token such as {@code %C} in a keyword that it
 *       uses.
 *   <li>It ignores {@code KnownHostsCommand}, {@code CanonicalizeHostname}, {@code BindAddress},
 *       {@code BindInterface} and a {@code Match} that it cannot judge, and warns.
 *   <li>It warns if it has chosen an algorithm that {@code Ciphers} or a similar list excludes.
 *   <li>It names a misspelt keyword, or one such as {@code PKCS11Provider}, if the connection
 *       fails.
 * </ul>
 *
 * <p>sshd turns logins away if too many are under way, so at most three begin at a time for each
 * host.
 */
public final class SshHost extends ShellHost {
  /** The default limit for opening a connection, in seconds: {@value}. */
  public static final int DEFAULT_CONNECT_SECONDS = Defaults.CONNECT_SECONDS;

  /** The default limit for reaching a lost host again, in seconds: {@value}. */
  public static final int DEFAULT_RECONNECT_SECONDS = Defaults.RECONNECT_SECONDS;

  /** The default port: {@value}. */
  public static final int DEFAULT_PORT = Defaults.PORT;

  private final Transport transport;
  private final Failures failures;
  private final boolean forwards;
  private final Set<PortTunnel> tunnels = ConcurrentHashMap.newKeySet();

  SshHost(SshOptions options) {
    this(options, options.transport());
  }

  private SshHost(SshOptions options, Transport transport) {
    this(options, transport, options.clock.or(Clock.system()), new Failures(transport.address()));
  }

  private SshHost(SshOptions options, Transport transport, Clock clock, Failures failures) {
    super(
        transport.shell(),
        options.sudoPassword.orNull(),
        clock,
        new Reconnecting(
            transport::isLost,
            clock,
            options.reconnectLimit.or(Duration.ofSeconds(DEFAULT_RECONNECT_SECONDS)),
            failures),
        failures);
    this.transport = transport;
    this.failures = failures;
    this.forwards = !options.withoutForwarding.isSet();
  }

  /** {@return a builder for the host at an address or name} */
  public static SshHostBuilder at(String host) {
    return new SshHostBuilder(new SshOptions(host));
  }

  /**
   * {@return a builder for a host that {@code ~/.ssh/config} and {@code /etc/ssh/ssh_config}
   * describe} Reads these files at once. Settings of the builder take precedence over the files,
   * for this host but not for its jump hosts. The name may have {@code USER@} before it.
   *
   * <p>JSch honours these keywords: ConnectTimeout, RevokedHostKeys, HostName, Port, User,
   * IdentityFile, CertificateFile, IdentitiesOnly, IdentityAgent, ProxyJump, ProxyCommand,
   * HostKeyAlias, UserKnownHostsFile, GlobalKnownHostsFile and Tag, with OpenSSH's defaults, and
   * Include. The commands of Match exec and ProxyCommand run in the user's shell on this machine.
   * Match blocks with the conditions localnetwork, command, sessiontype or version are ignored, and
   * the log says so. Other keywords have no effect, not even StrictHostKeyChecking; a refusal or
   * the log names those that matter. For them, use {@link SshHostBuilder#systemSsh}.
   *
   * @throws RefusedException if a file cannot be read or understood
   */
  public static SshHostBuilder fromConfig(String alias) {
    Path home = Path.of(System.getProperty("user.home"));
    return fromConfig(
        alias, List.of(home.resolve(".ssh/config"), Path.of("/etc/ssh/ssh_config")), home);
  }

  /**
   * {@return a builder for a host that this file alone describes} See {@link #fromConfig(String)}.
   */
  public static SshHostBuilder fromConfig(String alias, Path file) {
    if (Files.notExists(file)) {
      throw SshConfig.unreadable(file + " does not exist.", null);
    }
    return fromConfig(alias, List.of(file), Path.of(System.getProperty("user.home")));
  }

  private static SshHostBuilder fromConfig(String alias, List<Path> files, Path home) {
    return new SshHostBuilder(
        new SshOptions(new ConfiguredHost(alias, files, home, System.getenv())));
  }

  @Override
  public String name() {
    return transport.address();
  }

  @Override
  public int sshPort() {
    return transport.port();
  }

  @Override
  public List<InetSocketAddress> loginAddresses() {
    return transport.loginAddress().stream().toList();
  }

  @Override
  public Duration connectLimit() {
    return transport.connectLimit();
  }

  Transport transport() {
    return transport;
  }

  @Override
  public List<String> forced() {
    return transport.forced();
  }

  /**
   * Connects, if there is no connection yet. This checks the address, the host key and the login.
   *
   * @return this host
   * @throws RefusedException if the host cannot be reached or trusted, or does not accept the login
   */
  public SshHost connect() {
    transport.connect();
    return this;
  }

  @Override
  public Tunnel tunnel(String host, int port) {
    TunnelWay way = forwards ? transport.forwardTo(host, port) : transport.relayTo(host, port);
    PortTunnel tunnel = PortTunnel.open(way, failures, tunnels::remove);
    tunnels.add(tunnel);
    return tunnel;
  }

  @Override
  public void close() {
    tunnels.forEach(PortTunnel::close);
    closeIdleShells();
    transport.close();
  }

  @Override
  public String toString() {
    return "%s@%s over SSH, %s"
        .formatted(
            transport.shell().login(),
            transport.address(),
            transport.isConnected() ? "connected" : "not connected");
  }
}

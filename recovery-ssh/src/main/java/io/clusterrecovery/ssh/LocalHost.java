package io.clusterrecovery.ssh;

import io.clusterrecovery.Clock;
import io.clusterrecovery.Secret;
import io.clusterrecovery.Tunnel;
import io.clusterrecovery.internal.shared.settings.SetOnce;
import io.clusterrecovery.ssh.internal.Failures;
import io.clusterrecovery.ssh.internal.Reconnecting;
import io.clusterrecovery.ssh.internal.shell.LocalShell;
import io.clusterrecovery.ssh.internal.tunnel.DirectWay;
import io.clusterrecovery.ssh.internal.tunnel.PortTunnel;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The machine that this process runs on. Use it when you are logged in to the survivor itself.
 *
 * <p>Commands run as the user of this process. That user must be root, or become root with sudo,
 * without a password or with the given one. Commands start in that user's home and get the
 * environment of this process. They keep running if this process ends. Files are copied with the
 * same checks as between two machines. The machine needs the same programs as a host of {@link
 * SshHost}, but no SSH server.
 *
 * <p>Thread-safe. Only the exit status shows that a signal has ended a command, so a program that
 * exits with 128 + n looks the same.
 */
public final class LocalHost extends ShellHost {
  private final String name;
  private final LocalShell shell;
  private final Failures failures;
  private final Set<PortTunnel> tunnels = ConcurrentHashMap.newKeySet();

  LocalHost(LocalShell shell, @Nullable Secret sudoPassword, Clock clock) {
    this(shell, sudoPassword, clock, new Failures(nameOfThisMachine()));
  }

  private LocalHost(
      LocalShell shell, @Nullable Secret sudoPassword, Clock clock, Failures failures) {
    super(shell, sudoPassword, clock, Reconnecting.never(clock, failures), failures);
    this.name = failures.host();
    this.shell = shell;
    this.failures = failures;
  }

  /** {@return this machine, for root or a user who can use sudo without a password} */
  public static LocalHost create() {
    return builder().build();
  }

  /** {@return a builder for this machine} */
  public static Builder builder() {
    return new Builder();
  }

  /** {@return the name of this machine} */
  @Override
  public String name() {
    return name;
  }

  @Override
  public Tunnel tunnel(String host, int port) {
    shell.requireOpen();
    PortTunnel tunnel =
        PortTunnel.open(new DirectWay(host, port, failures), failures, tunnels::remove);
    tunnels.add(tunnel);
    return tunnel;
  }

  /** Closes the tunnels. Detached commands keep running. A closed host starts no more commands. */
  @Override
  public void close() {
    shell.close();
    tunnels.forEach(PortTunnel::close);
  }

  @Override
  public String toString() {
    return shell.login() + " on this machine, " + name;
  }

  private static String nameOfThisMachine() {
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException e) {
      return "localhost";
    }
  }

  /** Collects the settings, each set at most once. Not thread-safe. */
  public static final class Builder {
    private final SetOnce<Secret> sudoPassword = new SetOnce<>("sudoPassword");
    private final SetOnce<Clock> clock = new SetOnce<>("clock");

    private Builder() {}

    /**
     * Sets the user's password for sudo. Without it, sudo must work without a password. The
     * password is only sent to sudo's standard input, when sudo asks for it.
     */
    public Builder sudoPassword(Secret password) {
      sudoPassword.set(password);
      return this;
    }

    /** Sets the clock of this host; the system's clock if not set. */
    public Builder clock(Clock clock) {
      this.clock.set(clock);
      return this;
    }

    /** {@return the host; nothing is started yet} */
    public LocalHost build() {
      return new LocalHost(
          LocalShell.ofThisUser(), sudoPassword.orNull(), clock.or(Clock.system()));
    }

    @Override
    public String toString() {
      return "this machine, not built yet";
    }
  }
}

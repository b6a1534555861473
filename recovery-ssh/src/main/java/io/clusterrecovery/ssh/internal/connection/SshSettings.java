package io.clusterrecovery.ssh.internal.connection;

import io.clusterrecovery.Clock;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.ssh.internal.ConnectLimits;
import io.clusterrecovery.ssh.internal.SshName;
import io.clusterrecovery.ssh.internal.config.IgnoredKeywords;
import io.clusterrecovery.ssh.internal.login.Login;
import io.clusterrecovery.ssh.internal.trust.TrustSettings;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The complete settings of a connection to a host.
 *
 * @param via the host through which it is reached, or null if directly
 * @param command the command on this machine through which it is reached, or nothing
 */
public record SshSettings(
    String host,
    int port,
    String user,
    Login login,
    TrustSettings trust,
    @Nullable SshSettings via,
    List<String> command,
    ConnectLimits limits,
    Duration silence,
    Clock clock,
    IgnoredKeywords ignored) {

  public Duration connectLimit() {
    return limits.login();
  }

  public String address() {
    return SshName.address(host, port);
  }

  /** {@return what was forced for it, and for those through which it is reached} */
  public List<String> forced() {
    Stream<String> own =
        trust.rebuilt().stream()
            .map(p -> "%s of %s".formatted(Setting.REBUILT.with(p.fingerprint()), address()));
    Stream<String> ofJumps = via == null ? Stream.empty() : via.forced().stream();
    return Stream.concat(own, ofJumps).toList();
  }
}

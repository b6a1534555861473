package io.clusterrecovery.ssh.internal.transport;

import io.clusterrecovery.Clock;
import io.clusterrecovery.Secret;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.settings.SetOnce;
import io.clusterrecovery.ssh.internal.ConnectLimits;
import io.clusterrecovery.ssh.internal.Defaults;
import io.clusterrecovery.ssh.internal.SshName;
import io.clusterrecovery.ssh.internal.config.ConfiguredHost;
import io.clusterrecovery.ssh.internal.config.IgnoredKeywords;
import io.clusterrecovery.ssh.internal.config.JumpSpec;
import io.clusterrecovery.ssh.internal.connection.KeepAlive;
import io.clusterrecovery.ssh.internal.connection.SshSettings;
import io.clusterrecovery.ssh.internal.login.KeyFile;
import io.clusterrecovery.ssh.internal.login.Login;
import io.clusterrecovery.ssh.internal.openssh.SshTarget;
import io.clusterrecovery.ssh.internal.trust.Pin;
import io.clusterrecovery.ssh.internal.trust.TrustSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The settings of a host's builder. */
public final class SshOptions {

  public final SetOnce<Integer> port = new SetOnce<>("port");
  public final SetOnce<String> user = new SetOnce<>("user");
  public final SetOnce<KeyFile> identity = new SetOnce<>("identity");
  public final SetOnce<Path> agent = new SetOnce<>("agent");
  public final SetOnce<List<Path>> knownHosts = new SetOnce<>("knownHosts");
  public final SetOnce<List<Pin>> hostKey = new SetOnce<>("hostKey");
  public final SetOnce<List<Pin>> consoleHostKeys = new SetOnce<>("consoleHostKeys");
  public final SetOnce<Pin> rebuilt = new SetOnce<>("rebuilt");
  public final SetOnce<Transport> via = new SetOnce<>("via");
  public final SetOnce<Duration> connectLimit = new SetOnce<>("connectLimit");
  public final SetOnce<Duration> answerLimit = new SetOnce<>("answerLimit");
  public final SetOnce<Duration> reconnectLimit = new SetOnce<>("reconnectLimit");
  public final SetOnce<Duration> silence = new SetOnce<>("silence");
  public final SetOnce<Secret> sudoPassword = new SetOnce<>("sudoPassword");
  public final SetOnce<Clock> clock = new SetOnce<>("clock");
  public final SetOnce<Boolean> systemSsh = new SetOnce<>("systemSsh");
  public final SetOnce<Boolean> withoutForwarding = new SetOnce<>("withoutForwarding");
  private final String host;
  private final @Nullable ConfiguredHost config;

  public SshOptions(String host) {
    this.host = SshName.host(host);
    this.config = null;
  }

  public SshOptions(ConfiguredHost config) {
    this.host = config.host();
    this.config = config;
  }

  public Map<String, List<String>> configuration() {
    return config == null ? Map.of() : config.values();
  }

  /** {@return the chosen transport} Does not connect yet. */
  public Transport transport() {
    if (!systemSsh.isSet()) {
      return new JschTransport(settings());
    }
    if (hostKey.isSet()
        || consoleHostKeys.isSet()
        || rebuilt.isSet()
        || identity.optional().map(KeyFile::passphrase).isPresent()) {
      throw new IllegalStateException(
          "the system's ssh takes host keys only from known hosts files, and asks for a passphrase itself");
    }
    SshTarget target =
        SshTarget.resolve(
            config == null ? host : config.alias(),
            config == null ? Optional.empty() : config.onlyFile(),
            arguments(),
            jumpOf(SystemTransport.class).map(SystemTransport::target).orElse(null));
    return new SystemTransport(target, limits(target.connectTimeout()));
  }

  /** {@return these settings as arguments of ssh} */
  private List<String> arguments() {
    return Stream.of(
            user.optional()
                .or(() -> Optional.ofNullable(config).flatMap(ConfiguredHost::givenUser))
                .map(name -> "-l" + name),
            port.optional().map(number -> "-p" + number),
            identity.optional().map(key -> SshTarget.option("IdentityFile", List.of(key.file()))),
            identity.isSet() && !agent.isSet()
                ? Optional.of("-oIdentitiesOnly=yes")
                : Optional.<String>empty(),
            agent.optional().map(socket -> SshTarget.option("IdentityAgent", List.of(socket))),
            knownHosts.optional().map(files -> SshTarget.option("UserKnownHostsFile", files)),
            knownHosts.optional().map(any -> "-oGlobalKnownHostsFile=/dev/null"))
        .flatMap(Optional::stream)
        .toList();
  }

  private <T extends Transport> Optional<T> jumpOf(Class<T> kind) {
    if (via.isSet() && !kind.isInstance(via.orNull())) {
      throw new IllegalStateException(
          "a host and its jump host must both use the system's ssh, or neither");
    }
    return via.optional().map(kind::cast);
  }

  private ConnectLimits limits(Optional<Duration> configured) {
    return ConnectLimits.of(answerLimit.optional(), connectLimit.optional(), configured);
  }

  /** {@return the settings for JSch} */
  public SshSettings settings() {
    return settings(0, jumpOf(JschTransport.class).map(JschTransport::settings).orElse(null));
  }

  private SshSettings settings(int jumps, @Nullable SshSettings through) {
    Optional.ofNullable(config).ifPresent(ConfiguredHost::requireUnderstood);
    int at = port.or(config == null ? Defaults.PORT : config.port());
    String as = user.or(config == null ? "" : config.user());
    if (as.isEmpty()) {
      throw missing(Setting.SSH_USER.toString());
    }

    return new SshSettings(
        host,
        at,
        as,
        login(as, at),
        trust(as, at),
        through != null || config == null ? through : configuredVia(config, jumps),
        through != null || config == null ? List.of() : config.proxyCommand(as, at),
        limits(Optional.ofNullable(config).flatMap(ConfiguredHost::connectTimeout)),
        silence.or(KeepAlive.SILENCE),
        clock.or(Clock.system()),
        config == null ? IgnoredKeywords.NONE : config.ignored());
  }

  private Login login(String as, int at) {
    if (identity.isSet() || agent.isSet()) {
      return Login.with(identity.optional(), agent.optional());
    }
    return config == null
        ? Login.byDefault(Path.of(System.getProperty("user.home")), System.getenv())
        : config.login(as, at);
  }

  private TrustSettings trust(String as, int at) {
    boolean named = hostKey.isSet() || consoleHostKeys.isSet() || rebuilt.isSet();
    if (!named && !knownHosts.isSet() && config == null) {
      throw missing(Setting.HOST_KEYS.toString());
    }
    List<Pin> pinned =
        Stream.of(hostKey, consoleHostKeys).flatMap(o -> o.or(List.of()).stream()).toList();
    return new TrustSettings(
        knownHosts.or(config == null ? List.of() : config.knownHosts(as, at)),
        pinned,
        Stream.ofNullable(rebuilt.orNull()).toList(),
        config == null ? null : config.keyAlias(),
        config == null ? List.of() : config.revokedKeys(as, at));
  }

  /** Each jump by its own entry in the same files, the first one by its own jumps too. */
  private static @Nullable SshSettings configuredVia(ConfiguredHost config, int jumps) {
    JumpSpec.requireNoCircle(config.alias(), jumps);
    SshSettings last = null;
    for (JumpSpec jump : config.jumps()) {
      // "Host *" with a ProxyJump speaks of the jump host itself, too.
      if (!jump.host().equals(config.alias())) {
        last = hop(config, jump).settings(jumps + 1, last);
      }
    }
    return last;
  }

  private static SshOptions hop(ConfiguredHost config, JumpSpec jump) {
    SshOptions hop = new SshOptions(config.other(jump.host()));
    Optional.ofNullable(jump.user()).map(SshName::user).ifPresent(hop.user::set);
    Optional.ofNullable(jump.port()).ifPresent(hop.port::set);

    return hop;
  }

  private IllegalStateException missing(String setter) {
    return new IllegalStateException("SshHost.at(\"" + host + "\") needs ." + setter);
  }

  @Override
  public String toString() {
    return host;
  }
}

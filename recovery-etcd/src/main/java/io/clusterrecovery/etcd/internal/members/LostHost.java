package io.clusterrecovery.etcd.internal.members;

import static io.clusterrecovery.internal.shared.HostCommands.runChecked;

import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunId;
import io.clusterrecovery.etcd.internal.host.RunFolder;
import io.clusterrecovery.internal.shared.Concurrently;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The way to the host of a member that the caller calls lost. Usually nothing answers there.
 *
 * @param uncheckedAccepted whether the caller's word counts where the SDK cannot log in
 */
public record LostHost(RemoteHost host, boolean uncheckedAccepted) {
  /** A host that takes longer counts as silent, whatever limits its connection has. */
  private static final Duration LOGIN_LIMIT = Duration.ofSeconds(10);

  /** {@return why a command cannot be run there as root; empty if it can} */
  Optional<Refusal> tryLogin(Patience patience) {
    Refusal silent = new Refusal(Code.HOST_UNREACHABLE, "It does not answer.", "");
    return Concurrently.join(
        Concurrently.start(() -> patience.ask(() -> logIn(host), Optional.of(silent)))
            .completeOnTimeout(Optional.of(silent), LOGIN_LIMIT.toSeconds(), TimeUnit.SECONDS));
  }

  /**
   * {@return why a command cannot be run there as root; empty if it can} Has no limit of its own.
   */
  public static Optional<Refusal> logIn(RemoteHost host) {
    try {
      runChecked(host, "the test of the login", Command.of("true").asRoot());
      return Optional.empty();
    } catch (RecoveryException e) {
      return Optional.of(new Refusal(e.code(), e.found(), e.next()));
    }
  }

  /** {@return whether the host answers, and that run has changed something there} */
  public boolean hasRecordOf(RunId run) {
    return tryLogin(Patience.FULL).isEmpty()
        && host.run(Command.of("test", "-d", RunFolder.of(run)).asRoot()).succeeded();
  }
}

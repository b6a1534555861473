package io.clusterrecovery.etcd.internal.members;

import io.clusterrecovery.Command;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunId;
import io.clusterrecovery.internal.shared.host.FailedObservation;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.host.HostLogin;
import io.clusterrecovery.internal.shared.host.LockEntry;
import io.clusterrecovery.internal.shared.host.RunFolder;
import java.time.Duration;
import java.util.Optional;

/**
 * The way to the host of a member that the caller calls lost. Usually nothing answers there.
 *
 * @param uncheckedAccepted whether the caller's word counts where the SDK cannot log in
 */
public record LostHost(RemoteHost host, boolean uncheckedAccepted) {
  /** For a host that shows no sign of being on, whatever limits its connection has. */
  static final Duration LOGIN_LIMIT = Duration.ofSeconds(10);

  /** {@return the failure; empty if the SDK can log in} */
  public Optional<FailedObservation> tryLogin() {
    return HostLogin.attempt(host, LOGIN_LIMIT, () -> false);
  }

  /** {@return whether that run has locked the host, or changed something there} */
  public boolean hasRecordOf(RunId run) {
    return HostCommands.holds(
            host,
            "the search for the run's folder",
            Command.of("test", "-d", RunFolder.of(run)).asRoot())
        || LockEntry.readOn(host).filter(lock -> lock.run().equals(run.value())).isPresent();
  }
}

package io.clusterrecovery.ssh.internal;

import io.clusterrecovery.Code;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.host.FailedObservation.Reach;
import org.jspecify.annotations.Nullable;

/**
 * The failures of a forwarded connection. The marks are about the target, which may be another
 * host.
 */
public record TunnelFailures(Failures failures, String target) {
  public RefusedException forbidden(@Nullable Throwable cause) {
    return Reach.NOT_ASKED.mark(
        failures.refused(
            Code.TUNNEL_REFUSED,
            "its SSH server forbids a tunnel to " + target + ".",
            "Use %s, which connects through a command on the host. Or allow forwarding in sshd's configuration (DisableForwarding, AllowTcpForwarding, PermitOpen)."
                .formatted(Setting.NO_FORWARDING),
            cause));
  }

  public RefusedException unanswered(@Nullable Throwable cause) {
    return Reach.SILENT.mark(
        failures.refused(
            Code.TUNNEL_REFUSED,
            "it cannot connect to " + target + ".",
            "Check on that host that the name resolves and that a server listens at this address.",
            cause));
  }

  public RecoveryException lost(@Nullable Throwable cause) {
    return failures.failed(
        Code.CONNECTION_LOST,
        "the connection broke during a transfer through the tunnel to " + target + ".",
        "how much of the data arrived",
        "Connect to the tunnel again. The tunnel then connects to the host again.",
        cause);
  }
}

package io.clusterrecovery.ssh.internal;

import io.clusterrecovery.Code;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.internal.shared.host.FailedObservation.Reach;

/** The failures of a host whose jump host fails. They show nothing of the host itself. */
public final class JumpFailures {
  private JumpFailures() {}

  /** For a failed login to the jump host. */
  public static RefusedException unusable(RecoveryException why, Failures behind) {
    return Reach.NOT_ASKED.mark(
        behind.refused(
            ConnectionFailures.unreached(why) ? Code.JUMP_HOST_UNREACHABLE : why.code(),
            "its jump host cannot be used: " + why.found(),
            "For the jump host: " + why.next(),
            why));
  }

  /** For a jump host that does not forward. A command there is no way round that. */
  public static RefusedException forbidden(RecoveryException why, Failures behind) {
    return Reach.NOT_ASKED.mark(
        behind.refused(
            Code.HOST_UNREACHABLE,
            "its jump host cannot be used: " + why.found(),
            "For the jump host: Allow the tunnel (AllowTcpForwarding, PermitOpen), or use another route.",
            why));
  }
}

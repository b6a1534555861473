package io.clusterrecovery.ssh.internal;

import io.clusterrecovery.Code;
import io.clusterrecovery.RecoveryException;

/** Tells failures that pass when a host, or the one through which it is reached, is back. */
public final class ConnectionFailures {
  private ConnectionFailures() {}

  /** {@return whether there was no way to the host} */
  static boolean unreached(RecoveryException e) {
    return e.code() == Code.HOST_UNREACHABLE
        || e.code() == Code.JUMP_HOST_UNREACHABLE
        || isTurnedAway(e);
  }

  /** {@return whether the host's SSH server has answered that it lets nobody in now} */
  public static boolean isTurnedAway(RecoveryException e) {
    return e.getCause() instanceof TurnedAway;
  }

  /** {@return whether there was no way to the host, or it was lost on the way} */
  public static boolean is(RecoveryException e) {
    return e.code() == Code.CONNECTION_LOST || unreached(e);
  }
}

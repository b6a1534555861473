package io.clusterrecovery.ssh.internal;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The cause of a refusal by an SSH server that answers, but lets this machine in only later.
 * OpenSSH does so from 9.8 on after a few failed logins: PerSourcePenalties in sshd_config(5).
 */
public final class TurnedAway extends IOException {
  private static final long serialVersionUID = 1L;

  /** Keeps the server's words. */
  public TurnedAway(String said, @Nullable Throwable cause) {
    super(said, cause);
  }
}

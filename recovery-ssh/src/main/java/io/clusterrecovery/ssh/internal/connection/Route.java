package io.clusterrecovery.ssh.internal.connection;

import com.jcraft.jsch.Session;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.internal.shared.host.FailedObservation.Reach;
import io.clusterrecovery.ssh.internal.Failures;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The way of one connection to its server. */
interface Route {

  /** Has a session that is not connected yet go this way. */
  void carry(Session session);

  /** {@return why there is no SSH server at the other end, if this way can tell} */
  Optional<RefusedException> refusal(Failures failures, @Nullable Throwable cause);

  /** {@return how far the connection has come} */
  Reach reach();

  /** Ends the connection if the peer has taken nothing for so long, or sent nothing. */
  void endIfStuck(Duration silence);

  /** Ends the connection, even while it is still being made. */
  void close();
}

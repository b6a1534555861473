package io.clusterrecovery.ssh.internal.connection;

import com.jcraft.jsch.Session;
import com.jcraft.jsch.SocketFactory;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.internal.shared.host.FailedObservation.Reach;
import io.clusterrecovery.ssh.internal.Failures;
import io.clusterrecovery.ssh.internal.JumpFailures;
import io.clusterrecovery.ssh.internal.QuietClose;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Makes the socket of one connection, and can close it while it is still being connected. */
final class Sockets implements SocketFactory, Route {
  private final Duration limit;
  private final @Nullable Jump jump;
  private volatile @Nullable Socket socket;
  private volatile @Nullable PeerInput input;
  private volatile @Nullable PeerOutput output;
  private volatile boolean closed;

  /** Whether the host's address is being dialled, or was dialled in vain. */
  private volatile boolean unanswered;

  /**
   * Makes one socket.
   *
   * @param jump the way there, closed with the socket, or null if it is direct
   */
  Sockets(Duration limit, @Nullable Jump jump) {
    this.limit = limit;
    this.jump = jump;
  }

  @Override
  public Socket createSocket(String host, int port) throws IOException {
    if (jump != null) {
      unanswered = true;
      Socket made = jump.socket(host, port, limit);
      socket = made;
      return made;
    }
    IOException failure = new UnknownHostException("the name " + host + " does not resolve here");
    for (InetAddress address : resolve(host)) {
      try {
        return connect(new InetSocketAddress(address, port));
      } catch (IOException e) {
        failure = e;
      }
    }
    throw failure;
  }

  private static InetAddress[] resolve(String host) {
    try {
      return InetAddress.getAllByName(host);
    } catch (UnknownHostException e) {
      return new InetAddress[0];
    }
  }

  private Socket connect(InetSocketAddress address) throws IOException {
    Socket made = new Socket();
    socket = made;
    if (closed) {
      made.close();
    }
    try {
      unanswered = true;
      made.connect(address, (int) limit.toMillis());
      return made;
    } catch (IOException e) {
      // Any other failure is this machine's, such as "Network is unreachable" without a VPN.
      unanswered =
          e instanceof SocketTimeoutException
              || e instanceof ConnectException
              || e instanceof NoRouteToHostException;
      QuietClose.close(made);
      throw e;
    }
  }

  @Override
  public void carry(Session session) {
    session.setSocketFactory(this);
  }

  /** Tells a server that closes the connection at once: it says why, if at all, in plain text. */
  @Override
  public Optional<RefusedException> refusal(Failures failures, @Nullable Throwable cause) {
    PeerInput made = input;
    return made == null || !made.greeting().isRefusal()
        ? Optional.ofNullable(jump)
            .flatMap(Jump::prohibition)
            .map(why -> JumpFailures.forbidden(why, failures))
        : Optional.of(ConnectFailure.turnedAway(made.greeting().text(), failures, cause));
  }

  /** A port that accepts the connection and has no SSH server can be that of a forwarder. */
  @Override
  public Reach reach() {
    PeerInput made = input;
    if (made != null) {
      return made.greeting().isDone() ? Reach.ANSWERED : Reach.NOT_ASKED;
    }
    return unanswered && (jump == null || jump.prohibition().isEmpty())
        ? Reach.SILENT
        : Reach.NOT_ASKED;
  }

  @Override
  public void close() {
    closed = true;
    Socket made = socket;
    if (made != null) {
      QuietClose.close(made);
    }
    if (jump != null) {
      jump.close();
    }
  }

  @Override
  public InputStream getInputStream(Socket socket) throws IOException {
    PeerInput made = new PeerInput(socket, socket.getInputStream());
    input = made;
    return made;
  }

  @Override
  public OutputStream getOutputStream(Socket socket) throws IOException {
    PeerOutput made = new PeerOutput(socket, socket.getOutputStream());
    output = made;
    return made;
  }

  /** Closes the socket if one write has waited for so long; a read has a time-out of its own. */
  @Override
  public void endIfStuck(Duration silence) {
    PeerOutput made = output;
    if (made != null) {
      made.endIfStuck(silence);
    }
  }
}

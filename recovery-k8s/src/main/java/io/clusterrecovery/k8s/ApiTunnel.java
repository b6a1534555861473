package io.clusterrecovery.k8s;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Tunnel;
import io.clusterrecovery.internal.shared.host.ForbiddenTunnels;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.k8s.internal.api.TunnelSockets;
import io.kubernetes.client.openapi.ApiClient;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import okhttp3.ConnectionPool;
import okhttp3.OkHttpClient;

/**
 * Reaches the Kubernetes API through a host, if only that host can reach the API.
 *
 * <p>The client keeps the server's address: the host resolves the name, and the client still checks
 * the server's certificate. While the tunnel is open, all calls of the client go through it.
 * Thread-safe.
 */
public final class ApiTunnel implements AutoCloseable {
  private static final int HTTPS = 443;
  private static final int HTTP = 80;

  private final ApiClient client;
  private final OkHttpClient before;

  /** The idle connections of all clients. Each has a thread here, and may have a login. */
  private final ConnectionPool pool = new ConnectionPool(4, 10, TimeUnit.SECONDS);

  private final Tunnel tunnel;

  private ApiTunnel(ApiClient client, Tunnel tunnel) {
    this.client = client;
    this.before = client.getHttpClient();
    this.tunnel = tunnel;
  }

  /**
   * Opens a tunnel to the client's server, and sends the client's calls through the tunnel.
   *
   * @param host the host that can reach the server; it stays open when the tunnel is closed
   * @param client the client; closing the tunnel restores its old connection settings
   * @throws RefusedException if the host cannot be reached
   */
  public static ApiTunnel open(RemoteHost host, ApiClient client) {
    requireNonNull(host, "host");
    URI server = URI.create(requireNonNull(client, "client").getBasePath());
    return open(host, client, MasterIdentity.hostOf(server), port(server));
  }

  /**
   * Opens a tunnel to another server of the same API, and sends the client's calls there: to the
   * API server of one master, where the client's address leads to a load balancer. The client
   * checks the server's certificate for the address that it has.
   *
   * @param host the host that can reach the server; it stays open when the tunnel is closed
   * @param address the server's address, as the host reaches it
   * @throws RefusedException if the host cannot be reached
   */
  public static ApiTunnel open(RemoteHost host, ApiClient client, String address, int port) {
    ApiTunnel opened = new ApiTunnel(requireNonNull(client, "client"), host.tunnel(address, port));
    opened.route(client);
    return opened;
  }

  /** Sends the calls of a further client through this tunnel. They fail once it is closed. */
  public void route(ApiClient further) {
    // The server's name is not resolved here: every connection goes to the tunnel.
    further.setHttpClient(
        further
            .getHttpClient()
            .newBuilder()
            .dns(name -> List.of(InetAddress.getLoopbackAddress()))
            .socketFactory(new TunnelSockets(tunnel))
            .connectionPool(pool)
            .proxy(Proxy.NO_PROXY)
            .build());
  }

  /**
   * {@return the refusal, if the client's calls go through a tunnel that its host forbids} Makes
   * one connection. The API server need not run, so ask before a restore.
   */
  public static Optional<Refusal> probe(ApiClient client) {
    return TunnelSockets.tunnelOf(client.getHttpClient()).flatMap(ForbiddenTunnels::probe);
  }

  /** {@return why the last connection through the tunnel failed, if the reason is known} */
  public Optional<RecoveryException> lastFailure() {
    return tunnel.lastFailure();
  }

  /** Closes the tunnel. The client's calls go directly to the server again. */
  @Override
  public void close() {
    client.setHttpClient(before);
    pool.evictAll();
    tunnel.close();
  }

  private static int port(URI server) {
    if (MasterIdentity.portOf(server) > 0) {
      return MasterIdentity.portOf(server);
    }
    return "http".equals(server.getScheme()) ? HTTP : HTTPS;
  }

  @Override
  public String toString() {
    return "tunnel to " + client.getBasePath() + " at local port " + tunnel.localPort();
  }
}

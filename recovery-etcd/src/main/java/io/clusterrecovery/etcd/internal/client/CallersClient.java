package io.clusterrecovery.etcd.internal.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.etcd.jetcd.Auth;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.ClientBuilder;
import io.etcd.jetcd.Cluster;
import io.etcd.jetcd.Election;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.Lease;
import io.etcd.jetcd.Lock;
import io.etcd.jetcd.Maintenance;
import io.etcd.jetcd.Watch;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;

/**
 * jetcd's own client for a caller, over the route of one of ours. Only this class builds one, so
 * the SDK works where that client does not.
 */
public final class CallersClient implements Client {
  private final Client jetcd;
  private final EtcdClient route;

  private CallersClient(Client jetcd, EtcdClient route) {
    this.jetcd = jetcd;
    this.route = route;
  }

  /** {@return a client of the first endpoint that answers} */
  public static Client open(EtcdEndpoints cluster) {
    List<EtcdCallException> failures = new ArrayList<>();
    for (URI endpoint : cluster.urls()) {
      try {
        return over(cluster.connect(endpoint));
      } catch (EtcdCallException e) {
        failures.add(e);
      }
    }
    boolean denied =
        failures.stream().anyMatch(e -> e.kind() == EtcdCallException.Kind.ACCESS_DENIED);
    throw Refusals.refused(
        denied ? Code.ETCD_ACCESS_DENIED : Code.ETCD_UNREACHABLE,
        "No endpoint of etcd can be used: %s."
            .formatted(String.join("; ", failures.stream().map(FailureText::of).toList())),
        denied
            ? "Check the certificates and the user."
            : "Check the endpoints, and that etcd runs.",
        failures.get(0));
  }

  private static Client over(EtcdClient route) {
    boolean opened = false;
    try {
      if (!(route instanceof JetcdClient real)) {
        throw new UnsupportedOperationException(
            "this etcd has no network, so it has no jetcd client");
      }
      real.status();
      Client client = new CallersClient(builder(real).build(), route);
      opened = true;
      return client;
    } catch (LinkageError e) {
      throw Refusals.refused(
          Code.LIBRARY_CONFLICT,
          "jetcd's client does not work with the libraries of this program: %s."
              .formatted(FailureText.of(e)),
          "It needs Vert.x 5. The SDK's operations work without it.",
          e);
    } finally {
      if (!opened) {
        route.close();
      }
    }
  }

  /** Without {@code waitForReady}, a call fails if the member is gone, and does not hang. */
  private static ClientBuilder builder(JetcdClient own) {
    EtcdChannel channel = own.connection();
    ClientBuilder builder =
        Client.builder()
            .authority(channel.authority())
            // jetcd's endpoints(…) cannot take an IPv6 address (jetcd#1464).
            .target(
                "ip:///"
                    + channel.dialled().getRawAuthority().replace("[", "%5B").replace("]", "%5D"))
            // As in etcd's own client (defaultMaxCallRecvMsgSize in client/v3/options.go).
            .maxInboundMessageSize(Integer.MAX_VALUE)
            .waitForReady(false)
            .keepaliveWithoutCalls(false);
    channel.tls().ifPresent(builder::sslContext);
    own.user()
        .ifPresent(user ->
            builder
                .user(ByteSequence.from(user.name(), UTF_8))
                .password(ByteSequence.from(user.password().reveal())));
    return builder;
  }

  @Override
  public Auth getAuthClient() {
    return jetcd.getAuthClient();
  }

  @Override
  public KV getKVClient() {
    return jetcd.getKVClient();
  }

  @Override
  public Cluster getClusterClient() {
    return jetcd.getClusterClient();
  }

  @Override
  public Maintenance getMaintenanceClient() {
    return jetcd.getMaintenanceClient();
  }

  @Override
  public Lease getLeaseClient() {
    return jetcd.getLeaseClient();
  }

  @Override
  public Watch getWatchClient() {
    return jetcd.getWatchClient();
  }

  @Override
  public Lock getLockClient() {
    return jetcd.getLockClient();
  }

  @Override
  public Election getElectionClient() {
    return jetcd.getElectionClient();
  }

  @Override
  public void close() {
    try (route) {
      jetcd.close();
    }
  }

  @Override
  public String toString() {
    return "jetcd client of " + route.endpoint();
  }
}

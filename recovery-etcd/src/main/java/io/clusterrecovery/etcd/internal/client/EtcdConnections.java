package io.clusterrecovery.etcd.internal.client;

import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The connections of one operation, one for each endpoint. A connection stays open as long as etcd
 * answers on it. Thread-safe: a connection has one user at a time, and a second user gets another.
 */
public final class EtcdConnections implements AutoCloseable {
  private final EtcdEndpoints cluster;
  private final Map<URI, EtcdClient> idle = new HashMap<>();
  private boolean closed;

  public EtcdConnections(EtcdEndpoints cluster) {
    this.cluster = cluster;
  }

  /** {@return connections that each end with their call, so that nothing needs closing} */
  public static EtcdConnections unkept(EtcdEndpoints cluster) {
    EtcdConnections connections = new EtcdConnections(cluster);
    connections.close();
    return connections;
  }

  /** Makes the calls once, so they may change something. */
  public <T> T call(URI endpoint, Function<EtcdClient, T> calls) {
    return use(take(endpoint).orElseGet(() -> cluster.connect(endpoint)), calls);
  }

  /**
   * Makes calls that change nothing. If they fail on an old connection, a new one decides: the old
   * one may be broken while the member is well.
   */
  public <T> T read(URI endpoint, Function<EtcdClient, T> calls) {
    Optional<EtcdClient> old = take(endpoint);
    if (old.isPresent()) {
      try {
        return use(old.get(), calls);
      } catch (EtcdCallException e) {
        if (isAnswer(e) || Thread.currentThread().isInterrupted()) {
          throw e;
        }
      }
    }
    return use(cluster.connect(endpoint), calls);
  }

  private <T> T use(EtcdClient client, Function<EtcdClient, T> calls) {
    boolean answered = false;
    try {
      T result = calls.apply(client);
      answered = true;
      return result;
    } catch (EtcdCallException e) {
      answered = isAnswer(e);
      throw e;
    } finally {
      if (!answered || !keep(client)) {
        client.close();
      }
    }
  }

  /** An unknown failure of gRPC has the kind of a refusal too, but not etcd's prefix. */
  private static boolean isAnswer(EtcdCallException failure) {
    return failure.kind() == EtcdCallException.Kind.REFUSED && failure.says("etcdserver:");
  }

  private synchronized Optional<EtcdClient> take(URI endpoint) {
    return Optional.ofNullable(idle.remove(endpoint));
  }

  private synchronized boolean keep(EtcdClient client) {
    return !closed && idle.putIfAbsent(client.endpoint(), client) == null;
  }

  /** A connection that is in use ends with its call. */
  @Override
  public synchronized void close() {
    closed = true;
    idle.values().forEach(EtcdClient::close);
    idle.clear();
  }
}

package io.clusterrecovery.etcd.internal.space;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdClient.EndpointStatus;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** A master, and the way to its own etcd. */
public record SpaceMember(String name, RemoteHost host, EtcdCluster etcd) {
  /** {@return its status; empty unless it serves} A client that etcd rejects is a failure. */
  Optional<EndpointStatus> findServing() {
    try {
      return Optional.of(
          ask(
              Duration.ZERO,
              client -> {
                client.linearizableRead();
                return client.status();
              }));
    } catch (EtcdCallException e) {
      if (e.kind() == EtcdCallException.Kind.ACCESS_DENIED) {
        throw e;
      }
      return Optional.empty();
    }
  }

  /** Each call may take the usual time, or this one if it is longer. */
  <T> T ask(Duration least, Function<EtcdClient, T> question) {
    EtcdEndpoints endpoints = EtcdEndpoints.of(etcd);
    try (EtcdClient client = endpoints.connect(endpoints.first())) {
      return question.apply(client.withLimit(least));
    }
  }

  void tell(Duration least, Consumer<EtcdClient> order) {
    ask(
        least,
        client -> {
          order.accept(client);
          return true;
        });
  }
}

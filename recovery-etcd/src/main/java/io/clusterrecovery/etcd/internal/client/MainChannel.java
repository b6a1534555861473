package io.clusterrecovery.etcd.internal.client;

import io.clusterrecovery.internal.shared.Traffic;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.MethodDescriptor;
import java.net.URI;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Sends the calls for status and hash over the client's connection, once that is open. jetcd would
 * connect anew for each of them ({@code withNewChannel} in its MaintenanceImpl).
 */
final class MainChannel implements ClientInterceptor {
  private static final Set<String> ON_NEW_CHANNEL =
      Set.of(MaintenanceGrpc.SERVICE_NAME + "/Status", MaintenanceGrpc.SERVICE_NAME + "/HashKV");

  private final URI endpoint;
  private volatile @Nullable Channel main;
  private volatile boolean doubted;

  MainChannel(URI endpoint) {
    this.endpoint = endpoint;
  }

  /** After a call without an answer, only a new connection shows whether the member is silent. */
  void doubt() {
    doubted = true;
  }

  @Override
  public <Q, A> ClientCall<Q, A> interceptCall(
      MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
    boolean isMain = !ON_NEW_CHANNEL.contains(method.getFullMethodName());
    Channel open = main;
    if (open != null && (isMain || !doubted)) {
      return open.newCall(method, options);
    }
    if (isMain) {
      main = next;
    }
    Traffic.logEtcdConnection(endpoint);
    return next.newCall(method, options);
  }
}

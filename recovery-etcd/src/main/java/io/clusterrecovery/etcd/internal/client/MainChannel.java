package io.clusterrecovery.etcd.internal.client;

import io.clusterrecovery.internal.shared.Traffic;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.MethodDescriptor;
import java.net.URI;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends the calls for status and hash over the client's connection. jetcd would connect anew for
 * each of them ({@code withNewChannel} in its MaintenanceImpl).
 */
final class MainChannel implements ClientInterceptor {
  private static final Set<String> ON_NEW_CHANNEL =
      Set.of(MaintenanceGrpc.SERVICE_NAME + "/Status", MaintenanceGrpc.SERVICE_NAME + "/HashKV");

  private final URI endpoint;
  private final AtomicBoolean used = new AtomicBoolean();
  private volatile @Nullable Channel main;
  private volatile boolean doubted;

  MainChannel(URI endpoint) {
    this.endpoint = endpoint;
  }

  /**
   * Learns the client's channel, which jetcd shows to nobody but an interceptor. Sends nothing.
   *
   * @param call begins any call on that channel, in this thread
   */
  synchronized void capture(Supplier<Future<?>> call) {
    if (main != null) {
      return;
    }
    try {
      throw new IllegalStateException("the call was not intercepted: " + call.get());
    } catch (Captured e) {
      main = e.channel;
    }
  }

  private static final class Captured extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private final transient Channel channel;

    Captured(Channel channel) {
      super(null, null, false, false);
      this.channel = channel;
    }
  }

  /** After a call without an answer, only a new connection shows whether the member is silent. */
  void doubt() {
    doubted = true;
  }

  @Override
  public <Q, A> ClientCall<Q, A> interceptCall(
      MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
    if (Thread.holdsLock(this)) {
      throw new Captured(next);
    }
    boolean anew = doubted && ON_NEW_CHANNEL.contains(method.getFullMethodName());
    if (anew || !used.getAndSet(true)) {
      Traffic.logEtcdConnection(endpoint);
    }
    return (anew ? next : Objects.requireNonNullElse(main, next)).newCall(method, options);
  }
}

package io.clusterrecovery.etcd.internal.client;

import com.google.protobuf.ByteString;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.client.EtcdClient.EndpointStatus;
import io.clusterrecovery.internal.shared.host.Lookout;
import io.clusterrecovery.internal.shared.host.PortProbe;
import io.clusterrecovery.internal.shared.host.PortWatch;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The {@link DirectWay} over the network. It trusts only the cluster's own CA. */
public final class DirectClient implements DirectWay {
  private static final Logger LOG = LoggerFactory.getLogger(DirectClient.class);

  private final @Nullable EtcdTls tls;
  private final Duration callLimit;

  public DirectClient(@Nullable EtcdTls tls, Duration callLimit) {
    this.tls = tls;
    this.callLimit = callLimit;
  }

  @Override
  public boolean isOpen(Target target) {
    InetSocketAddress address = route(target).address();
    if (address.isUnresolved()
        || IpAddresses.isOfEveryHost(address.getAddress().getHostAddress())) {
      return false;
    }
    PortProbe.Place port =
        new PortProbe.Place(address.getAddress().getHostAddress(), address.getPort());
    return PortWatch.current()
        .ask(Lookout.HERE, List.of(port), callLimit)
        .containsValue(Lookout.Outcome.OPEN);
  }

  @Override
  public boolean greets(Target target) {
    if (!isOpen(target)) {
      return false;
    }
    int millis = (int) Math.min(callLimit.toMillis() + 1, Integer.MAX_VALUE);
    try (Socket socket = new Socket(Proxy.NO_PROXY)) {
      socket.connect(route(target).address(), millis);
      socket.setSoTimeout(millis);
      return socket.getInputStream().read() >= 0;
    } catch (IOException e) {
      LOG.debug("No server greets this machine at {}: {}", target, FailureText.of(e));
      return false;
    }
  }

  @Override
  public Duration limit() {
    return callLimit;
  }

  @Override
  public Optional<Reply> ask(Target target) {
    try {
      return Optional.of(reply(target, Urls.isHttps(target.url()) ? tls : null));
    } catch (EtcdCallException | RecoveryException | IllegalArgumentException e) {
      // gRPC throws the last one for a name with an underscore.
      LOG.debug("No etcd answers this machine at {}: {}", target, FailureText.of(e));
      return Optional.empty();
    }
  }

  private Reply reply(Target target, @Nullable EtcdTls trust) {
    try (EtcdClient client = JetcdClient.connect(route(target), trust, null, callLimit)) {
      EndpointStatus status = client.status();
      return new Reply(
          target,
          status.memberId(),
          status.clusterId(),
          status.seesLeader(),
          status.seesLeader() && reads(client));
    } catch (EtcdCallException e) {
      if (e.kind() == EtcdCallException.Kind.ACCESS_DENIED && e.says("etcdserver:")) {
        return withoutUser(target, trust);
      }
      throw e;
    }
  }

  private static boolean reads(EtcdClient client) {
    try {
      client.linearizableRead();
      return true;
    } catch (EtcdCallException e) {
      return false;
    }
  }

  /**
   * With authentication on, newer releases tell their status only to a user. They deny a watch too,
   * but with a message whose header has both ids ({@code recvLoop} in etcd's v3rpc/watch.go). With
   * "hasleader", a member without a leader ends the stream instead (v3rpc/interceptor.go).
   */
  private Reply withoutUser(Target target, @Nullable EtcdTls trust) {
    try (EtcdChannel channel = new EtcdChannel(route(target), trust, callLimit)) {
      Metadata withLeader = new Metadata();
      withLeader.put(Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER), "true");
      try {
        return watch(target, channel, withLeader, true);
      } catch (EtcdCallException e) {
        return watch(target, channel, new Metadata(), false);
      }
    }
  }

  private Reply watch(Target target, EtcdChannel channel, Metadata headers, boolean seesLeader) {
    ResponseHeader header =
        EtcdAnswers.await(
            route(target), "watch", callLimit, () -> FirstHeader.of(channel, headers));
    return new Reply(
        target,
        Long.toHexString(header.getMemberId()),
        Long.toHexString(header.getClusterId()),
        seesLeader,
        false);
  }

  private static EndpointRoute route(Target target) {
    return EndpointRoute.direct(target.url(), URI.create("//" + target));
  }

  /** Takes the first message of a watch, which ends with its channel. */
  private record FirstHeader(CompletableFuture<ResponseHeader> header)
      implements StreamObserver<WatchResponse> {
    static Future<ResponseHeader> of(EtcdChannel channel, Metadata headers) {
      FirstHeader first = new FirstHeader(new CompletableFuture<>());
      var create =
          WatchCreateRequest.newBuilder()
              .setKey(ByteString.copyFromUtf8("io.clusterrecovery/read"));
      WatchGrpc.newStub(channel.get())
          .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
          .watch(first)
          .onNext(WatchRequest.newBuilder().setCreateRequest(create).build());
      return first.header;
    }

    @Override
    public void onNext(WatchResponse answer) {
      header.complete(answer.getHeader());
    }

    @Override
    public void onError(Throwable failure) {
      header.completeExceptionally(failure);
    }

    @Override
    public void onCompleted() {
      onError(Status.UNAVAILABLE.withDescription("the watch has ended early").asException());
    }
  }
}

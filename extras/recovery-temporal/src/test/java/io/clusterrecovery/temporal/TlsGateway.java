package io.clusterrecovery.temporal;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.HandlerRegistry;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.ClientAuth;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import io.temporal.api.workflowservice.v1.WorkflowServiceGrpc;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Real TLS on a loopback port, in front of a server of Temporal. It wants a client certificate, and
 * an API key as a bearer token (temporalio/sdk-java v1.32.1, {@code
 * AuthorizationGrpcMetadataProvider}).
 */
final class TlsGateway implements AutoCloseable {
  private static final Metadata.Key<String> LOGIN =
      Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

  private final Channel temporal;
  private final Server server;
  private volatile String apiKey;

  /** Starts with one certificate, which is its own and the only one that it accepts. */
  TlsGateway(Channel temporal, Path certificate, Path key, String apiKey) throws IOException {
    this.temporal = temporal;
    this.apiKey = apiKey;
    this.server =
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .sslContext(
                GrpcSslContexts.forServer(certificate.toFile(), key.toFile())
                    .trustManager(certificate.toFile())
                    .clientAuth(ClientAuth.REQUIRE)
                    .build())
            .fallbackHandlerRegistry(
                new HandlerRegistry() {
                  @Override
                  public @Nullable ServerMethodDefinition<?, ?> lookupMethod(
                      String name, String authority) {
                    return WorkflowServiceGrpc.getServiceDescriptor().getMethods().stream()
                        .filter(method -> method.getFullMethodName().equals(name))
                        .findFirst()
                        .map(method -> forwarding(method))
                        .orElse(null);
                  }
                })
            .build()
            .start();
  }

  private <Q, A> ServerMethodDefinition<Q, A> forwarding(MethodDescriptor<Q, A> method) {
    ServerCallHandler<Q, A> forward =
        ServerCalls.asyncUnaryCall((question, answer) ->
            ClientCalls.asyncUnaryCall(
                temporal.newCall(method, CallOptions.DEFAULT), question, answer));
    return ServerMethodDefinition.create(
        method,
        (call, headers) -> {
          if (("Bearer " + apiKey).equals(headers.get(LOGIN))) {
            return forward.startCall(call, headers);
          }
          call.close(
              Status.PERMISSION_DENIED.withDescription("Request unauthorized."), new Metadata());
          return new ServerCall.Listener<>() {};
        });
  }

  void acceptOnly(String newKey) {
    apiKey = newKey;
  }

  String address() {
    return "127.0.0.1:" + server.getPort();
  }

  @Override
  public void close() {
    server.shutdownNow();
  }
}

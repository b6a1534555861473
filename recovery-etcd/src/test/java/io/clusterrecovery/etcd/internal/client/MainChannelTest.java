package io.clusterrecovery.etcd.internal.client;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.MethodDescriptor;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class MainChannelTest {
  private final MainChannel channel = new MainChannel(FakeEtcd.ONE);

  @Test
  void interceptCall_statusAndHash_useTheMainChannelUntilItIsDoubted() {
    channel.capture(() -> CompletableFuture.completedFuture(call(KVGrpc.getRangeMethod(), "main")));

    assertSent(MaintenanceGrpc.getStatusMethod(), "first", "main");
    assertSent(KVGrpc.getRangeMethod(), "main", "main");
    assertSent(MaintenanceGrpc.getStatusMethod(), "second", "main");
    assertSent(MaintenanceGrpc.getHashKVMethod(), "third", "main");

    channel.doubt();

    assertSent(MaintenanceGrpc.getStatusMethod(), "fourth", "fourth");
  }

  private void assertSent(MethodDescriptor<?, ?> method, String offered, String used) {
    assertThatThrownBy(() -> call(method, offered)).hasMessage(used);
  }

  private ClientCall<?, ?> call(MethodDescriptor<?, ?> method, String offered) {
    Channel next =
        new Channel() {
          @Override
          public <Q, A> ClientCall<Q, A> newCall(
              MethodDescriptor<Q, A> called, CallOptions options) {
            throw new IllegalStateException(offered);
          }

          @Override
          public String authority() {
            return offered;
          }
        };
    return channel.interceptCall(method, CallOptions.DEFAULT, next);
  }
}

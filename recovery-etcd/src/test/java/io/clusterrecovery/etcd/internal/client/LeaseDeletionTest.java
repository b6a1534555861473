package io.clusterrecovery.etcd.internal.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.clusterrecovery.ApiServerLease;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.EtcdStore;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class LeaseDeletionTest {
  @Test
  void forget_leaseOfAnApiServer_asksEtcdToDeleteOnlyTheRevisionThatWasSeen() throws IOException {
    List<Compare> conditions = new CopyOnWriteArrayList<>();
    KVGrpc.KVImplBase etcd =
        new KVGrpc.KVImplBase() {
          @Override
          public void txn(TxnRequest request, StreamObserver<TxnResponse> answer) {
            conditions.addAll(request.getCompareList());
            answer.onNext(TxnResponse.newBuilder().setSucceeded(false).build());
            answer.onCompleted();
          }
        };
    Server server =
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .addService(etcd)
            .build()
            .start();
    try {
      EtcdCluster cluster =
          EtcdCluster.at(URI.create("http://127.0.0.1:" + server.getPort()))
              .callLimit(Duration.ofMinutes(1))
              .build();

      assertThat(EtcdStore.of(cluster).forget(new ApiServerLease("10.0.0.9", "/lease", 7)))
          .isFalse();
    } finally {
      server.shutdownNow();
    }

    assertThat(conditions)
        .extracting(one -> one.getKey().toStringUtf8(), Compare::getResult, Compare::getModRevision)
        .containsExactly(tuple("/lease", Compare.CompareResult.EQUAL, 7L));
  }
}

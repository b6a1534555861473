package io.clusterrecovery.etcd.internal.client;

import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

/** Collects the keys of a watch's events, up to one revision. */
final class WrittenKeys implements StreamObserver<WatchResponse> {
  private final Set<String> keys = new TreeSet<>();
  private final CompletableFuture<Set<String>> all = new CompletableFuture<>();
  private final long last;

  private WrittenKeys(long last) {
    this.last = last;
  }

  /** {@return the keys} The watch ends with the result, also if that is cancelled. */
  static Future<Set<String>> watch(Channel channel, WatchCreateRequest request, long last) {
    WrittenKeys written = new WrittenKeys(last);
    var call = (ClientCallStreamObserver<WatchRequest>) WatchGrpc.newStub(channel).watch(written);
    call.onNext(WatchRequest.newBuilder().setCreateRequest(request).build());
    var _ = written.all.whenComplete((keys, failure) -> call.cancel("the watch has ended", null));
    return written.all;
  }

  @Override
  public void onNext(WatchResponse answer) {
    if (answer.getCanceled()) {
      onError(ChangeWatch.refusalIn(answer));
      return;
    }
    answer.getEventsList().forEach(event -> keys.add(event.getKv().getKey().toStringUtf8()));
    if (answer.getEventsList().stream()
        .map(Event::getKv)
        .anyMatch(kv -> kv.getModRevision() >= last)) {
      all.complete(new TreeSet<>(keys));
    }
  }

  @Override
  public void onError(Throwable failure) {
    all.completeExceptionally(failure);
  }

  @Override
  public void onCompleted() {
    onError(Status.UNAVAILABLE.withDescription("the watch has ended early").asException());
  }
}

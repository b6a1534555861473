package io.clusterrecovery.etcd.internal.client;

import com.google.protobuf.UnknownFieldSet;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A watch of all keys. gRPC's thread waits while the queue is full, so etcd sends no faster than
 * one thread reads. A read that fails throws an {@link EtcdCallException}.
 */
public final class ChangeWatch implements StreamObserver<WatchResponse>, AutoCloseable {
  /** etcd's words for a revision that it no longer has (api/v3rpc/rpctypes/error.go). */
  public static final String COMPACTED = "required revision has been compacted";

  /** With fragments, an answer is hardly larger than a request may be. */
  private static final int QUEUED = 8;

  // The fields "fragment" of request and answer in etcd's rpc.proto. jetcd's copy lacks them.
  private static final int ALLOW_FRAGMENTS = 8;
  private static final int IS_FRAGMENT = 7;

  private final URI endpoint;
  private final BlockingQueue<Part> parts = new ArrayBlockingQueue<>(QUEUED);
  private final Deque<Event> events = new ArrayDeque<>();
  private boolean continued;
  private volatile boolean closed;

  private record Part(WatchResponse answer, @Nullable Throwable failure) {}

  /**
   * One event.
   *
   * @param keyValue a {@code mvccpb.KeyValue}
   * @param endsRevision whether no further key has changed with this revision
   */
  @SuppressWarnings("ArrayRecordComponent")
  public record Seen(byte[] keyValue, boolean deletes, boolean endsRevision) {}

  ChangeWatch(URI endpoint) {
    this.endpoint = endpoint;
  }

  /** Without fragments, one answer can have a thousand revisions of any size. */
  static WatchRequest inFragments(WatchCreateRequest.Builder request) {
    request.setUnknownFields(
        UnknownFieldSet.newBuilder()
            .addField(ALLOW_FRAGMENTS, UnknownFieldSet.Field.newBuilder().addVarint(1).build())
            .build());
    return WatchRequest.newBuilder().setCreateRequest(request).build();
  }

  /** etcd refuses a watch with a message, not with a status (see jetcd's WatchImpl). */
  static Throwable refusalIn(WatchResponse cancelled) {
    String why =
        cancelled.getCompactRevision() == 0
            ? cancelled.getCancelReason()
            : "etcdserver: mvcc: " + COMPACTED;
    return Status.FAILED_PRECONDITION.withDescription(why).asException();
  }

  /**
   * {@return the next event; empty if none comes in time} etcd splits a revision only between the
   * fragments of one answer ({@code sendFragments} in server/etcdserver/api/v3rpc/watch.go), so a
   * fragment's last event waits for the next.
   */
  public Optional<Seen> next(Duration limit) {
    while (events.size() < (continued ? 2 : 1)) {
      Part part = poll(limit);
      if (part == null) {
        return Optional.empty();
      }
      if (part.failure() != null) {
        throw EtcdAnswers.failure(endpoint, "watch", new ExecutionException(part.failure()));
      }
      events.addAll(part.answer().getEventsList());
      continued = part.answer().getUnknownFields().hasField(IS_FRAGMENT);
    }
    Event event = events.removeFirst();
    return Optional.of(
        new Seen(
            event.getKv().toByteArray(),
            event.getType() == Event.EventType.DELETE,
            events.isEmpty()
                || events.getFirst().getKv().getModRevision() != event.getKv().getModRevision()));
  }

  private @Nullable Part poll(Duration limit) {
    try {
      return parts.poll(limit.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw EtcdCallException.noAnswer(endpoint, "watch", "interrupted");
    }
  }

  @Override
  public void onNext(WatchResponse answer) {
    put(new Part(answer, answer.getCanceled() ? refusalIn(answer) : null));
  }

  @Override
  public void onError(Throwable failure) {
    put(new Part(WatchResponse.getDefaultInstance(), failure));
  }

  @Override
  public void onCompleted() {
    onError(Status.UNAVAILABLE.withDescription("the watch has ended").asException());
  }

  private void put(Part part) {
    try {
      if (!closed) {
        parts.put(part);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // The client is being closed.
    }
  }

  /** Lets gRPC's thread go on. The call ends when its client is closed. */
  @Override
  public void close() {
    closed = true;
    parts.clear();
  }
}

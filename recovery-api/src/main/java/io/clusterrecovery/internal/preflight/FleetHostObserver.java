package io.clusterrecovery.internal.preflight;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.threads.DaemonThreads;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Function;

/** The look at one host, in a thread of its own. */
final class FleetHostObserver<T> {
  private final RemoteHost host;
  private final Duration limit;
  private final Duration end;
  private final FutureTask<T> task;

  private FleetHostObserver(
      RemoteHost host,
      Function<RemoteHost, T> look,
      Duration limit,
      Duration end,
      Queue<FleetHostObserver<T>> ended) {
    this.host = host;
    this.limit = limit;
    this.end = end;
    this.task =
        new FutureTask<>(
            () -> requireNonNull(look.apply(host), "the function returned no result")) {
          @Override
          protected void done() {
            ended.add(FleetHostObserver.this);
          }
        };
  }

  static <T> FleetHostObserver<T> start(
      RemoteHost host,
      Function<RemoteHost, T> look,
      Duration limit,
      Duration end,
      Queue<FleetHostObserver<T>> ended) {
    FleetHostObserver<T> started = new FleetHostObserver<>(host, look, limit, end, ended);
    DaemonThreads.start("fleet-" + host.name(), started.task);
    return started;
  }

  RemoteHost host() {
    return host;
  }

  Duration limit() {
    return limit;
  }

  /** When its limit is reached, as the clock has it. */
  Duration end() {
    return end;
  }

  /** {@return what was seen; only asked for when it has ended} */
  T result() throws InterruptedException, ExecutionException {
    return task.get();
  }

  /** Interrupts it and waits no more. */
  void leave() {
    task.cancel(true);
  }
}

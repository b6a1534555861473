package io.clusterrecovery.etcd.internal.caches;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Code;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.etcd.internal.caches.CachingProcesses.CachingProcess;
import io.clusterrecovery.etcd.internal.components.ComponentWatch;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Proves by the start times of processes that no cache of another etcd's content lives on: a cache
 * is in memory, and ends with its process.
 *
 * <p>The proof never waits for the return of a pod such as kube-proxy's. The kubelet needs the API
 * for that, which may be stopped, held or behind a dead endpoint, and may no longer have the pod.
 *
 * @param restarted what was started anew
 */
record CacheProof(RemoteHost host, List<CacheHolder> restarted) {
  /** A kubelet that was restarted too starts pods at once; pulling nothing, they take seconds. */
  private static final Duration LIMIT = Duration.ofMinutes(10);

  private static final Duration PACE = Duration.ofMillis(300);

  /**
   * Waits until it is proven.
   *
   * @param etcdStart when the etcd that serves now was started, or a moment when none ran
   * @param restart when restarts began
   * @param back whether static pods have to run again
   */
  void await(long etcdStart, long restart, boolean back, RunContext run) {
    ComponentWatch.ofPrograms(
            host,
            restarted.stream()
                .filter(one -> back && !one.fromApi())
                .map(one -> one.keeper().name())
                .toArray(String[]::new))
        .await(
            run,
            Wait.named("no process has old data of etcd cached on " + labelOf(host), LIMIT)
                .every(PACE),
            () -> look(CachingProcesses.on(host).all(), etcdStart, restart, back));
  }

  /** {@return what these processes prove} */
  Poll<Boolean> look(List<CachingProcess> processes, long etcdStart, long restart, boolean back) {
    List<CachingProcess> forgotten =
        processes.stream().filter(p -> p.started() < etcdStart && !isRestarted(p)).toList();
    if (!forgotten.isEmpty()) {
      return Poll.never(
          Code.STALE_CACHE,
          "On %s, these processes still have old data of etcd cached: %s."
              .formatted(labelOf(host), listed(forgotten)),
          "Restart them, then run the step again.");
    }
    List<CachingProcess> old =
        processes.stream().filter(p -> p.started() < restart && isRestarted(p)).toList();
    if (!old.isEmpty()) {
      return Poll.notYet("not restarted yet: " + listed(old));
    }
    List<String> missing =
        restarted.stream()
            .filter(CacheHolder::isStaticPod)
            .filter(pod -> processes.stream().noneMatch(pod::holds))
            .map(CacheHolder::label)
            .toList();
    return back && !missing.isEmpty()
        ? Poll.notYet("the kubelet has not started " + String.join(", ", missing) + " again")
        : Poll.done(true);
  }

  private boolean isRestarted(CachingProcess process) {
    return restarted.stream().anyMatch(holder -> holder.holds(process));
  }

  private static String listed(List<CachingProcess> processes) {
    return processes.stream().map(CachingProcess::toString).collect(Collectors.joining(", "));
  }
}

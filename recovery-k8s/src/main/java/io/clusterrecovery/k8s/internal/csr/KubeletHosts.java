package io.clusterrecovery.k8s.internal.csr;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;
import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Clock;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.k8s.CsrState;
import io.clusterrecovery.k8s.internal.api.PrintableText;
import io.clusterrecovery.k8s.internal.api.ServerTime;
import io.clusterrecovery.k8s.internal.csr.KubeletObservation.Unknown;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Looks at the kubelets of expected nodes, on the hosts that were given. */
public final class KubeletHosts {
  private static final Duration FRESH = Duration.ofSeconds(5);
  private static final Duration LIMIT = Duration.ofSeconds(20);

  /** A new host may just be booting. */
  private static final Duration SOON = Duration.ofSeconds(1);

  /** A host that does not answer must not hold up the others: it gets a fifth of the time. */
  private static final int PAUSE_PER_LOOK = 4;

  private static final int AT_ONCE = 16;

  private static final Unknown NOT_YET = new Unknown("the host was not asked yet");

  private final Map<String, RemoteHost> hosts;
  private final Clock clock;
  private final Map<String, KubeletObservation> looks = new HashMap<>();
  private final Map<String, Duration> lookedAt = new HashMap<>();
  private final Map<String, Duration> leftAloneUntil = new HashMap<>();
  private final Map<String, Set<String>> known = new HashMap<>();

  public KubeletHosts(Map<String, RemoteHost> hosts, Clock clock) {
    this.hosts = Map.copyOf(hosts);
    this.clock = clock;
    hosts.keySet().forEach(node -> looks.put(node, NOT_YET));
  }

  /** Forgets what was seen. */
  void forget() {
    lookedAt.clear();
    leftAloneUntil.clear();
  }

  /**
   * {@return what is known of each node that has a host} A host is asked when there is a request of
   * its node that was not there when it was asked last, and from time to time while one is pending
   * or the host has not told.
   *
   * @param silent whether to ask also the hosts of nodes without any request
   */
  Map<String, KubeletObservation> looks(
      Collection<CertificateRequest> requests, ServerTime time, boolean silent) {
    Map<String, List<CertificateRequest>> byNode =
        requests.stream().collect(Collectors.groupingBy(CertificateRequest::node));
    List<String> due = new ArrayList<>();
    for (String node : hosts.keySet()) {
      List<CertificateRequest> own = byNode.getOrDefault(node, List.of());
      if (own.isEmpty() ? silent && isDue(node) : needsLook(node, own)) {
        known.put(node, uids(own));
        due.add(node);
      }
    }
    for (int first = 0; first < due.size(); first += AT_ONCE) {
      lookAt(due.subList(first, Math.min(first + AT_ONCE, due.size())), time);
    }
    return Map.copyOf(looks);
  }

  private void lookAt(List<String> nodes, ServerTime time) {
    record Answer(String node, KubeletObservation look, Duration end) {}
    Duration start = clock.elapsed();
    for (Answer answer :
        Concurrently.map(
            nodes,
            node ->
                new Answer(node, look(requireNonNull(hosts.get(node)), time), clock.elapsed()))) {
      looks.put(answer.node(), answer.look());
      lookedAt.put(answer.node(), answer.end());
      Duration pause = answer.end().minus(start).multipliedBy(PAUSE_PER_LOOK);
      leftAloneUntil.put(
          answer.node(), answer.end().plus(pause.compareTo(SOON) > 0 ? pause : SOON));
    }
  }

  private boolean isDue(String node) {
    Duration until = leftAloneUntil.get(node);
    return until == null || clock.elapsed().compareTo(until) > 0;
  }

  private boolean needsLook(String node, List<CertificateRequest> requests) {
    Duration last = lookedAt.get(node);
    if (last == null || !known.getOrDefault(node, Set.of()).containsAll(uids(requests))) {
      return true;
    }
    boolean open =
        looks.get(node) instanceof Unknown
            || requests.stream().anyMatch(r -> r.state() == CsrState.PENDING);
    return open && clock.elapsed().minus(last).compareTo(FRESH) > 0;
  }

  private static Set<String> uids(List<CertificateRequest> requests) {
    Set<String> uids = new HashSet<>();
    requests.forEach(r -> uids.add(r.uid()));
    return uids;
  }

  private KubeletObservation look(RemoteHost host, ServerTime time) {
    Instant before = time.now(clock);
    try {
      CommandResult result =
          HostCommands.ask(
              host,
              "the check of the kubelet",
              HostScripts.sh(KubeletScript.TEXT).asRoot().limit(LIMIT));
      return result.succeeded()
          ? KubeletScript.read(result.wholeOut(), before)
          : new Unknown("the check on " + labelOf(host) + " failed: " + result.summary());
    } catch (RecoveryException e) {
      return new Unknown(labelOf(host) + " could not be checked: " + PrintableText.text(e.found()));
    }
  }
}

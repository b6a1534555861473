package io.clusterrecovery.k8s.internal.csr;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.plan.SettingList;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The caller's settings.
 *
 * @param createdAfter by the clock of the run; empty for the time of the runbook's restore
 * @param requester who may ask for client certificates; if empty, the kind of the cluster decides
 * @param newestAllowed whether the newest of several may be taken
 * @param withoutHostAccepted whether a request may pass that no host proves
 * @param hosts the hosts of those nodes that can be looked at
 * @param named requests that the caller has named, which settles which of several is meant
 * @param servingWanted whether a serving request is awaited whatever the cluster looks like
 */
public record CsrSettings(
    Map<String, ExpectedNode> nodes,
    Optional<Instant> createdAfter,
    Optional<RequesterRule> requester,
    Set<String> lost,
    Set<String> named,
    boolean newestAllowed,
    boolean withoutHostAccepted,
    Map<String, RemoteHost> hosts,
    Duration rivalWait,
    Duration clientLimit,
    Duration servingLimit,
    boolean servingWanted) {
  public static final Duration RIVAL_WAIT = Duration.ofSeconds(10);
  public static final Duration CLIENT_LIMIT = Duration.ofMinutes(20);
  public static final Duration SERVING_LIMIT = Duration.ofMinutes(10);

  public CsrSettings {
    nodes = Collections.unmodifiableMap(new LinkedHashMap<>(nodes));
    lost = Set.copyOf(lost);
    named = Set.copyOf(named);
    hosts = Collections.unmodifiableMap(new LinkedHashMap<>(hosts));
  }

  public List<String> names() {
    return List.copyOf(nodes.keySet());
  }

  /**
   * {@return how long a serving request is awaited if nothing tells whether one will come} A
   * kubelet usually asks within seconds after it was given its client certificate.
   */
  Duration servingPatience() {
    return Collections.min(List.of(servingLimit.dividedBy(2), Duration.ofMinutes(1)));
  }

  /** {@return how long a readmitted node may take to report, and then to become Ready} */
  Duration returnPatience() {
    return servingLimit.dividedBy(2);
  }

  /** {@return what an approval covers} */
  public SettingList describe(boolean readmitting, Optional<String> time) {
    SettingList list = new SettingList();
    for (ExpectedNode node : nodes.values()) {
      RemoteHost host = hosts.get(node.name());
      list.add(
          readmitting ? "readmitNode" : "expectNode",
          node.describe() + (host == null ? "" : " on " + host.name()));
    }
    return list.add("createdAfter", time.orElse("the restore"))
        .addIfSet("requester", requester.map(RequesterRule::describe))
        .addAll("lost", lost)
        .addIf(withoutHostAccepted, "acceptRequestsWithoutHost")
        .addIf(servingWanted, "awaitServing")
        .add("rivalWait", rivalWait.toMillis() + " ms")
        .addAll("overrides", forced());
  }

  RivalRule rivalRule() {
    return new RivalRule(rivalWait, named, newestAllowed);
  }

  /** {@return each forcing that the caller wrote} */
  List<String> forced() {
    List<String> forced = new ArrayList<>();
    named.stream().sorted().forEach(n -> forced.add(Setting.APPROVE_REQUEST.with(n)));
    if (newestAllowed) {
      forced.add(Setting.ALLOW_NEWEST.toString());
    }
    if (rivalWait.compareTo(RIVAL_WAIT) < 0) {
      forced.add(Setting.RIVAL_WAIT.with(rivalWait));
    }
    hosts.values().forEach(host -> forced.addAll(host.forced()));
    return forced;
  }
}

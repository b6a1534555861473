package io.clusterrecovery.k8s.internal.csr;

import com.google.gson.JsonObject;
import io.clusterrecovery.Clock;
import io.clusterrecovery.k8s.CsrKind;
import io.clusterrecovery.k8s.CsrState;
import io.clusterrecovery.k8s.internal.api.CsrApi;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.api.ObjectFeed;
import io.clusterrecovery.k8s.internal.api.Reply;
import io.clusterrecovery.k8s.internal.api.ServerTime;
import io.clusterrecovery.k8s.internal.nodes.KubeletSetting;
import io.clusterrecovery.k8s.internal.nodes.KubeletSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Looks at the certificate requests of a cluster; remembers when it first saw each. */
public final class CsrObserver implements AutoCloseable {
  /**
   * Old objects may be deleted meanwhile, so that what was held for them is not any more; and new
   * nodes come.
   */
  private static final Duration OBJECTS_FRESH = Duration.ofSeconds(5);

  private static final Duration SETTING_FRESH = Duration.ofSeconds(5);

  private final KubeApi api;
  private final CsrApi csrs;
  private final Clock clock;
  private final Set<String> nodes;
  private final KnownCsrs known;
  private final ObjectFeed feed;
  private final OldObjects objects;
  private final KubeletHosts hosts;
  private final KubeletSettings kubelets;
  private final Map<String, Duration> firstSeen = new HashMap<>();
  private final Set<String> served = new LinkedHashSet<>();
  private Map<String, List<OldObject>> found = Map.of();
  private @Nullable Duration objectsRead;
  private Optional<KubeletSetting> setting = Optional.empty();
  private @Nullable Duration settingAsked;
  private @Nullable ServerTime time;

  public CsrObserver(
      KubeApi api,
      CsrApi csrs,
      Clock clock,
      Set<String> nodes,
      ObjectFeed.Source feeds,
      KubeletHosts hosts) {
    this.api = api;
    this.csrs = csrs;
    this.clock = clock;
    this.nodes = Set.copyOf(nodes);
    this.known = new KnownCsrs(this.nodes);
    this.feed = feeds.open(api, clock, csrs.path(), known);
    this.hosts = hosts;
    this.kubelets = new KubeletSettings(api);
    this.objects = new OldObjects(api, nodes);
  }

  /** {@return the API server's clock, asked anew} */
  public ServerTime askTime() {
    ServerTime asked = ServerTime.ask(api, clock);
    time = asked;
    return asked;
  }

  /** {@return every request, read anew} */
  public CsrObservation readAll() {
    feed.list();
    objectsRead = null;
    hosts.forget();
    return observation(known.all(), false);
  }

  /** {@return the requests that name an expected node, as soon as any request has changed} */
  CsrObservation look(Duration patience) {
    feed.next(patience);
    return observation(known.all().stream().filter(r -> nodes.contains(r.node())).toList(), true);
  }

  /** {@return every request and the hosts, read anew, without Nodes and Machines} */
  CsrObservation readRequests() {
    feed.list();
    hosts.forget();
    return withoutObjects(false);
  }

  /** {@return the same, as soon as any request has changed} */
  CsrObservation lookAtRequests(Duration patience) {
    feed.next(patience);
    return withoutObjects(true);
  }

  private CsrObservation withoutObjects(boolean silentToo) {
    List<CertificateRequest> requests = known.all();
    Map<String, Duration> ages = ages(requests);
    return new CsrObservation(
        requests,
        Map.of(),
        hosts.looks(requests, serverTime(), silentToo),
        Optional.empty(),
        ages,
        List.of());
  }

  /** Leaves the {@linkplain CsrDocuments#isAbandoned abandoned} requests out from now on. */
  void skipAbandoned() {
    Instant now = serverTime().now(clock);
    known.skip(document -> CsrDocuments.isAbandoned(document, now));
  }

  /** {@return that request as it is now, if it is still there} */
  Optional<CertificateRequest> find(String name) {
    Optional<Reply> reply = api.find(csrs.path(name));
    if (reply.isEmpty()) {
      known.drop("", name);
    }
    return reply.map(r -> seen(r.body()));
  }

  /** Takes note of a request that the API has just shown. */
  CertificateRequest seen(JsonObject document) {
    return known.put(document);
  }

  /** Makes the next look ask the hosts again: something was changed there. */
  void forgetHosts() {
    hosts.forget();
  }

  @Override
  public void close() {
    feed.close();
  }

  private CsrObservation observation(List<CertificateRequest> requests, boolean silentToo) {
    Map<String, Duration> seenFor = ages(requests);
    return new CsrObservation(
        requests,
        objects(),
        hosts.looks(requests, serverTime(), silentToo),
        setting(),
        seenFor,
        served());
  }

  /** Kubernetes deletes an issued request after an hour. Of two nodes, one is another node. */
  private List<String> served() {
    known.all().stream()
        .filter(r -> r.kind() == CsrKind.SERVING && r.state() == CsrState.ISSUED)
        .map(CertificateRequest::node)
        .filter(node -> !node.isEmpty())
        .takeWhile(node -> served.size() < 2)
        .forEach(served::add);
    return List.copyOf(served);
  }

  private Map<String, Duration> ages(List<CertificateRequest> requests) {
    Map<String, Duration> seenFor =
        requests.stream()
            .filter(r -> nodes.contains(r.node()))
            .collect(Collectors.toMap(CertificateRequest::uid, this::age, (a, b) -> a));
    firstSeen.keySet().retainAll(seenFor.keySet());
    return seenFor;
  }

  private Duration age(CertificateRequest request) {
    Duration now = clock.elapsed();
    Duration seen = now.minus(firstSeen.computeIfAbsent(request.uid(), u -> now));
    Duration told = Duration.between(request.created(), serverTime().now(clock));
    return told.compareTo(seen) > 0 ? told : seen;
  }

  /** Right after a restore no kubelet may have shown yet that it is alive. */
  private Optional<KubeletSetting> setting() {
    Duration now = clock.elapsed();
    if (setting.isEmpty()
        && (settingAsked == null || now.minus(settingAsked).compareTo(SETTING_FRESH) > 0)) {
      setting = kubelets.ofOneAlive(serverTime().now(clock));
      settingAsked = clock.elapsed();
    }
    return setting;
  }

  private ServerTime serverTime() {
    ServerTime known = time == null ? ServerTime.ask(api, clock) : time;
    time = known;
    return known;
  }

  private Map<String, List<OldObject>> objects() {

    Duration now = clock.elapsed();
    if (objectsRead == null || now.minus(objectsRead).compareTo(OBJECTS_FRESH) > 0) {
      found = objects.read(serverTime().now(clock));
      objectsRead = now;
    }
    return found;
  }
}

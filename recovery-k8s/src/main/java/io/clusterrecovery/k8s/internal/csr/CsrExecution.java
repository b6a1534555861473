package io.clusterrecovery.k8s.internal.csr;

import io.clusterrecovery.Code;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.internal.shared.plan.InnerSteps;
import io.clusterrecovery.k8s.CsrKind;
import io.clusterrecovery.k8s.CsrReport;
import io.clusterrecovery.k8s.internal.api.ApiCalls;
import io.clusterrecovery.k8s.internal.api.ApiFailure;
import io.clusterrecovery.k8s.internal.api.CsrApi;
import io.clusterrecovery.k8s.internal.api.Denials;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Carries a plan out: looks, judges and approves until the expected nodes have what they need. */
public final class CsrExecution {
  /** Begins the name under which a run remembers that a node has its certificates. */
  public static final String ISSUED = "issued/";

  /** The time to wait for a change before the rules that depend on time are judged anew. */
  private static final Duration LISTENING = Duration.ofMillis(200);

  private static final Duration TROUBLED = Duration.ofSeconds(1);

  /** A new master may just take its place behind the load balancer. */
  private static final Duration LAST_LOOK = Duration.ofMinutes(2);

  /** The listening is the pause. */
  private static final Duration AT_ONCE = Duration.ofMillis(1);

  private final CsrObserver observer;
  private final CsrJudge judge;
  private final List<String> nodes;
  private final RunContext run;
  private final ApiCalls calls;
  private final CsrApprovals approvals;
  private final CsrHistory story;
  private final Denials denials;
  private final boolean mayRequest;
  private final HostCertificates certificates;
  private final IdleKubelets idle;

  /** A request that exists at the start needs no change to be approved. */
  private Duration patience = Duration.ZERO;

  /**
   * Starts where the plan was made.
   *
   * @param mayRequest whether this client may create certificate requests
   */
  public CsrExecution(
      KubeApi api,
      CsrApi csrs,
      CsrObserver observer,
      CsrJudge judge,
      List<String> nodes,
      boolean mayRequest,
      RunContext run) {
    this.observer = observer;
    this.judge = judge;
    this.nodes = List.copyOf(nodes);
    this.run = run;
    this.calls = new ApiCalls(api, run);
    this.approvals = new CsrApprovals(api, csrs, observer, run, judge.settings().clientLimit());
    this.story = new CsrHistory(run);
    this.denials = new Denials(run.clock());
    Map<String, RemoteHost> hosts = judge.settings().hosts();
    this.mayRequest = mayRequest;
    this.certificates = new HostCertificates(hosts, api, csrs, observer, run);
    this.idle = new IdleKubelets(hosts, api, run);
  }

  public CsrReport approve() {
    try (observer) {
      awaitCertificates();
      return readBack();
    }
  }

  private void awaitCertificates() {
    if (!nodes.isEmpty()) {
      await(CsrKind.CLIENT, judge.settings().clientLimit(), CsrExecution::clientSettled);
      Duration start = run.clock().elapsed();
      await(
          CsrKind.SERVING,
          judge.settings().servingLimit(),
          node -> servingSettled(node, run.clock().elapsed().minus(start)));
    }
  }

  private void await(CsrKind kind, Duration limit, Predicate<NodeProgress> settled) {
    Wait wait =
        Wait.named(kind + " certificates of " + String.join(", ", nodes) + " issued", limit)
            .every(AT_ONCE);
    run.await(wait, () -> look(kind, settled));
  }

  private Poll<Boolean> look(CsrKind kind, Predicate<NodeProgress> settled) {
    List<NodeProgress> progress;
    Set<String> away;
    try {
      away = idle.away();
      Judgement seen = judge.judge(observer.look(patience));
      story.tell(seen.requests());
      seen.requests().stream()
          .filter(j -> j.toApprove() && nodes.contains(j.request().node()))
          .forEach(j -> approvals.approve(j.request()));
      progress = seen.nodes(nodes);
      if (mayRequest) {
        certificates.request(progress);
      }
      certificates.install(progress);
      patience = LISTENING;
      denials.none();
    } catch (ApiFailure e) {
      patience = TROUBLED;
      return troubled(e, calls, denials);
    }
    idle.wake(kind, progress);
    if (!progress.stream().allMatch(settled)) {
      return Poll.notYet(
          progress.stream().map(p -> p.shown(kind)).collect(Collectors.joining("; ")));
    }
    return away.isEmpty()
        ? Poll.done(true)
        : Poll.notYet("not Ready since their kubelets were restarted: " + String.join(", ", away));
  }

  /** An API server that goes away or starts is waited for; one that refuses for good is not. */
  static <T> Poll<T> troubled(ApiFailure e, ApiCalls calls, Denials denials) {
    if (!e.denied() && !e.passing() && !e.changedMeanwhile()) {
      throw calls.translated(e);
    }
    return denials.judge(e);
  }

  private CsrReport readBack() {
    Judgement seen =
        run.await(Wait.named("a last look at the certificate requests", LAST_LOOK), this::readAll);
    requireAllIssued(seen.nodes(nodes).stream().filter(NodeProgress::incomplete).toList());
    IssuedCertificates.requireRight(seen.requests(), run);
    nodes.forEach(node -> run.once(ISSUED + node, () -> "yes"));
    return new CsrReport(
        judge.settings().names(),
        story.with(seen.requests()),
        judge.settings().forced(),
        run.changed(),
        run.remaining());
  }

  private Poll<Judgement> readAll() {
    try {
      return Poll.done(judge.judge(observer.readAll()));
    } catch (ApiFailure e) {
      return troubled(e, calls, denials);
    }
  }

  private void requireAllIssued(List<NodeProgress> missing) {
    List<NodeProgress> stuck = missing.stream().filter(p -> !p.ambiguous().isEmpty()).toList();
    if (!stuck.isEmpty()) {
      throw run.failure(
          Code.CSR_AMBIGUOUS, CsrPlanner.ambiguity(stuck), CsrPlanner.AMBIGUITY_NEXT, null);
    }
    InnerSteps.requireNone(
        missing.stream().flatMap(p -> CsrPlanner.held(p).stream()).toList(), run);
    if (!missing.isEmpty()) {
      String found =
          missing.stream()
              .map(p -> p.shown(p.clientIssued() ? CsrKind.SERVING : CsrKind.CLIENT))
              .collect(Collectors.joining("; "));
      throw run.failure(Code.VERIFICATION_FAILED, found + ".", "Run the step again.", null);
    }
  }

  private static boolean clientSettled(NodeProgress node) {
    return node.clientIssued() || node.stuck(CsrKind.CLIENT);
  }

  private boolean servingSettled(NodeProgress node, Duration waited) {
    return node.servingSettled(waited.compareTo(judge.settings().servingPatience()) >= 0)
        || node.stuck(CsrKind.CLIENT)
        || node.stuck(CsrKind.SERVING);
  }
}

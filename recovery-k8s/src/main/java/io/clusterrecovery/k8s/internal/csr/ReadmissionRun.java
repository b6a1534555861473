package io.clusterrecovery.k8s.internal.csr;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Code;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.k8s.CsrKind;
import io.clusterrecovery.k8s.CsrReport;
import io.clusterrecovery.k8s.internal.api.ApiCalls;
import io.clusterrecovery.k8s.internal.api.ApiFailure;
import io.clusterrecovery.k8s.internal.api.Denials;
import io.clusterrecovery.k8s.internal.csr.ReturningNode.Stage;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Carries a readmission out: first the masters, then the workers. A node that makes no progress is
 * left behind, and is named in the end.
 */
final class ReadmissionRun {
  private static final Duration LISTENING = Duration.ofMillis(200);
  private static final Duration TROUBLED = Duration.ofSeconds(1);
  private static final Duration AT_ONCE = Duration.ofMillis(1);
  private static final Duration LAST_LOOK = Duration.ofMinutes(2);

  /** After these, the run looks for new rivals and leases again. */
  private static final int APPROVALS_PER_LOOK = 50;

  private static final int NAMED = 3;
  private static final String CHECK_NODE =
      "Check that its host is on and reaches the API's endpoint, and read its kubelet's log.";

  private record Reached(Stage stage, Duration at) {}

  private final CsrSettings settings;
  private final CsrObserver observer;
  private final ExistingNodes nodes;
  private final ReadmissionJudge judge;
  private final Set<String> changed;
  private final RunContext run;
  private final ApiCalls calls;
  private final CsrApprovals approvals;
  private final HostCertificates certificates;
  private final CsrHistory history;
  private final Denials denials;
  private final Map<String, Reached> reached = new HashMap<>();
  private Duration listening = Duration.ZERO;

  /**
   * Starts where the plan was made.
   *
   * @param changed the nodes for which the plan has changes
   */
  ReadmissionRun(Readmission of, ReadmissionJudge judge, Set<String> changed, RunContext run) {
    this.settings = of.terms().settings();
    this.observer = of.observer();
    this.nodes = of.nodes();
    this.judge = judge;
    this.changed = changed;
    this.run = run;
    this.calls = new ApiCalls(of.api(), run);
    this.approvals = new CsrApprovals(of.api(), of.csrs(), observer, run, settings.clientLimit());
    this.certificates = new HostCertificates(settings.hosts(), of.api(), of.csrs(), observer, run);
    this.history = new CsrHistory(run);
    this.denials = new Denials(run.clock());
  }

  CsrReport readmit() {
    try (observer;
        nodes) {
      await("certificates of the masters issued", ReturningNode::isMaster, this::awaitsCertificate);
      await("certificates of the workers issued", node -> true, this::awaitsCertificate);
      await(
          "readmitted nodes Ready",
          node -> true,
          node -> awaitsCertificate(node) || awaitsReady(node));
      return run.await(
          Wait.named(
              "a last look at the certificate requests", LAST_LOOK.plus(settings.returnPatience())),
          () -> ask(this::readBack));
    }
  }

  private void await(String name, Predicate<ReturningNode> turn, Predicate<ReturningNode> awaited) {
    listening = Duration.ZERO;
    Wait wait = Wait.named(name, settings.clientLimit().plus(settings.servingLimit()));
    run.await(wait.every(AT_ONCE), () -> ask(() -> look(turn, awaited)));
  }

  private Poll<Boolean> look(Predicate<ReturningNode> turn, Predicate<ReturningNode> awaited) {
    List<ReturningNode> seen =
        judge.judge(observer.lookAtRequests(listening), nodes.look()).stream()
            .filter(turn)
            .toList();
    seen.forEach(node ->
        reached.merge(
            node.name(),
            new Reached(node.stage(), run.clock().elapsed()),
            (before, now) -> before.stage() == now.stage() ? before : now));
    List<ReturningNode> open = seen.stream().filter(awaited).toList();
    act(seen.stream().filter(node -> changed.contains(node.name())).toList());
    listening = LISTENING;
    return open.isEmpty() ? Poll.done(true) : Poll.notYet(describe(open));
  }

  private void act(List<ReturningNode> seen) {
    seen.stream()
        .flatMap(node -> node.requests().stream())
        .filter(JudgedCsr::toApprove)
        .map(JudgedCsr::request)
        .sorted(Comparator.comparing(request -> request.kind() != CsrKind.CLIENT))
        .limit(APPROVALS_PER_LOOK)
        .forEach(approvals::approve);
    for (ReturningNode node : seen) {
      if (node.lacksKey()) {
        certificates.requestOnce(node.name());
      }
      if (node.rules().planned().isSilent()) {
        node.toInstall().ifPresent(request -> certificates.deliver(node.name(), request));
      }
    }
  }

  /** A signer that does not work concerns all nodes, so the run waits for it up to the limit. */
  private boolean awaitsCertificate(ReturningNode node) {
    return changed.contains(node.name())
        && switch (node.stage()) {
          case SIGNING -> true;
          case SILENT -> isWithin(node, settings.servingPatience().plus(settings.rivalWait()));
          case MAY_ASK_FOR_SERVING, SERVING_HELD -> isWithin(node, settings.servingPatience());
          case ISSUED -> isWithin(node, settings.returnPatience());
          case AMBIGUOUS, CERTIFIED -> false;
        };
  }

  private boolean awaitsReady(ReturningNode node) {
    return node.reports() && !node.isReady() && isWithin(node, settings.returnPatience());
  }

  private boolean isWithin(ReturningNode node, Duration patience) {
    return run.clock()
            .elapsed()
            .minus(requireNonNull(reached.get(node.name())).at())
            .compareTo(patience)
        < 0;
  }

  private static String describe(List<ReturningNode> open) {
    return open.stream()
        .collect(
            Collectors.groupingBy(
                ReturningNode::stage,
                TreeMap::new,
                Collectors.mapping(ReturningNode::name, Collectors.toList())))
        .entrySet()
        .stream()
        .map(same ->
            (same.getValue().size() > NAMED
                    ? same.getValue().size() + " nodes"
                    : String.join(", ", same.getValue()))
                + ": "
                + same.getKey().words)
        .collect(Collectors.joining("; "));
  }

  private <T> Poll<T> ask(Supplier<Poll<T>> look) {
    try {
      Poll<T> seen = look.get();
      denials.none();
      return seen;
    } catch (ApiFailure e) {
      listening = TROUBLED;
      return CsrExecution.troubled(e, calls, denials);
    }
  }

  /** A restarted kubelet makes a node that was still Ready NotReady for a moment. */
  private Poll<CsrReport> readBack() {
    CsrObservation observation = observer.readRequests();
    List<ReturningNode> seen = judge.judge(observation, nodes.readAll());
    List<ReturningNode> open = seen.stream().filter(this::awaitsReady).toList();
    return open.isEmpty() ? Poll.done(verify(seen, observation)) : Poll.notYet(describe(open));
  }

  private CsrReport verify(List<ReturningNode> seen, CsrObservation observation) {
    List<JudgedCsr> requests =
        Stream.concat(
                seen.stream().flatMap(node -> node.requests().stream()),
                judge.judgeOthers(observation).stream())
            .toList();
    IssuedCertificates.requireRight(requests, run);
    run.remainsFor(
        "readmitted nodes",
        seen.stream()
            .filter(node -> !node.isReady() && !node.isMaster() && node.stage() != Stage.AMBIGUOUS)
            .map(node -> node.explain() + " " + CHECK_NODE)
            .toList());
    requireNone(
        seen,
        node -> node.stage() == Stage.AMBIGUOUS,
        Code.CSR_AMBIGUOUS,
        "Let the SDK log in to these hosts, so that they confirm their keys. Or delete these requests: the kubelet then makes a new one, which is approved if it stays the only one. Then run the step again.");
    requireNone(
        seen,
        node -> node.stage() == Stage.SERVING_HELD,
        Code.CSR_HELD,
        "If the Node has other addresses by now, plan again, and check them in the plan. Or decide by hand. "
            + NameOwners.WAY_ON
            + " Then run the step again.");
    requireNone(
        seen,
        node -> node.stage() == Stage.SIGNING,
        Code.VERIFICATION_FAILED,
        "Run the step again.");
    requireNone(
        seen,
        node -> node.isMaster() && !node.isReady(),
        Code.VERIFICATION_FAILED,
        CHECK_NODE + " Then run the step again.");
    return new CsrReport(
        seen.stream().filter(ReturningNode::isReady).map(ReturningNode::name).toList(),
        history.with(requests),
        settings.forced(),
        run.changed(),
        run.remaining());
  }

  private void requireNone(
      List<ReturningNode> seen, Predicate<ReturningNode> wrong, Code code, String next) {
    String found =
        seen.stream().filter(wrong).map(ReturningNode::explain).collect(Collectors.joining(" "));
    if (!found.isEmpty()) {
      throw run.failure(code, found, next, null);
    }
  }
}

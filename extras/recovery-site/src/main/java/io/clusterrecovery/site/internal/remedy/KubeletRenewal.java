package io.clusterrecovery.site.internal.remedy;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;

import io.clusterrecovery.Code;
import io.clusterrecovery.Link;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Poll;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.internal.shared.host.FailedObservation;
import io.clusterrecovery.internal.shared.host.ForbiddenTunnels;
import io.clusterrecovery.internal.shared.host.HostLogin;
import io.clusterrecovery.internal.shared.plan.Goal;
import io.clusterrecovery.internal.shared.plan.OpenTasks;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.k8s.CsrReport;
import io.clusterrecovery.k8s.NodeSurvey;
import io.clusterrecovery.k8s.internal.shared.ApiProofs;
import io.clusterrecovery.site.ClusterHost;
import io.clusterrecovery.site.internal.cluster.Cluster;
import io.clusterrecovery.site.internal.nodes.Approvers;
import io.kubernetes.client.openapi.ApiClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Readmits the nodes of OpenShift whose kubelets' certificates have expired. OpenShift renews the
 * control plane's own certificates, but approves no client request for an existing Node
 * (github.com/openshift/cluster-machine-approver, {@code pkg/controller/csr_check.go}). The result
 * tells whether any node was listed.
 *
 * @param through the master whose API server the client reaches
 * @param only the names of Nodes; empty for all
 */
public record KubeletRenewal(
    Cluster cluster, ClusterHost through, ApiClient client, List<String> only)
    implements RecoveryStep<Boolean> {
  private static final Duration READY_LIMIT = Duration.ofSeconds(10);
  private static final Duration LAST_LOOK = Duration.ofMinutes(5);
  private static final int LOGINS_AT_ONCE = 32;

  /** Hundreds of workers can keep the SDK out for one reason. A warning names them all. */
  private static final int REASONS_SHOWN = 3;

  /** {@return the renewal through the first master whose API server is ready} */
  public static KubeletRenewal connect(Cluster cluster, List<String> only) {
    StringBuilder found = new StringBuilder("No master's API server is ready for the SDK.");
    List<Refusal> forbidden = new ArrayList<>();
    for (ClusterHost host : cluster.hosts()) {
      try {
        ApiClient client = cluster.connections().kubernetes(host.master());
        Link server =
            ApiProofs.on(client, host.master(), cluster.connect(host.name()))
                .prove(READY_LIMIT)
                .get(0);
        if (server.isProven()) {
          return new KubeletRenewal(cluster, host, client, only);
        }
        found.append(" %s: %s".formatted(host.name(), String.join(" ", server.evidence())));
      } catch (RecoveryException e) {
        if (e.code() == Code.INTERRUPTED) {
          throw e;
        }
        ForbiddenTunnels.find(e).ifPresent(forbidden::add);
        found.append(" %s: %s".formatted(host.name(), e.found()));
      }
    }
    if (!forbidden.isEmpty()) {
      throw new RefusedException(forbidden);
    }
    throw refused(
        Code.API_UNREACHABLE,
        found.toString(),
        "After a boot, give the API servers some minutes; 'recover diagnose' shows their state. If the login fails, name a kubeconfig that works, such as the installer's auth/kubeconfig, as 'kubeconfig' under 'kubernetes' in a site file.");
  }

  @Override
  public String operation() {
    return "readmit nodes";
  }

  @Override
  public Prepared<Boolean> prepare(RunContext run) {
    return Goal.NODES_READMITTED.statedBy(prepareWork(run));
  }

  private Prepared<Boolean> prepareWork(RunContext run) {
    NodeSurvey survey = survey(run);
    Plan.Builder plan = Plan.of(operation(), through.name());
    cluster.connections().login(through.master()).warning().ifPresent(plan::warn);
    only.stream()
        .filter(name -> !survey.all().contains(name))
        .forEach(name ->
            plan.refuse(
                Code.CSR_HELD,
                "The cluster has no Node %s.".formatted(name),
                "Correct the name, or give none."));
    Map<String, Optional<RemoteHost>> listed = logIn(survey, plan);
    held(survey).forEach(plan::warn);
    sentence(
            besides(otherSilent(survey), listed.keySet()),
            "These silent nodes have no running kubelet or no lease, so requests in their names stay pending: %s.")
        .forEach(plan::warn);
    Optional<Prepared<CsrReport>> approval =
        listed.isEmpty()
            ? Optional.empty()
            : Optional.of(
                new Approvers(client, cluster.connections().limits())
                    .readmitting(listed)
                    .prepare(run));
    approval.ifPresentOrElse(
        own -> plan.addAll(own.plan()), () -> plan.note("There is no node to readmit."));
    return new Prepared<>(
        plan.build(),
        acting -> {
          OpenTasks.keepOnly(acting, List.of());
          boolean any = approval.map(own -> own.act().apply(acting)).isPresent();
          tasks(survey(acting), listed.keySet()).forEach(acting::remains);
          return any;
        });
  }

  /** The operators restart the API servers as soon as the masters are back. */
  private NodeSurvey survey(RunContext run) {
    Supplier<NodeSurvey> take = () -> NodeSurvey.take(client, cluster.connect(through.name()));
    return run.changed().isEmpty()
        ? take.get()
        : run.await(
            Wait.named("a last look at the nodes", LAST_LOOK),
            () -> {
              try {
                return Poll.done(take.get());
              } catch (RefusedException e) {
                ForbiddenTunnels.rethrow(e);
                return Poll.notYet(e.found());
              }
            });
  }

  /** {@return the nodes to readmit, with the host of each silent one that lets the SDK in} */
  private Map<String, Optional<RemoteHost>> logIn(NodeSurvey survey, Plan.Builder plan) {
    List<Master> nodes =
        survey.readmittable().entrySet().stream()
            .filter(node -> isWanted(node.getKey()))
            .map(node -> new Master(node.getKey(), node.getValue()))
            .toList();
    Set<String> silent = Set.copyOf(survey.silent());
    Map<String, Optional<RemoteHost>> hosts = new LinkedHashMap<>();
    Map<String, FailedObservation> failed = new ConcurrentSkipListMap<>();
    for (int first = 0; first < nodes.size(); first += LOGINS_AT_ONCE) {
      Concurrently.map(
              nodes.subList(first, Math.min(first + LOGINS_AT_ONCE, nodes.size())),
              node ->
                  Map.entry(
                      node.name(),
                      silent.contains(node.name())
                          ? logIn(node, failed)
                          : Optional.<RemoteHost>empty()))
          .forEach(login -> hosts.put(login.getKey(), login.getValue()));
    }
    failed.entrySet().stream()
        .limit(REASONS_SHOWN)
        .forEach(login -> login.getValue().tell(login.getKey(), plan));
    return hosts;
  }

  private Optional<RemoteHost> logIn(Master node, Map<String, FailedObservation> failed) {
    RemoteHost host =
        cluster.hosts().stream()
            .filter(described -> described.name().equals(node.name()))
            .findFirst()
            .map(described -> cluster.connect(described.name()))
            .orElseGet(() -> cluster.connections().briefly(node));
    HostLogin.attempt(host).ifPresent(why -> failed.put(node.name(), why));
    return failed.containsKey(node.name()) ? Optional.empty() : Optional.of(host);
  }

  /** The approver names the listed nodes that are not back. */
  private List<String> tasks(NodeSurvey now, Set<String> listed) {
    return Stream.of(
            held(now),
            sentence(
                besides(otherSilent(now), listed),
                "These nodes stay silent: %s. Start their hosts and kubelets, and run 'recover renew' again."),
            sentence(
                besides(now.notReady(), listed),
                "These nodes report, but are not Ready: %s. 'oc describe node NAME' has the reason."),
            sentence(
                now.cordoned(),
                "These nodes are cordoned: %s. If that was for the shutdown, run 'oc adm uncordon NAME' for each."),
            sentence(
                now.otherRequests(),
                "Nodes have made these requests for other programs, such as the network's: %s. If they stay pending, read each with 'oc describe csr NAME' before 'oc adm certificate approve NAME'."))
        .flatMap(task -> task)
        .toList();
  }

  private Stream<String> held(NodeSurvey survey) {
    return survey.held().entrySet().stream()
        .filter(node -> isWanted(node.getKey()))
        .map(Map.Entry::getValue);
  }

  /** A held node has its own sentence. */
  private static List<String> otherSilent(NodeSurvey survey) {
    return survey.silent().stream().filter(name -> !survey.held().containsKey(name)).toList();
  }

  private List<String> besides(List<String> names, Set<String> listed) {
    return names.stream().filter(name -> isWanted(name) && !listed.contains(name)).toList();
  }

  private boolean isWanted(String node) {
    return only.isEmpty() || only.contains(node);
  }

  private static Stream<String> sentence(List<String> names, String text) {
    return names.isEmpty() ? Stream.empty() : Stream.of(text.formatted(String.join(", ", names)));
  }

  @Override
  public String toString() {
    return operation() + " through " + through.name();
  }
}

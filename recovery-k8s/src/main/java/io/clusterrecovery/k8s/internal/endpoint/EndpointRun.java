package io.clusterrecovery.k8s.internal.endpoint;

import io.clusterrecovery.Code;
import io.clusterrecovery.Link;
import io.clusterrecovery.Master;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.internal.shared.plan.TaskSubject;
import io.clusterrecovery.internal.shared.text.LogQuotes;
import io.clusterrecovery.k8s.internal.api.ApiCalls;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.endpoint.EndpointProbe.Answer;
import io.kubernetes.client.openapi.ApiClient;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Tries each endpoint of a cluster, until one host gets an answer there. One host alone is not
 * enough: a load balancer may not send a target's connections back to that target (AWS,
 * "Troubleshoot your Network Load Balancer", hairpinning).
 *
 * @param hosts where the endpoints are tried from, besides this machine; the survivor first
 */
public record EndpointRun(
    EndpointObserver observer, EndpointProbe probe, EndpointRules rules, List<RemoteHost> hosts) {
  /** The health checks of a load balancer take minutes. */
  private static final Duration LIMIT = Duration.ofMinutes(5);

  private static final Duration PACE = Duration.ofSeconds(5);

  public static EndpointRun of(
      ApiClient client, Master survivor, List<RemoteHost> hosts, List<Master> lost) {
    return new EndpointRun(
        new EndpointObserver(hosts.get(0), KubeApi.of(client)),
        new EndpointProbe(client.getHttpClient()),
        new EndpointRules(survivor, lost),
        hosts);
  }

  /** {@return the endpoints that answer} Leaves a task for each one that is not proven to work. */
  public List<String> verify(RunContext run) {
    List<Endpoint> endpoints =
        new ApiCalls(observer.api(), run).read("read the cluster's endpoints", observer::all);
    List<String> tasks = new ArrayList<>();
    if (endpoints.isEmpty()) {
      tasks.add(
          "Check that nodes and users reach the API. The SDK found no kubeconfig on %s with the cluster's endpoint."
              .formatted(rules.survivor().name()));
    }
    List<String> working = new ArrayList<>();
    for (Endpoint endpoint : endpoints) {
      if (verify(endpoint, tasks, run)) {
        working.add(endpoint.toString());
      }
    }
    run.remainsFor(TaskSubject.ENDPOINT.name(), tasks);
    return working;
  }

  /** {@return whether an endpoint of the nodes leads only to lost masters, and is silent} */
  public boolean isDead() {
    return observer.onSurvivor().stream()
        .filter(endpoint -> endpoint.leadsOnlyTo(rules.lost()))
        .anyMatch(endpoint -> answers(endpoint).stream().noneMatch(Answer::works));
  }

  /** {@return whether those endpoints answer; empty if the host has none} */
  public Optional<Link> prove(String host) {
    return askAsNodes().entrySet().stream()
        .map(one -> judge(host, one.getKey(), one.getValue()))
        .min(
            Comparator.comparing((Link link) -> !link.state().isBroken())
                .thenComparing(Link::isProven));
  }

  static Link judge(String host, String endpoint, Answer answer) {
    if (answer.works()) {
      return Link.of(host, Link.Part.ENDPOINT, Link.State.PROVEN);
    }
    String problem = LogQuotes.clean(answer.problem().replaceAll("\\s+", " "));
    if (!answer.tried()) {
      return Link.of(
          host,
          Link.Part.ENDPOINT,
          Link.State.UNKNOWN,
          "The SDK cannot try the cluster's endpoint " + problem);
    }
    Link failed =
        Link.of(
            host,
            Link.Part.ENDPOINT,
            Link.State.NOT_READY,
            "The API server answers, but not at the cluster's endpoint %s, which nodes and users have."
                .formatted(endpoint),
            "Tried " + problem);
    URI url = URI.create("https://" + endpoint);
    return switch (answer.kind()) {
      case TIME_OUT ->
          Link.of(
                  host,
                  Link.Part.ENDPOINT,
                  Link.State.UNKNOWN,
                  "The cluster's endpoint %s has not answered in time.".formatted(endpoint))
              .withCure(
                  "Look at the load of the masters. If that is low, check where %s leads."
                      .formatted(endpoint))
              .withAddress(url);
      case CERTIFICATE ->
          failed.withCure(
              "A server answers at %s, with a certificate that the host's kubeconfigs do not accept. Correct the address or the authority in them, or give each API server a certificate for that address."
                  .formatted(endpoint));
      case UNREADY_SERVER ->
          failed.withCure(
              "The endpoint has led to an API server that was not ready. If all are ready now, look at their load and their logs. Otherwise the load balancer should check /readyz.");
      case OTHER ->
          failed
              .withCure(
                  "Something accepts connections at %s, and passes none to an API server that works. Correct its list of masters, or the address."
                      .formatted(endpoint))
              .withAddress(url);
    };
  }

  private Map<String, Answer> askAsNodes() {
    Map<String, Answer> answers = new LinkedHashMap<>();
    observer.onSurvivor().stream()
        .filter(Endpoint::ofNodes)
        .forEach(endpoint -> answers.put(endpoint.toString(), probe.from(hosts.get(0), endpoint)));
    return answers;
  }

  private boolean verify(Endpoint endpoint, List<String> tasks, RunContext run) {
    Duration end = run.clock().elapsed().plus(LIMIT);
    // The last look ends the wait with advice, before the wait's own limit.
    Wait wait = Wait.named("the API answers at " + endpoint, LIMIT.plusMinutes(1)).every(PACE);
    boolean works = run.await(wait, () -> look(endpoint, end, tasks, run));
    boolean partlyLost =
        !endpoint.leadsTo(rules.lost()).isEmpty() && !endpoint.leadsOnlyTo(rules.lost());
    if (!works || partlyLost) {
      tasks.add(rules.task(endpoint));
    }
    return works;
  }

  private Poll<Boolean> look(Endpoint endpoint, Duration end, List<String> tasks, RunContext run) {
    List<Answer> answers = answers(endpoint);
    if (answers.stream().anyMatch(Answer::works)) {
      return Poll.done(true);
    }
    boolean lost = endpoint.leadsOnlyTo(rules.lost());
    if (!rules.isRequired(endpoint) || !(lost || answers.stream().anyMatch(Answer::tried))) {
      return Poll.done(false);
    }
    String problems =
        answers.stream()
            .map(answer -> answer.problem().replaceFirst("\\.$", ""))
            .collect(Collectors.joining("; "));
    if (!lost && run.clock().elapsed().compareTo(end) < 0) {
      return Poll.notYet(problems);
    }
    tasks.add("Make the API answer at the cluster's endpoint " + endpoint + ".");
    run.remainsFor(TaskSubject.ENDPOINT.name(), tasks);
    return Poll.never(
        Code.ENDPOINT_UNREACHABLE,
        rules.found(endpoint, problems),
        rules.next(endpoint) + " Then resume the run.");
  }

  /** Stops at the first answer. A loopback address means something only on the survivor. */
  private List<Answer> answers(Endpoint endpoint) {
    List<Answer> answers = new ArrayList<>();
    for (RemoteHost host : endpoint.isLoopback() ? hosts.subList(0, 1) : hosts) {
      Answer answer = probe.from(host, endpoint);
      answers.add(answer);
      if (answer.works()) {
        return answers;
      }
    }
    if (!endpoint.isLoopback()) {
      answers.add(probe.fromHere(endpoint));
    }
    return answers;
  }
}

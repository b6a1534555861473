package io.clusterrecovery.k8s;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.k8s.internal.endpoint.Endpoint;
import io.clusterrecovery.k8s.internal.endpoint.EndpointRun;
import io.kubernetes.client.openapi.ApiClient;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Tries the API at the cluster's endpoint: the address that nodes and users have for it. A recovery
 * talks to the survivor's own API server, so its other steps cannot notice a dead endpoint.
 *
 * <p>The plan warns if a kubeconfig on the survivor leads to a lost master. It needs no API, so
 * give this step to {@link io.clusterrecovery.LostMastersRecoveryBuilder#check} too.
 *
 * <p>The step fails with {@link io.clusterrecovery.Code#ENDPOINT_UNREACHABLE} if neither a master
 * nor this machine gets an answer at such an address. It also tries the addresses in the ConfigMap
 * {@code cluster-info} and in the client; if these are silent, it leaves a task. The result has the
 * addresses that answer. Changes nothing. Immutable and thread-safe.
 *
 * <p>One answer is enough, with a certificate that is valid for the address. If all masters forbid
 * SSH tunnels and this machine gets no answer, the step leaves a task. At a lost master's address,
 * it fails in any case, also for {@code cluster-info}.
 */
public final class EndpointCheck implements RecoveryStep<List<String>> {
  private final ApiClient client;
  private final Master survivor;
  private final List<RemoteHost> hosts;
  private final List<Master> lost;

  private EndpointCheck(
      ApiClient client, Master survivor, List<RemoteHost> hosts, List<Master> lost) {
    this.client = client;
    this.survivor = survivor;
    this.hosts = hosts;
    this.lost = lost;
  }

  /**
   * {@return a check of a cluster}
   *
   * @param client the client for the survivor's API server; it is not changed or closed
   * @param hosts the survivor's host, then those of other masters that work
   * @param lost the lost masters, except those whose address a new master has
   * @throws IllegalArgumentException if there is no host
   */
  public static EndpointCheck on(
      ApiClient client, Master survivor, List<RemoteHost> hosts, List<Master> lost) {
    if (hosts.isEmpty()) {
      throw new IllegalArgumentException("the check needs the survivor's host");
    }
    return new EndpointCheck(
        requireNonNull(client, "client"),
        requireNonNull(survivor, "survivor"),
        List.copyOf(hosts),
        List.copyOf(lost));
  }

  @Override
  public String operation() {
    return "try the cluster's endpoint";
  }

  @Override
  public Prepared<List<String>> prepare(RunContext run) {
    EndpointRun tries = tries();
    Plan.Builder plan = Plan.of(operation(), survivor.name());
    for (Endpoint endpoint : tries.observer().onSurvivor()) {
      plan.fact("endpoint", endpoint.toString());
      tries.rules().warning(endpoint).ifPresent(plan::warn);
    }
    return new Prepared<>(plan.build(), acting -> tries.verify(acting.at("Kubernetes")));
  }

  /**
   * {@return whether the survivor's kubeconfigs have an endpoint that leads only to lost masters,
   * and is silent} Then this step fails, and a wait for nodes may never end.
   */
  public boolean isDead() {
    return tries().isDead();
  }

  /**
   * {@return the endpoints in the survivor's kubeconfigs that lead only to lost masters, each with
   * those masters} Ask while they still work.
   */
  public Map<String, List<Master>> findDependencies() {
    return tries().observer().onSurvivor().stream()
        .filter(endpoint -> endpoint.leadsOnlyTo(lost))
        .collect(Collectors.toMap(Endpoint::toString, endpoint -> endpoint.leadsTo(lost)));
  }

  private EndpointRun tries() {
    return EndpointRun.of(client, survivor, hosts, lost);
  }

  @Override
  public String toString() {
    return operation() + " from " + survivor.name();
  }
}

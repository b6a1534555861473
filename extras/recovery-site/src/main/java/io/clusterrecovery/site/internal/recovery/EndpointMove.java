package io.clusterrecovery.site.internal.recovery;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.master.StoredEndpoint;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.k8s.ControlPlane;
import io.clusterrecovery.k8s.EndpointCheck;
import io.clusterrecovery.k8s.internal.shared.ApiProofs;
import io.clusterrecovery.site.internal.cluster.Cluster;
import io.clusterrecovery.site.internal.sitefile.Masters;
import io.kubernetes.client.openapi.ApiClient;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Moves kubeadm's endpoint from the address of a master that leaves to that of one that stays. Each
 * master's kubeconfigs get its own address, because its certificate has no other master's.
 *
 * @param from the master whose address no host takes over
 * @param staying the first one gets the endpoint
 */
public record EndpointMove(Cluster cluster, Master from, List<Master> staying) {
  private static final String SCRIPT = HostScripts.load(EndpointMove.class, "move-endpoint.sh");

  /** {@return the move, if the endpoint is the address of one of these masters} */
  public static Optional<EndpointMove> find(
      Cluster cluster, List<Master> vacated, List<Master> staying) {
    return vacated.isEmpty()
        ? Optional.empty()
        : find(
            cluster,
            host ->
                vacated.stream()
                    .filter(old -> MasterIdentity.isSameAddress(old.address(), host))
                    .findFirst(),
            staying);
  }

  /** {@return the move, if the endpoint has a former owner} */
  public static Optional<EndpointMove> find(
      Cluster cluster, Function<String, Optional<Master>> owner, List<Master> staying) {
    return stored(cluster, staying.get(0))
        .readHost()
        .orNote("whether the cluster's endpoint has to move")
        .flatMap(owner)
        .map(old -> new EndpointMove(cluster, old, staying));
  }

  private static StoredEndpoint stored(Cluster cluster, Master master) {
    return new StoredEndpoint(
        cluster.connections().host(master),
        List.of(
            "--server=https://%s:%s"
                .formatted(
                    IpAddresses.bracketed(master.address()), cluster.connections().apiPort())));
  }

  /** {@return the action} Adds its changes to the plan. */
  public Consumer<RunContext> addTo(Plan.Builder plan) {
    Master to = staying.get(0);
    if (wouldCutWorkersOff(to)) {
      plan.refuse(
          Code.ENDPOINT_UNREACHABLE,
          "The cluster's endpoint is the address of %s, and Ready workers may still use it."
              .formatted(from),
          "Give its successor that address. Or replace it by %s in /etc/kubernetes/kubelet.conf on each worker, restart their kubelets, and switch %s off."
              .formatted(to.address(), from.name()));
    }
    return addChangesTo(plan);
  }

  /** Likewise for a master that is off, so that no worker can still use it. */
  Consumer<RunContext> addChangesTo(Plan.Builder plan) {
    Master to = staying.get(0);
    plan.warn("The cluster's endpoint is the address of %s. It moves to %s.".formatted(from, to));
    plan.remains(StoredEndpoint.taskAfterMove(from.address(), to.address()));
    staying.forEach(master -> plan.change(ofFiles(master)));
    Change stored =
        Change.of(
            "endpoint/config-maps",
            "store the new endpoint in cluster-info, kube-proxy and kubeadm-config",
            to.name(),
            from.address(),
            to.address());
    plan.change(stored);
    return run -> {
      staying.forEach(master ->
          run.change(
              ofFiles(master),
              () -> {
                HostCommands.runScript(
                    cluster.connections().host(master),
                    "changing the kubeconfigs",
                    SCRIPT,
                    IpAddresses.bracketed(from.address()),
                    IpAddresses.bracketed(master.address()),
                    "/var/lib/cluster-recovery/%s/old-kubeconfigs".formatted(run.runId()));
              }));
      run.change(stored, () -> stored(cluster, to).move(from.address(), to.address()));
    };
  }

  private boolean wouldCutWorkersOff(Master through) {
    ApiClient client = cluster.connections().kubernetes(through);
    RemoteHost host = cluster.connections().host(through);
    return ControlPlane.hasReadyMaster(client, from)
        && !EndpointCheck.on(client, through, List.of(host), List.of(from)).isDead()
        && ApiProofs.on(client, through, host)
            .findWorkers(Masters.of(cluster.hosts()))
            .containsValue(true);
  }

  private Change ofFiles(Master master) {
    String host = cluster.connections().host(master).name();
    return Change.of(
        "endpoint/kubeconfigs@" + host,
        "point the kubeconfigs to the master itself, and restart their users",
        host,
        from.address(),
        master.address());
  }
}

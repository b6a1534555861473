package io.clusterrecovery.testkit.internal.platform.openshift4;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterrecovery.internal.shared.threads.DaemonThreads;
import io.clusterrecovery.testkit.LabHost;
import io.clusterrecovery.testkit.internal.lab.KubeApi;
import io.clusterrecovery.testkit.internal.lab.LabControllers;
import io.clusterrecovery.testkit.internal.lab.LabHosts;
import io.clusterrecovery.testkit.internal.machine.Await;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Imitates OpenShift's Machine API, with the lab as its cloud. It works while a master's API server
 * is ready. It follows pkg/controller/machine (controller.go, drain_controller.go) and
 * pkg/controller/nodelink/nodelink_controller.go of github.com/openshift/machine-api-operator at
 * b3a96a466.
 *
 * <p>OpenShift's approver of certificate requests is left out, as if its pod had not come back.
 */
final class MachineApi implements LabControllers {
  private static final Logger LOG = LoggerFactory.getLogger(MachineApi.class);
  private static final Duration PACE = Duration.ofSeconds(2);
  private static final Duration END_LIMIT = Duration.ofMinutes(2);

  private final LabHosts hosts;
  private final Function<String, KubeApi> connect;
  private final Function<String, LabHost> create;
  private final Map<String, KubeApi> servers = new HashMap<>();

  /** The hosts that were made for Machines, by the Machines' uids. */
  private final Map<String, LabHost> made = new HashMap<>();

  private final Queue<LabHost> withoutMachine = new ConcurrentLinkedQueue<>();
  private final MachineSetController set = new MachineSetController();
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("lab-machine-api"));

  private MachineApi(
      LabHosts hosts, Function<String, KubeApi> connect, Function<String, LabHost> create) {
    this.hosts = hosts;
    this.connect = connect;
    this.create = create;
  }

  @SuppressWarnings("FutureReturnValueIgnored") // a round catches its own failures
  static MachineApi start(
      LabHosts hosts, Function<String, KubeApi> connect, Function<String, LabHost> create) {
    MachineApi started = new MachineApi(hosts, connect, create);
    started.thread.scheduleWithFixedDelay(
        started::tryRound, 0, PACE.toMillis(), TimeUnit.MILLISECONDS);
    return started;
  }

  @Override
  public void adopt(LabHost host) {
    withoutMachine.add(host);
  }

  private void tryRound() {
    try {
      hosts.all().stream()
          .filter(LabHost::isRunning)
          .map(host -> servers.computeIfAbsent(host.address(), connect))
          .filter(KubeApi::isReady)
          .findFirst()
          .ifPresent(this::reconcileAll);
    } catch (RuntimeException e) {
      LOG.debug("the Machine API tries again", e);
    }
  }

  private void reconcileAll(KubeApi api) {
    for (LabHost host : List.copyOf(withoutMachine)) {
      LabMachine.create(api, "lab-master-" + hosts.all().indexOf(host), Optional.of(host));
      withoutMachine.remove(host);
    }
    Map<String, String> nodes = new HashMap<>();
    for (JsonNode node :
        api.get("/api/v1/nodes?labelSelector=!node-role.kubernetes.io/worker").path("items")) {
      nodes.put(
          node.at("/metadata/name").asText(), node.at("/status/addresses/0/address").asText());
    }
    LabMachine.all(api).forEach(machine -> reconcile(api, machine, nodes));
    set.reconcile(api, LabMachine.all(api), nodes.keySet());
  }

  /** Nothing clears the reference to a Node that is gone. */
  private void reconcile(KubeApi api, LabMachine machine, Map<String, String> nodes) {
    Optional<LabHost> host = machine.host().map(hosts::named);
    if (machine.isDeleted()) {
      delete(api, machine, nodes.keySet());
    } else if (machine.phase().isEmpty()) {
      LabMachine.provisioned(api, machine.name(), host.orElseGet(() -> hostFor(machine)));
    } else if (machine.node().isEmpty()) {
      host.filter(own -> own.address().equals(nodes.get(own.name())))
          .ifPresent(own -> LabMachine.link(api, machine.name(), own.name()));
    }
  }

  private LabHost hostFor(LabMachine machine) {
    return made.computeIfAbsent(
        machine.document().at("/metadata/uid").asText(),
        uid -> create.apply("master-" + hosts.all().size()));
  }

  private void delete(KubeApi api, LabMachine machine, Set<String> nodes) {
    if (!machine.phase().equals("Deleting")) {
      api.patch(machine.path() + "/status", "{\"status\": {\"phase\": \"Deleting\"}}");
    } else if (!machine.hasHook() || machine.node().isEmpty()) {
      machine.host().map(hosts::named).filter(LabHost::isRunning).ifPresent(LabHost::powerOff);
      machine.node().filter(nodes::contains).ifPresent(node -> api.delete("/api/v1/nodes/" + node));
      api.patch(machine.path(), "{\"metadata\": {\"finalizers\": null}}");
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
    Await.until("the Machine API has ended", END_LIMIT, thread::isTerminated);
  }
}

package io.clusterrecovery.etcd.internal.hold;

import static io.clusterrecovery.internal.shared.HostCommands.runScript;

import io.clusterrecovery.Change;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.etcd.internal.caches.CacheHolder;
import io.clusterrecovery.etcd.internal.caches.CachingProcesses;
import io.clusterrecovery.etcd.internal.caches.CachingProcesses.CachingProcess;
import io.clusterrecovery.etcd.internal.caches.HostCaches;
import io.clusterrecovery.etcd.internal.host.StaticPodFiles;
import io.clusterrecovery.etcd.internal.host.SystemdStop;
import io.clusterrecovery.etcd.internal.setup.ApiServerFlags;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Makes the controllers of a survivor wait, before its etcd is replaced: controller managers and
 * the scheduler, as units or as static pods. Other hosts are kept from its API server meanwhile.
 */
public final class ControllerHold {
  private static final Duration STOP_LIMIT = Duration.ofMinutes(2);
  private static final Duration PACE = Duration.ofMillis(300);

  private final RemoteHost host;
  private final HeldControllers found;
  private final ApiServerFlags server;
  private final boolean firewall;
  private final Supplier<List<String>> lost;

  private ControllerHold(
      RemoteHost host,
      HeldControllers found,
      ApiServerFlags server,
      boolean firewall,
      Supplier<List<String>> lost) {
    this.host = host;
    this.found = found;
    this.server = server;
    this.firewall = firewall;
    this.lost = lost;
  }

  /** {@return whether controllers wait on a host} */
  public static boolean isThere(RemoteHost host) {
    return HeldControllers.on(host).isPresent();
  }

  /**
   * {@return what waits on that host} Changes nothing.
   *
   * @param lost tells in words what the restored state lacks; asked when the restore begins
   */
  public static ControllerHold of(RemoteHost host, RunContext run, Supplier<List<String>> lost) {
    Optional<HeldControllers> before = HeldControllers.on(host);
    String folder = StaticPodFiles.folder(host);
    List<String> units = new ArrayList<>(before.map(HeldControllers::units).orElse(List.of()));
    List<String> pods = new ArrayList<>(before.map(HeldControllers::manifests).orElse(List.of()));
    HostCaches.on(host).holders().stream()
        .filter(holder -> holder.isController() && !holder.isPod())
        .map(CacheHolder::unitName)
        .filter(unit -> !units.contains(unit))
        .forEach(units::add);
    manifests(host, folder).filter(name -> !pods.contains(name)).forEach(pods::add);
    String since = before.map(HeldControllers::since).orElseGet(() -> run.clock().now().toString());
    return new ControllerHold(
        host,
        new HeldControllers(run.runId().value(), since, units, folder, pods, List.of()),
        ApiServerFlags.on(host),
        new ApiServerFirewall(host).canClose(),
        lost);
  }

  private static Stream<String> manifests(RemoteHost host, String folder) {
    return runScript(host, "listing the manifests of static pods", HoldScripts.MANIFESTS, folder)
        .out()
        .lines();
  }

  /** Adds to a plan what waits, and warns of what the SDK cannot hold. */
  public void describe(Plan.Builder plan) {
    plan.change(change());
    if (found.isEmpty()) {
      plan.warn(
          "The SDK found no controller manager or scheduler on %s, so it holds none. Those on other hosts can act on the restored state at once: stop them before the restore."
              .formatted(host.name()));
    }
    if (server.servers().isEmpty()) {
      plan.warn(
          "The SDK found no API server on %s. API servers on other hosts serve the restored state at once, and kubelets end pods that it does not have: stop these API servers before the restore."
              .formatted(host.name()));
    } else if (!firewall) {
      plan.warn(
          "%s has no working iptables, so the SDK cannot keep other hosts from the API. Their kubelets end pods that the restored state does not have. Install iptables there, or close the API's port yourself."
              .formatted(host.name()));
    }
  }

  public void carryOut(RunContext run) {
    run.change(change(), () -> hold(run));
  }

  private Change change() {
    String controllers = found.isEmpty() ? "controllers" : found.names();
    return Change.of(
        "hold/controllers@" + host.name(),
        firewall
            ? "stop %s, and keep other hosts from the API".formatted(controllers)
            : "stop " + controllers,
        host.name(),
        "act on the cluster's state",
        "wait until they are released");
  }

  /** The record comes first: whatever of this has begun can be released. */
  private void hold(RunContext run) {
    new HeldControllers(
            found.run(),
            found.since(),
            found.units(),
            found.folder(),
            found.manifests(),
            lost.get())
        .writeTo(host);
    if (firewall) {
      new ApiServerFirewall(host).close(server);
    }
    for (String unit : found.units()) {
      String dropIn = dropIn(unit);
      runScript(
          host,
          "holding the unit " + unit,
          HoldScripts.HOLD_UNIT,
          unit,
          dropIn,
          HeldControllers.RECORD);
      SystemdStop.await(unit, host, run);
    }
    if (!found.manifests().isEmpty()) {
      found.moves(host).aside(found.manifests());
      endPods(run);
    }
  }

  /** A kubelet that has just lost a manifest may start its container once more. */
  private void endPods(RunContext run) {
    run.await(
        Wait.named("controllers stopped on " + host.name(), STOP_LIMIT).every(PACE),
        () -> {
          List<CachingProcess> left =
              CachingProcesses.on(host).all().stream()
                  .filter(process -> CacheHolder.of(process).isController())
                  .filter(process -> CacheHolder.of(process).isPod())
                  .toList();
          if (left.isEmpty()) {
            return Poll.done(true);
          }
          CachingProcesses.end(host, left);
          return Poll.notYet("these processes still run: " + left);
        });
  }

  static String dropIn(String unit) {
    return "/etc/systemd/system/" + unit + ".service.d/10-cluster-recovery-hold.conf";
  }
}

package io.clusterrecovery.etcd.internal.hold;

import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;
import static java.util.Objects.requireNonNullElse;

import io.clusterrecovery.Change;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.StepFailedException;
import io.clusterrecovery.TimedOutException;
import io.clusterrecovery.Wait;
import io.clusterrecovery.etcd.internal.caches.CacheHolder;
import io.clusterrecovery.etcd.internal.caches.CachingProcesses;
import io.clusterrecovery.etcd.internal.caches.CachingProcesses.CachingProcess;
import io.clusterrecovery.etcd.internal.caches.HostCaches;
import io.clusterrecovery.etcd.internal.host.FileContent;
import io.clusterrecovery.etcd.internal.host.HostInventory;
import io.clusterrecovery.etcd.internal.host.ManifestMoves;
import io.clusterrecovery.etcd.internal.host.StaticPodFiles;
import io.clusterrecovery.etcd.internal.host.SystemdStop;
import io.clusterrecovery.etcd.internal.setup.ApiServers;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.host.PortProbe;
import io.clusterrecovery.internal.shared.host.RunFolder;
import io.clusterrecovery.internal.shared.master.LocalBalancers;
import io.clusterrecovery.internal.shared.plan.OpenTasks;
import io.clusterrecovery.internal.shared.plan.TaskSubject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Makes the controllers of a survivor wait, before its etcd is replaced: controller managers and
 * the scheduler, as units or as static pods. Other hosts are kept from its API server meanwhile.
 *
 * <p>If a balancer on the host serves the cluster's endpoint, the hold also closes the endpoint's
 * port at that address, and each address of HAProxy that leads only to the API. keepalived's own
 * checks still pass, so the address stays. The plan first tests these rules in a separate network
 * namespace. A hold that fails is undone before etcd is touched. Controllers that an earlier run
 * has held stay held.
 */
public final class ControllerHold {
  /** A line of a manifest that names a controller's container or program. */
  private static final Pattern CONTROLLER =
      Pattern.compile(
          "(?m)(?<![a-z-])(kube-controller-manager|cloud-controller-manager|kube-scheduler)\\h*$");

  private static final Duration STOP_LIMIT = Duration.ofMinutes(2);
  private static final Duration PACE = Duration.ofMillis(300);

  private final RemoteHost host;
  private final HeldControllers found;
  private final List<String> movedBefore;
  private final boolean inherited;
  private final Reason reason;
  private final Door door;
  private final Supplier<List<String>> lost;

  /**
   * The means to keep other hosts from this host's API server.
   *
   * @param firewall empty if the host has no API server, or cannot set the rules
   * @param gaps what the firewall does not keep out
   */
  private record Door(Optional<ApiServerFirewall> firewall, List<HoldGaps.Gap> gaps) {}

  /**
   * Why the controllers wait.
   *
   * @param wanted whether this run asks for the hold; else it only goes on with an earlier run's
   * @param dangers those that hold them, whatever the caller has asked for
   * @param gapsAccepted whether a way past the hold needs no consent
   */
  public record Reason(boolean wanted, List<HeldDanger> dangers, boolean gapsAccepted) {}

  private ControllerHold(
      RemoteHost host,
      ApiServers servers,
      HeldControllers found,
      List<String> movedBefore,
      boolean inherited,
      Reason reason,
      Supplier<List<String>> lost) {
    this.host = host;
    this.found = found;
    this.movedBefore = movedBefore;
    this.inherited = inherited;
    this.reason = reason;
    this.door = door(host, servers);
    this.lost = lost;
  }

  /** {@return whether controllers wait on a host} */
  public static boolean isThere(RemoteHost host) {
    return HeldControllers.on(host).isPresent();
  }

  /** {@return why clients must not be sent to these masters while a hold is on that host} */
  public static Optional<String> findWayPast(RemoteHost host, List<Master> others) {
    Optional<Integer> port =
        HeldControllers.on(host).map(held -> requireNonNullElse(held.port(), 6443));
    if (port.isEmpty() || others.isEmpty()) {
      return Optional.empty();
    }
    int open =
        PortProbe.ask(
                host,
                others.stream().map(one -> new PortProbe.Place(one.address(), port.get())).toList())
            .indexOf(PortProbe.Answer.OPEN);
    return open < 0
        ? Optional.empty()
        : Optional.of(
            "%s runs an API server, through which workers would pass the hold."
                .formatted(others.get(open).name()));
  }

  /** {@return the run whose hold is on a host} */
  public static Optional<String> runOn(RemoteHost host) {
    return HeldControllers.on(host).map(HeldControllers::run);
  }

  /** {@return the manifest of that name, if a hold has moved it aside} */
  public static Optional<FileContent> readHeld(RemoteHost host, String manifest) {
    return FileContent.read(host, HeldControllers.ASIDE + "/" + manifest);
  }

  /** {@return whether a hold has moved the manifest of that name aside} */
  public static boolean keeps(RemoteHost host, String manifest) {
    return HeldControllers.on(host).filter(held -> held.manifests().contains(manifest)).isPresent();
  }

  /** Records how to get the lost objects back, for the plan of the release. */
  public static void recordExtractAdvice(
      RemoteHost host, String advice, Optional<WorkerChanges> workers) {
    HeldControllers.on(host)
        .ifPresent(held -> held.withExtractAdvice(advice, workers.orElse(null)).writeTo(host));
  }

  /**
   * {@return what waits on that host} Changes nothing.
   *
   * @param lost tells in words what the restored state lacks; asked when the restore begins
   */
  public static ControllerHold of(
      RemoteHost host,
      HostInventory inventory,
      RunContext run,
      Reason reason,
      Supplier<List<String>> lost) {
    Optional<HeldControllers> before = HeldControllers.on(host);

    String folder = inventory.manifestFolder();
    List<String> units = new ArrayList<>(before.map(HeldControllers::units).orElse(List.of()));
    List<String> pods = new ArrayList<>(before.map(HeldControllers::manifests).orElse(List.of()));
    HostCaches.in(inventory).holders().stream()
        .filter(holder -> holder.isController() && !holder.isPod())
        .map(CacheHolder::unitName)
        .filter(unit -> !units.contains(unit))
        .forEach(units::add);
    // An earlier attempt without a hold has stopped these. The restore will leave them to the hold.
    List<String> movedBefore =
        controllers(StaticPodFiles.movedBy(inventory, RunFolder.of(run.runId()))).toList();
    Stream.concat(controllers(inventory.manifests().stream()), movedBefore.stream())
        .filter(name -> !pods.contains(name))
        .forEach(pods::add);
    String since = before.map(HeldControllers::since).orElseGet(() -> run.clock().now().toString());
    // The data that an earlier run has restored keeps its dangers through a restore of own data.
    List<HeldDanger> dangers =
        reason.dangers().isEmpty()
            ? before.map(HeldControllers::dangers).orElse(List.of())
            : reason.dangers();
    return new ControllerHold(
        host,
        ApiServers.in(host, inventory),
        new HeldControllers(
            run.runId().value(), since, units, folder, pods, List.of(), null, null, dangers, null),
        movedBefore,
        before.isPresent(),
        reason,
        lost);
  }

  private static Door door(RemoteHost host, ApiServers server) {
    if (server.all().isEmpty()) {
      return new Door(
          Optional.empty(),
          HoldGaps.Gap.likely(
              "other API servers",
              "The SDK found no API server on %s. API servers on other hosts serve the restored state at once, and kubelets end pods that it does not have: stop these API servers before the restore."
                  .formatted(labelOf(host))));
    }
    LocalBalancers balancers = LocalBalancers.read(host).orElse(LocalBalancers.NONE);
    ApiServerFirewall firewall = ApiServerFirewall.of(host, server, balancers);
    ApiServerFirewall.Trial trial = firewall.tryRules();
    if (trial.failure().isPresent()) {
      return new Door(
          Optional.empty(),
          HoldGaps.Gap.likely(
              "no firewall",
              "%s can set a firewall rule neither with nft nor with iptables (%s), so the SDK cannot keep other hosts from the API. Their kubelets end pods that the restored state does not have. Install nftables there, or close port %s yourself."
                  .formatted(labelOf(host), trial.failure().get(), firewall.port())));
    }
    return new Door(
        Optional.of(firewall), HoldGaps.of(firewall, trial, balancers).tell(labelOf(host)));
  }

  private static Stream<String> controllers(Stream<FileContent> manifests) {
    return manifests.filter(file -> CONTROLLER.matcher(file.text()).find()).map(FileContent::name);
  }

  /** Adds to a plan what waits, and warns of what the SDK cannot hold. */
  public void describe(Plan.Builder plan) {
    plan.change(change());
    if (found.isEmpty()) {
      plan.warn(
          "The SDK found no controller manager or scheduler on %s, so it holds none. Those on other hosts can act on the restored state at once: stop them before the restore."
              .formatted(labelOf(host)));
    }
    door.gaps().forEach(gap -> gap.addTo(plan, host.name(), reason));
    if (inherited && !reason.wanted()) {
      plan.note(
          "An earlier run has held the controllers on %s. They wait until %s."
              .formatted(labelOf(host), Setting.RELEASE_CONTROLLERS));
    }
  }

  public void carryOut(RunContext run) {
    run.change(
        change(),
        () -> {
          try {
            hold(run);
          } catch (StepFailedException | TimedOutException e) {
            throw inherited ? e : takenBack(e, run);
          }
        });
  }

  /**
   * etcd is untouched so far. A record that stayed would make every later run try the hold again.
   */
  private RecoveryException takenBack(RecoveryException failure, RunContext run) {
    try {
      ControllerRelease.undoHold(host, run.runId());
    } catch (RecoveryException e) {
      failure.addSuppressed(e);
      return failure;
    }
    return run.failure(
        failure.code(),
        failure.found() + " The SDK has taken the hold on %s back.".formatted(labelOf(host)),
        failure.next()
            + (reason.dangers().isEmpty()
                ? " Or restore without holding the controllers."
                : " Or let the controllers act at once, despite the plan's hazards, with %s."
                    .formatted(Setting.RISKS_OF_OLDER_STATE)),
        failure);
  }

  public Change change() {
    List<String> parts = new ArrayList<>();
    if (!found.isEmpty()) {
      parts.add("stop " + found.names());
    }
    door.firewall().ifPresent(firewall -> parts.add("keep other hosts from the API"));
    return Change.of(
        "hold/controllers@" + host.name(),
        parts.isEmpty()
            ? "record what the restored state lacks; nothing is held"
            : String.join(", and ", parts),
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
            lost.get(),
            null,
            null,
            found.dangers(),
            door.firewall().map(firewall -> Integer.valueOf(firewall.port())).orElse(null))
        .writeTo(host);
    door.firewall().ifPresent(firewall -> close(firewall, run));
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
    if (!movedBefore.isEmpty()) {
      String ofRun = StaticPodFiles.asideIn(RunFolder.of(run.runId()));
      new ManifestMoves(host, ofRun, HeldControllers.ASIDE).aside(movedBefore);
    }
    if (!found.manifests().isEmpty()) {
      found.moves(host).aside(found.manifests());
      endPods(run);
    }
  }

  /** A run that has not asked for the hold must not fail at the firewall of an earlier one. */
  private void close(ApiServerFirewall firewall, RunContext run) {
    try {
      firewall.close();
      OpenTasks.close(run, TaskSubject.API_PORT.of(host.name()));
    } catch (StepFailedException e) {
      if (reason.wanted()) {
        throw e;
      }
      run.remainsFor(
          TaskSubject.API_PORT.of(host.name()),
          List.of(
              "Close port %s of %s to other hosts yourself, until you release the controllers. %s"
                  .formatted(firewall.port(), labelOf(host), e.found())));
    }
  }

  /** A kubelet that has just lost a manifest may start its container once more. */
  private void endPods(RunContext run) {
    run.await(
        Wait.named("controllers stopped on " + labelOf(host), STOP_LIMIT).every(PACE),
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

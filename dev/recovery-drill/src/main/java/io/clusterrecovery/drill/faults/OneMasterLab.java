package io.clusterrecovery.drill.faults;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabHost;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** Injects faults into the only master of a lab, and undoes them. */
final class OneMasterLab implements FaultLab<SingleFault> {
  private static final String HOST = "master-0";

  private static final Duration REPAIR_LIMIT = Duration.ofSeconds(90);
  private static final Duration SHORTEST_START_LIMIT = Duration.ofSeconds(24);

  private final Lab lab;
  private final RecoverCommand recover;
  private final LabHost host;
  private final Set<Component> components = EnumSet.noneOf(Component.class);
  private final Set<Component> pods = EnumSet.noneOf(Component.class);
  private final HealthProbe probe;

  private final List<SingleFault> catalog;
  private Duration startLimit = SHORTEST_START_LIMIT;
  private Instant started = Instant.now();

  /** Reads the master's settings, and proves that it works after a restart without a fault. */
  OneMasterLab(Lab lab, RecoverCommand recover) throws IOException {
    this.lab = lab;
    this.recover = recover;
    this.host = lab.host(HOST);
    run("one-member.sh", List.of());
    List<Installation> master = Installation.readFrom(host);
    master.stream().map(Installation::component).forEach(components::add);
    master.stream().filter(Installation::isPod).map(Installation::component).forEach(pods::add);
    Curl api = new Curl(host, lab.kubeconfig());
    this.probe = new HealthProbe(host, api, components);
    repair(components);

    this.catalog =
        FaultCatalog.derive(
            master,
            host.run("ss", "-Hltnp").orThrow(),
            host.address().replaceFirst("\\d+$", "249"));
  }

  @Override
  public List<SingleFault> catalog() {
    return catalog;
  }

  /** Breaks the thing while its users are stopped, and starts them again. */
  @Override
  public void inject(SingleFault fault, StringBuilder details) {
    Set<Component> restarted = withDependents(fault.components());
    stop(restarted);
    for (SingleFault.Change change : fault.changes()) {
      host.write("/run/fault/text", change.text().getBytes(UTF_8), "0600");
      run("change.sh", List.of(change.action(), change.target()));
    }
    start(restarted);
  }

  /** Undoes the fault, and waits until the control plane works. */
  @Override
  public void undo(SingleFault fault, boolean harmful) {
    List<Component> hit = new ArrayList<>(fault.components());
    if (harmful && hit.contains(Component.ETCD)) {
      hit.add(Component.API_SERVER);
    }
    repair(withDependents(hit));
  }

  /** This judge leaves no work waiting. */
  @Override
  public Optional<Instant> overdueAt() {
    return Optional.empty();
  }

  @Override
  public Optional<String> awaitOutcome(SingleFault fault) {
    return awaitHealth(() -> hasHadItsTime(fault.lowest()));
  }

  /** A process comes in the first third of the limit. One that came later still gets the rest. */
  private boolean hasHadItsTime(Component broken) {
    Duration third = startLimit.dividedBy(3);
    if (!runs(broken)) {
      return hasPassed(third);
    }
    String rest = String.valueOf(startLimit.minus(third).toSeconds());
    return hasPassed(REPAIR_LIMIT)
        || (hasPassed(startLimit)
            && host.run("pgrep", "--older", rest, "-x", broken.processName()).ok());
  }

  @Override
  public boolean hasPassed(Duration time) {
    return Instant.now().isAfter(started.plus(time));
  }

  @Override
  public Screen diagnose() {
    return recover.run("diagnose", HOST, "--ssh-config", lab.sshConfig().toString());
  }

  @Override
  public Verdict judge(SingleFault fault, Screen screen, boolean works) {
    return screen.judge(fault, HOST, works);
  }

  @Override
  public List<String> lacks(SingleFault fault, Screen screen) {
    return screen.lacks(fault, HOST);
  }

  /**
   * Adds the components that would hide a fault, or back off for long. The kubelet is always among
   * them: it keeps the back-off of containers in memory, and renews its lease when it starts.
   */
  private Set<Component> withDependents(List<Component> hit) {
    Set<Component> all = EnumSet.copyOf(hit);
    if (all.contains(Component.RUNTIME) || all.contains(Component.KUBELET)) {
      all.addAll(pods);
    }
    // A new kubelet starts no pod for 30 s while an API server hangs without its etcd.
    if (all.contains(Component.ETCD) && pods.contains(Component.ETCD)) {
      all.add(Component.API_SERVER);
    }
    if (all.contains(Component.API_SERVER)) {
      all.addAll(List.of(Component.CONTROLLER_MANAGER, Component.SCHEDULER));
    }
    all.add(Component.KUBELET);
    all.retainAll(components);
    return all;
  }

  /** The time of a sound start of the API server sets the limit for the next starts. */
  private void repair(Set<Component> restarted) {
    stop(restarted);
    run("undo.sh", restarted.stream().map(Component::program).toList());
    start(restarted);
    Optional<String> failure = awaitHealth(() -> hasPassed(REPAIR_LIMIT));
    if (failure.isPresent()) {
      throw new IllegalStateException(
          "%d s after a start without a fault, %s"
              .formatted(REPAIR_LIMIT.toSeconds(), failure.get()));
    }
    if (restarted.contains(Component.API_SERVER)) {
      Duration taken = Duration.between(started, Instant.now());
      startLimit = Collections.max(List.of(SHORTEST_START_LIMIT, taken.plus(taken.dividedBy(2))));
    }
  }

  private void stop(Set<Component> restarted) {
    run(
        "stop.sh",
        restarted.stream()
            .map(each -> each.program() + (pods.contains(each) ? "" : ".service"))
            .toList());
  }

  private void start(Set<Component> restarted) {
    host.run("systemctl", "daemon-reload").orThrow();
    probe.reset();
    started = Instant.now();
    // systemd refuses a unit that a fault has broken, so the status does not count.
    restarted.stream()
        .filter(each -> !pods.contains(each))
        .forEach(each -> host.run("systemctl", "start", "--no-block", each.program()));
  }

  private Optional<String> awaitHealth(BooleanSupplier giveUp) {
    return Waits.awaitSuccess(
        "a working control plane",
        () -> probe.findFailure().or(this::findStopped),
        failure -> giveUp.getAsBoolean());
  }

  private Optional<String> findStopped() {
    return components.stream()
        .filter(each -> !runs(each))
        .findFirst()
        .map(each -> each.program() + " does not run");
  }

  private boolean runs(Component component) {
    return host.run("pgrep", "-x", component.processName()).ok();
  }

  private void run(String script, List<String> arguments) {
    host.run(
            HostScripts.sh(HostScripts.load(OneMasterLab.class, script), arguments)
                .arguments()
                .toArray(String[]::new))
        .orThrow();
  }
}

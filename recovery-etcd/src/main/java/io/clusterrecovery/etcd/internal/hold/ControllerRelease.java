package io.clusterrecovery.etcd.internal.hold;

import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Change;
import io.clusterrecovery.Decision;
import io.clusterrecovery.Fact;
import io.clusterrecovery.Link;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunId;
import io.clusterrecovery.Wait;
import io.clusterrecovery.etcd.internal.caches.CacheHolder;
import io.clusterrecovery.etcd.internal.caches.CachingProcesses;
import io.clusterrecovery.etcd.internal.components.ComponentWatch;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.host.RunFolder;
import io.clusterrecovery.internal.shared.plan.FactNames;
import io.clusterrecovery.internal.shared.plan.Plans;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The end of the hold on one host.
 *
 * @param closed whether a firewall still keeps other hosts from the API
 */
public record ControllerRelease(RemoteHost host, HeldControllers held, boolean closed) {
  private static final Duration START_LIMIT = Duration.ofMinutes(5);
  private static final Duration PACE = Duration.ofMillis(300);
  private static final int SHOWN = 8;

  static Optional<ControllerRelease> find(RemoteHost host) {
    return HeldControllers.on(host)
        .map(held -> new ControllerRelease(host, held, ApiServerFirewall.isOn(host)));
  }

  /** {@return the facts and warnings about the state that went back in time} */
  List<Fact> describe() {
    Plan.Builder plan = Plan.of(Plans.RELEASE, host.name());
    plan.fact("controllers that wait", held.isEmpty() ? "those on other hosts" : held.names());
    plan.fact("they wait since", held.since());
    held.lost().forEach(each -> plan.fact(FactNames.LACKS, each));
    if (!held.lost().isEmpty()) {
      String first = held.lost().stream().limit(SHOWN).collect(Collectors.joining("; "));
      int more = held.lost().size() - SHOWN;
      plan.warn(
          "%s: %s%s"
              .formatted(
                  FactNames.LACKS,
                  first,
                  more > 0 ? "; and %s more, see %s".formatted(more, Setting.DETAILS) : ""));
    }
    Optional.ofNullable(held.extractAdvice()).ifPresent(plan::warn);
    return plan.build().facts();
  }

  Optional<Change> opening() {
    return closed
        ? Optional.of(
            Change.of(
                    Plans.OPEN_API + host.name(),
                    "let other hosts reach the API",
                    host.name(),
                    "closed",
                    "open")
                .withoutUndo())
        : Optional.empty();
  }

  Change starting() {
    return Change.of(
            "release/controllers@" + host.name(),
            held.isEmpty() ? "end the hold" : "start " + held.names(),
            host.name(),
            "wait",
            "act on the restored state")
        .withoutUndo();
  }

  /**
   * Lets the controllers go after a failed hold or for a rollback, unless another run holds them.
   */
  public static void undoHold(RemoteHost host, RunId undone) {
    HeldControllers.on(host)
        .filter(held -> held.run().equals(undone.value()))
        .ifPresent(held -> {
          ApiServerFirewall.open(host);
          start(host, held);
        });
  }

  /** The record goes last: until then a release that was cut off can be repeated. */
  private static void start(RemoteHost host, HeldControllers held) {
    if (!held.manifests().isEmpty()) {
      held.moves(host).back(held.manifests());
    }
    for (String unit : held.units()) {
      String dropIn = ControllerHold.dropIn(unit);
      runScript(host, "releasing the unit " + unit, HoldScripts.RELEASE_UNIT, unit, dropIn);
    }
    String kept = RunFolder.of(new RunId(held.run())) + "/controllers-released.json";
    String move = "mkdir -p \"$(dirname \"$2\")\" && mv -T \"$1\" \"$2\"";
    runScript(host, "archiving the record of held controllers", move, HeldControllers.RECORD, kept);
  }

  void openApi(RunContext run) {
    opening().ifPresent(change -> run.change(change, () -> ApiServerFirewall.open(host)));
  }

  void startControllers(RunContext run) {
    run.change(starting(), () -> startAndAwait(run));
  }

  private void startAndAwait(RunContext run) {
    run.decided(Decision.Kind.RELEASED, "the controllers");
    start(host, held);
    int wanted = held.units().size() + held.manifests().size();
    ComponentWatch.of(List.of(host), Link.Part.CONTROLLER_MANAGER, Link.Part.SCHEDULER)
        .await(
            run,
            Wait.named("controllers started on " + labelOf(host), START_LIMIT).every(PACE),
            () -> {
              long there =
                  CachingProcesses.on(host).all().stream()
                      .filter(process -> CacheHolder.of(process).isController())
                      .map(process -> process.program())
                      .distinct()
                      .count();
              return there >= wanted
                  ? Poll.done(true)
                  : Poll.notYet("%s of %s run".formatted(there, wanted));
            });
  }

  @Override
  public String toString() {
    return "ControllerRelease[" + host.name() + "]";
  }
}

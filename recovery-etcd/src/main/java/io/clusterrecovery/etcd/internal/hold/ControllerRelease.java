package io.clusterrecovery.etcd.internal.hold;

import static io.clusterrecovery.internal.shared.HostCommands.runScript;
import static io.clusterrecovery.internal.shared.Labeled.labelOf;

import io.clusterrecovery.Change;
import io.clusterrecovery.Decision;
import io.clusterrecovery.Link;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Poll;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunId;
import io.clusterrecovery.Wait;
import io.clusterrecovery.etcd.internal.caches.CacheHolder;
import io.clusterrecovery.etcd.internal.caches.CachingProcesses;
import io.clusterrecovery.etcd.internal.chain.ComponentWatch;
import io.clusterrecovery.internal.shared.OpenTasks;
import io.clusterrecovery.internal.shared.Plans;
import io.clusterrecovery.internal.shared.RunFolder;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.StoredTexts;
import io.clusterrecovery.internal.shared.TaskSubject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Shows what a restore has taken back in time, and lets the controllers that wait act on it. */
public record ControllerRelease(RemoteHost host) implements RecoveryStep<Boolean> {
  private static final Duration START_LIMIT = Duration.ofMinutes(5);
  private static final Duration PACE = Duration.ofMillis(300);
  private static final int SHOWN = 8;

  @Override
  public String operation() {
    return Plans.RELEASE;
  }

  @Override
  public List<RemoteHost> hosts() {
    return List.of(host);
  }

  @Override
  public Prepared<Boolean> prepare(RunContext run) {
    Plan.Builder plan = Plan.of(operation(), host.name());
    Optional<HeldControllers> held = HeldControllers.on(host);
    if (held.isEmpty()) {
      plan.fact("controllers that wait", "none");
      return new Prepared<>(
          plan.build(),
          acting -> {
            OpenTasks.close(acting, TaskSubject.API_PORT.of(host.name()));
            return false;
          });
    }
    describe(held.get(), plan);
    Change change = change(held.get());
    plan.change(change);
    return new Prepared<>(
        plan.build(),
        acting -> {
          RunContext controllers = acting.at("Kubernetes");
          controllers.change(change, () -> release(held.get(), controllers));
          return true;
        });
  }

  private static void describe(HeldControllers held, Plan.Builder plan) {
    plan.fact("controllers that wait", held.isEmpty() ? "those on other hosts" : held.names());
    plan.fact("they wait since", held.since());
    held.lost().forEach(each -> plan.fact(StoredTexts.LACKS, each));
    if (!held.lost().isEmpty()) {
      String first = held.lost().stream().limit(SHOWN).collect(Collectors.joining("; "));
      int more = held.lost().size() - SHOWN;
      plan.warn(
          "%s: %s%s"
              .formatted(
                  StoredTexts.LACKS,
                  first,
                  more > 0 ? "; and %s more, see %s".formatted(more, Setting.DETAILS) : ""));
    }
    plan.warn(
        "Before you release the controllers, create the lost objects again. Otherwise controllers"
            + " and kubelets stop the pods of those objects, and detach their volumes.");
    Optional.ofNullable(held.extractAdvice()).ifPresent(plan::warn);
  }

  private Change change(HeldControllers held) {
    return Change.of(
            "release/controllers@" + host.name(),
            held.isEmpty()
                ? "let other hosts reach the API"
                : "start %s, and let other hosts reach the API".formatted(held.names()),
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
        .ifPresent(held -> start(host, held));
  }

  /** The record goes last: until then a release that was cut off can be repeated. */
  private static void start(RemoteHost host, HeldControllers held) {
    ApiServerFirewall.open(host);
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

  private void release(HeldControllers held, RunContext run) {
    run.decided(Decision.Kind.RELEASED, "the controllers");
    start(host, held);
    OpenTasks.close(run, TaskSubject.API_PORT.of(host.name()));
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

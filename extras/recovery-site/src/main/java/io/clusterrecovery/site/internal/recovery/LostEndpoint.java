package io.clusterrecovery.site.internal.recovery;

import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.internal.shared.plan.ForwardingStep;
import io.clusterrecovery.k8s.EndpointCheck;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Moves kubeadm's endpoint to the survivor of a restore, if it is the address of a lost master that
 * no new one has. This is part of the wait for the API, because a resumed run must have the same
 * steps, and by then the endpoint may have moved.
 */
record LostEndpoint(Site site, SiteSettings settings) {
  private static final String TITLE = "move the cluster's endpoint";
  private static final String MOVING = "movingEndpoint";

  /** {@return the check before the restore, which announces the move in place of its warning} */
  RecoveryStep<List<String>> announceIn(EndpointCheck check) {
    return new ForwardingStep<>(
        check,
        run -> {
          Prepared<List<String>> own = check.prepare(run);
          Optional<Master> lost =
              vacated().isEmpty()
                  ? Optional.empty()
                  : check.findDependencies().keySet().stream()
                      .flatMap(
                          endpoint -> findOwner(endpoint.replaceAll("^\\[|]?:\\d+$", "")).stream())
                      .findFirst();
          return lost.map(old -> new Prepared<>(announce(own.plan(), old), own.act())).orElse(own);
        });
  }

  private Plan announce(Plan checked, Master lost) {
    return Plan.of(checked.operation(), checked.target())
        .warn(
            "The cluster's endpoint is the address of the lost master %s. Once the API serves, the run moves it to %s, and you have to correct the workers. To spare them that, give the survivor or a new master the old address."
                .formatted(lost, settings.survivor()))
        .build();
  }

  /** {@return the wait for the API, with the move after it} */
  <R> RecoveryStep<R> addTo(RecoveryStep<R> step) {
    return new ForwardingStep<>(
        step,
        run -> {
          Prepared<R> own = step.prepare(run);
          return new Prepared<>(
              own.plan(),
              acting -> {
                R result = own.act().apply(acting);
                if (isDue(acting)) {
                  EndpointMove.find(
                          settings.layout().description().orElseThrow(), this::findOwner, staying())
                      .ifPresent(
                          move -> acting.carryOut(new NamedStep<>(TITLE, _ -> prepare(move))));
                }
                return result;
              });
        });
  }

  /**
   * A person may have given the survivor that address meanwhile. A move that has begun is finished.
   */
  private boolean isDue(RunContext run) {
    boolean due =
        !vacated().isEmpty()
            && (run.remembered(MOVING).isPresent()
                || site.parts().waits().endpoint(settings.masters().there(), List.of()).isDead());
    if (due) {
      run.once(MOVING, () -> "yes");
    }
    return due;
  }

  private Prepared<Boolean> prepare(EndpointMove move) {
    Plan.Builder plan = Plan.of(TITLE, settings.survivor().name());
    Consumer<RunContext> action = move.addChangesTo(plan);
    return new Prepared<>(
        plan.build(),
        acting -> {
          action.accept(acting);
          settings.client().ifPresent(LazyApiClient::forget);
          return true;
        });
  }

  private Optional<Master> findOwner(String endpoint) {
    return vacated().stream()
        .filter(old -> MasterIdentity.isSameAddress(old.address(), endpoint))
        .findFirst();
  }

  /** {@return the lost masters from which the endpoint would move} */
  private List<Master> vacated() {
    SiteLayout layout = settings.layout();
    if (!settings.joinsByKubeadm()
        || !layout.stacked()
        || layout.first().isPresent()
        || layout.description().isEmpty()) {
      return List.of();
    }
    return settings.lost().stream()
        .filter(old ->
            Stream.concat(Stream.of(settings.survivor()), settings.masters().there().stream())
                .noneMatch(now -> MasterIdentity.isSameHost(now, old)))
        .toList();
  }

  private List<Master> staying() {
    return Stream.concat(
            Stream.of(settings.survivor()),
            site.deadHosts().leaveOutOf(settings.layout().rejoining()).stream())
        .toList();
  }
}

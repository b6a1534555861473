package io.clusterrecovery.site.internal.recovery;

import io.clusterrecovery.LostMastersRecoveryBuilder;
import io.clusterrecovery.Master;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.Recovered;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.etcd.RestoreResult;
import io.clusterrecovery.internal.shared.plan.ForwardingStep;
import io.clusterrecovery.k8s.ReleaseCheck;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lets the recovery of a site wait for the workers, before the controllers start and at its end.
 */
record SiteWorkers(Site site, SiteSettings settings) {
  void addTo(LostMastersRecoveryBuilder<RestoreResult> recovery) {
    recovery.beforeRelease(check());
    // An empty host gets its record and its target only from later steps, which need the
    // controllers.
    if (settings.layout().first().isEmpty()
        || (settings.balancer().isEmpty() && settings.dns().isEmpty())) {
      recovery.beforeControllers((restored, run) ->
          check().awaitWorkers(restored.verifiedAt(), names(settings.masters().there()), run));
    }
  }

  /** {@return the step, which first looks at the workers} So its failure leaves their task too. */
  <R> RecoveryStep<R> verifyBefore(RecoveryStep<R> step, Recovered<RestoreResult> found) {
    return new ForwardingStep<>(
        step,
        run -> {
          Prepared<R> own = step.prepare(run);
          return new Prepared<>(
              own.plan(),
              acting -> {
                check().verifyWorkers(SiteRecovery.at(found), names(found.masters()), acting);
                return own.act().apply(acting);
              });
        });
  }

  private ReleaseCheck check() {
    return ReleaseCheck.on(settings.kubernetes(), site.lostNames().toArray(String[]::new));
  }

  private Set<String> names(List<Master> fresh) {
    return Stream.of(List.of(settings.survivor()), settings.remaining(), settings.apiHosts(), fresh)
        .flatMap(List::stream)
        .map(Master::name)
        .collect(Collectors.toSet());
  }
}

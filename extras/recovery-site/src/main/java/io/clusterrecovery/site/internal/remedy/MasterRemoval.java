package io.clusterrecovery.site.internal.remedy;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.Membership;
import io.clusterrecovery.etcd.RestoreResult;
import io.clusterrecovery.etcd.SafetySnapshot;
import io.clusterrecovery.internal.shared.plan.Goal;
import io.clusterrecovery.internal.shared.plan.Permissions;
import io.clusterrecovery.site.MasterChange;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * The first step of a {@link MasterChange}. The steps of a platform tell old objects from new ones
 * by the time of a restore, so the time of the removal takes its place.
 *
 * @param bystanders the other masters that stay and answer; an earlier attempt may have worked
 *     through one
 * @param warnings about the hosts that a later step empties; the first plan must say so
 * @param unseen tells of the hosts without a login
 */
public record MasterRemoval(
    RecoveryStep<Membership> retirer,
    List<RemoteHost> bystanders,
    List<String> warnings,
    Consumer<Plan.Builder> unseen,
    GrowthAfterRemoval growth)
    implements RecoveryStep<RestoreResult> {
  private static final String REMOVED_AT = "removedAt";
  private static final SafetySnapshot NONE =
      new SafetySnapshot(Optional.empty(), 0, "nothing is restored");

  @Override
  public String operation() {
    return retirer.operation();
  }

  @Override
  public List<RemoteHost> hosts() {
    return retirer.hosts();
  }

  @Override
  public Prepared<RestoreResult> prepare(RunContext run) {
    Permissions.of(run).addKnownHosts(bystanders);
    Prepared<Membership> removal = retirer.prepare(run);
    Plan.Builder plan = removal.plan().toBuilder();
    if (removal.plan().refusals().isEmpty()) {
      // A growth that has begun meets its own traces, so only a closed port counts by then.
      boolean resumed = run.remembered(REMOVED_AT).isPresent();
      growth.refusals(run).stream()
          .filter(why -> !resumed || why.code() == Code.PEER_CONNECTION_FAILED)
          .forEach(plan::refuse);
    }
    warnings.forEach(plan::warn);
    unseen.accept(plan);
    return new Prepared<>(
        plan.build(),
        acting -> {
          Membership left = removal.act().apply(acting);
          Goal.MEMBERS_LEFT.stateIn(acting);
          Instant at =
              Instant.parse(acting.once(REMOVED_AT, () -> acting.clock().now().toString()));
          return new RestoreResult(
              acting.runId(),
              left.clusterId(),
              left.members().get(0),
              0,
              at,
              List.of(),
              NONE,
              NONE,
              left.changed(),
              left.remaining(),
              OptionalLong.empty(),
              List.of(),
              List.of(),
              List.of(),
              false);
        });
  }
}

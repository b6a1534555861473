package io.clusterrecovery.site.internal.recovery;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Clock;
import io.clusterrecovery.LostMastersRecoveryBuilder;
import io.clusterrecovery.Master;
import io.clusterrecovery.Provisioner;
import io.clusterrecovery.RecoveryPart;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.etcd.RestoreResult;
import io.clusterrecovery.internal.shared.plan.Provisioning;
import io.clusterrecovery.site.internal.nodes.ReplacementMachines;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Where the new masters come from. */
public sealed interface NewMasters {
  /** {@return their names} */
  List<String> names();

  /** {@return those that are there already} */
  List<Master> there();

  /** {@return those that exist by now} May ask a provisioner. */
  default List<Master> find() {
    return there();
  }

  /** {@return whether there will be any} */
  default boolean any() {
    return !names().isEmpty();
  }

  /**
   * Adds the step that gets them, and the approval of their certificate requests.
   *
   * @param approval empty if they are to be no nodes
   */
  void addTo(LostMastersRecoveryBuilder<RestoreResult> recovery, Optional<Approval> approval);

  /** Builds the step that approves the requests of new masters. */
  interface Approval {
    RecoveryStep<?> of(List<Master> masters, Instant restoredAt);

    default void addTo(LostMastersRecoveryBuilder<RestoreResult> recovery) {
      recovery.approval(found -> of(found.masters(), found.restored().verifiedAt()));
    }
  }

  /** They are there. */
  record Given(List<Master> there) implements NewMasters {
    @Override
    public List<String> names() {
      return there.stream().map(Master::name).toList();
    }

    @Override
    public void addTo(
        LostMastersRecoveryBuilder<RestoreResult> recovery, Optional<Approval> approval) {
      recovery.masters(there.toArray(Master[]::new));
      approval.ifPresent(step -> step.addTo(recovery));
    }
  }

  /** A provisioner makes them. */
  record Made(Provisioner provisioner, List<String> names) implements NewMasters {
    /** {@return those that a caller has named} */
    public static Made by(Provisioner provisioner, Clock clock, String... names) {
      requireNonNull(provisioner, "provisioner");
      if (names.length == 0 || Set.copyOf(List.of(names)).size() < names.length) {
        throw new IllegalArgumentException("name at least one new master, and each only once");
      }
      return new Made(new MadeHosts(provisioner, clock), List.of(names));
    }

    @Override
    public List<Master> there() {
      return List.of();
    }

    @Override
    public List<Master> find() {
      return new Provisioning(provisioner, names).there();
    }

    @Override
    public void addTo(
        LostMastersRecoveryBuilder<RestoreResult> recovery, Optional<Approval> approval) {
      recovery.masters(provisioner, names.toArray(String[]::new));
      approval.ifPresent(step -> step.addTo(recovery));
    }
  }

  /** The Machine API of the cluster makes them, and nobody knows their names before. */
  record OfMachines(ReplacementMachines machines) implements NewMasters {
    @Override
    public List<String> names() {
      return List.of();
    }

    @Override
    public List<Master> there() {
      return List.of();
    }

    @Override
    public boolean any() {
      return true;
    }

    @Override
    public void addTo(
        LostMastersRecoveryBuilder<RestoreResult> recovery, Optional<Approval> approval) {
      recovery
          .masters(restored ->
              machines.replaced(
                  restored.verifiedAt(),
                  masters -> approval.orElseThrow().of(masters, restored.verifiedAt())))
          .describe(
              RecoveryPart.MASTERS.title(),
              "delete the Machines of the lost masters, get new ones, and approve their certificate requests");
    }
  }
}

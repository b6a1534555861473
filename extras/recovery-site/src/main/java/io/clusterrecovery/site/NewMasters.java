package io.clusterrecovery.site;

import io.clusterrecovery.LostMastersRecoveryBuilder;
import io.clusterrecovery.Master;
import io.clusterrecovery.Provisioner;
import io.clusterrecovery.etcd.RestoreResult;
import java.util.List;

/** Where the new masters come from. */
sealed interface NewMasters {
  /** {@return their names} */
  List<String> names();

  /** {@return those that are there already} */
  List<Master> there();

  /** {@return whether there will be any} */
  default boolean any() {
    return !names().isEmpty();
  }

  void addTo(LostMastersRecoveryBuilder<RestoreResult> recovery);

  /** They are there. */
  record Given(List<Master> there) implements NewMasters {
    @Override
    public List<String> names() {
      return there.stream().map(Master::name).toList();
    }

    @Override
    public void addTo(LostMastersRecoveryBuilder<RestoreResult> recovery) {
      recovery.masters(there.toArray(Master[]::new));
    }
  }

  /** A provisioner makes them. */
  record Made(Provisioner provisioner, List<String> names) implements NewMasters {
    @Override
    public List<Master> there() {
      return List.of();
    }

    @Override
    public void addTo(LostMastersRecoveryBuilder<RestoreResult> recovery) {
      recovery.masters(provisioner, names.toArray(String[]::new));
    }
  }

  /** The Machine API of the cluster makes them, and nobody knows their names before. */
  record OfMachines(LostMachines machines) implements NewMasters {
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
    public void addTo(LostMastersRecoveryBuilder<RestoreResult> recovery) {
      recovery.masters(restored -> machines.replaced(restored.verifiedAt()));
    }
  }
}

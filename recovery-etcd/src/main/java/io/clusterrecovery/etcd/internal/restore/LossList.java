package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.ObjectChange;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.SnapshotDiff;
import io.clusterrecovery.etcd.internal.host.HostCopy;
import io.clusterrecovery.etcd.internal.memberdata.HostDatabase;
import io.clusterrecovery.internal.shared.plan.FactNames;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Names in a plan all that the survivor's own data holds and the snapshot does not, without what a
 * cluster writes all the time. That takes a copy of the data: the end of it does not tell older
 * deletions.
 */
final class LossList {
  private static final String NOTHING =
      "nothing: the snapshot has all objects of the survivor's own data";

  private static final int MOST_SHOWN = 200;

  private final RemoteHost host;
  private final SurvivorInventory survivor;
  private final Snapshot snapshot;

  LossList(RemoteHost host, SurvivorInventory survivor, Snapshot snapshot) {
    this.host = host;
    this.survivor = survivor;
    this.snapshot = snapshot;
  }

  /** Not knowing is no reason to refuse: the survivor's data may be what is broken. */
  void tell(Plan.Builder plan) {
    try {
      Optional<String> directory = survivor.dataDirectory();
      if (directory.isEmpty()) {
        throw new IOException("the survivor's data directory is unknown");
      }
      tell(difference(HostDatabase.path(directory.get())), plan);
    } catch (IOException | RecoveryException e) {
      plan.add(RestoreLoss.unknown(FailureText.of(e)));
    }
  }

  private SnapshotDiff difference(String path) throws IOException {
    try (HostCopy copy = HostCopy.of(host, path)) {
      return Snapshot.diff(snapshot, Snapshot.inspect(copy.file()));
    }
  }

  private static void tell(SnapshotDiff diff, Plan.Builder plan) {
    if (diff.isEmpty()) {
      RestoreLoss.tellNone(NOTHING, plan);
    }
    diff.kinds().stream()
        .filter(kind -> !LossSummary.isNoise(kind.kind()))
        .forEach(kind -> {
          plan.fact(FactNames.LOSS, kind.phrase());
          LossSummary.addEntries(kind, true, true, plan);
        });
    List<ObjectChange> objects =
        diff.objects().stream().filter(object -> !LossSummary.isNoise(object.kind())).toList();
    if (!diff.isEmpty() && objects.isEmpty() && diff.unnamed() == 0) {
      RestoreLoss.remark(LossSummary.ONLY_NOISE).forEach(plan::add);
    }
    objects.stream().limit(MOST_SHOWN).forEach(each -> plan.fact(FactNames.LOSS, each.phrase()));
    long more = objects.size() + diff.unnamed() - MOST_SHOWN;
    if (more > 0) {
      plan.note("%s more objects would be lost that are not listed here.".formatted(more));
    }
  }
}

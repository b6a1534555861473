package io.clusterrecovery.cli;

import io.clusterrecovery.etcd.KindChanges;
import io.clusterrecovery.etcd.ObjectChange;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.SnapshotDiff;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "diff",
    description = {
      "Compare two snapshots of etcd, and list the objects that differ.",
      "It shows what a restore of OLD would lose if the cluster is at NEW. Changes nothing."
    })
final class DiffCommand implements Callable<Integer> {
  @Mixin Output output = new Output();

  @Parameters(
      index = "0",
      paramLabel = "OLD",
      description = "A backup, or a snapshot, which can be packed.")
  Path from = Path.of("");

  @Parameters(
      index = "1",
      paramLabel = "NEW",
      description = "Another one. If both are backups, --at is for OLD.")
  Path to = Path.of("");

  @Mixin SnapshotKey key = new SnapshotKey();

  @Mixin BackupPoint point = new BackupPoint();

  @Override
  public Integer call() {
    SnapshotDiff diff = compare();
    if (diff.isEmpty() && !output.json) {
      output.out().println("no differences");
      return 0;
    }
    output.print(
        new Facts()
            .add("from", "from revision", diff.from().contents().revision())
            .add("to", "to revision", diff.to().contents().revision())
            .addAll("kinds", "kinds", diff.kinds().stream().map(KindChanges::phrase).toList())
            .addAll(
                "objects", "objects", diff.objects().stream().map(ObjectChange::phrase).toList())
            .field("kindDetails", diff.kinds())
            .field("objectDetails", diff.objects())
            .add("unnamed", "not listed", diff.unnamed(), diff.unnamed() + " more objects"));
    return 0;
  }

  private SnapshotDiff compare() {
    List<Snapshot> both = new ArrayList<>();
    try {
      point.open(key, output, from, to).forEach(file -> both.add(Snapshot.inspect(file)));
      return Snapshot.diff(both.get(0), both.get(1));
    } finally {
      both.forEach(Snapshot::release);
    }
  }
}

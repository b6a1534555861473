package io.clusterrecovery.cli;

import io.clusterrecovery.Outcome;
import io.clusterrecovery.backup.Backup;
import io.clusterrecovery.backup.BackupTaker;
import io.clusterrecovery.backup.ClusterBackups;
import io.clusterrecovery.backup.TakenBackup;
import io.clusterrecovery.internal.shared.files.Json;
import io.clusterrecovery.site.ClusterReader;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "take",
    sortOptions = false,
    description = {
      "Take a backup: etcd's snapshot with the cluster's keys and manifests, encrypted and signed.",
      "Works while a member is down, and says what the backup cannot hold."
    })
final class BackupTakeCommand extends BackupSubcommand {
  @Mixin SshOptions ssh = new SshOptions();
  @Mixin ScopeOptions scope = ssh.scope;

  @Option(
      names = "--accept-lower-revision",
      description =
          "Go on although etcd's revision is lower than the previous backup's, after a restore of older data.")
  boolean lowerRevision;

  @Override
  ClusterReader reader() {
    return ssh.reader();
  }

  @Override
  int call(ClusterBackups backups) {
    BackupTaker taker = backups.taker();
    TakenBackup taken = run().carryOut(lowerRevision ? taker.acceptLowerRevision() : taker);
    Backup backup = taken.backup();
    output.print(
        new Facts()
            .field("outcome", Outcome.DONE)
            .add("backup", "backup", Json.of(backup), backup.name())
            .add("state", "state", backup.state(), backup.state() + ", " + backup.size())
            .add(
                "member",
                "snapshot",
                taken.member(),
                "from %s, revision %s".formatted(taken.member(), backup.revision()))
            .add("files", "masters' files", taken.files())
            .add(
                "gaps",
                "gaps",
                taken.gaps(),
                taken.gaps().isEmpty()
                    ? "none"
                    : taken.gaps().size() + "; see the warnings above"));
    return 0;
  }
}

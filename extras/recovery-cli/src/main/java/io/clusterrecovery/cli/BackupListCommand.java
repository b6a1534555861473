package io.clusterrecovery.cli;

import io.clusterrecovery.backup.Backup;
import io.clusterrecovery.backup.ClusterBackups;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;

@Command(
    name = "list",
    description =
        "List the backups in the store, the newest first. Needs no key, and reads only the signature files.")
final class BackupListCommand extends BackupSubcommand {
  @Override
  int call(ClusterBackups backups) {
    List<Backup> all = backups.list();
    if (output.json) {
      output.printJson(Facts.json(Map.of("backups", all.stream().map(Json::of).toList())));
    } else if (all.isEmpty()) {
      output.out().println("The store has no backups.");
    } else {
      String row =
          "%-"
              + all.stream().mapToInt(backup -> backup.name().length()).max().orElseThrow()
              + "s %11s  %s%n";
      output.out().printf(row, "backup", "size", "state");
      all.forEach(backup -> output.out().printf(row, backup.name(), backup.size(), backup.state()));
    }
    return 0;
  }
}

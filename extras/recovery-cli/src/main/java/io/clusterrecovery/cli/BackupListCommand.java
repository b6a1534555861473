package io.clusterrecovery.cli;

import io.clusterrecovery.backup.Backup;
import io.clusterrecovery.backup.ClusterBackups;
import io.clusterrecovery.internal.shared.files.Json;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;

@Command(
    name = "list",
    description =
        "List the backups in the store, the newest first. Needs no key, and reads only the signature files.")
final class BackupListCommand extends BackupSubcommand {
  @Override
  int call(ClusterBackups backups) {
    List<Backup> all = backups.list();
    Map<String, String> foreign = new TreeMap<>(backups.listForeign());
    if (output.json) {
      output.printJson(
          Facts.json(
              new TreeMap<>(
                  Map.of("backups", all.stream().map(Json::of).toList(), "foreign", foreign))));
    } else if (all.isEmpty()) {
      output.out().println("The store has no backups.");
    } else {
      String row =
          "%-"
              + all.stream().mapToInt(backup -> backup.name().length()).max().orElseThrow()
              + "s %11s  %s%n";
      output.out().printf(row, "backup", "size", "state");
      for (Backup backup : all) {
        output.out().printf(row, backup.name(), backup.size(), backup.state());
        String place = foreign.get(backup.name());
        if (place != null) {
          output.out().println(Facts.wrapped("  another history, taken on ", place, "    "));
        }
      }
    }
    return 0;
  }
}

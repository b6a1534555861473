package io.clusterrecovery.cli;

import io.clusterrecovery.backup.Backup;
import io.clusterrecovery.backup.BackupListing;
import io.clusterrecovery.backup.ClusterBackups;
import io.clusterrecovery.internal.shared.files.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine.Command;

@Command(
    name = "list",
    description =
        "List the backups in the store, the newest first, with the periods that they restore. Needs no key, and reads only the signature files.")
final class BackupListCommand extends BackupSubcommand {
  @Override
  int call(ClusterBackups backups) {
    BackupListing listing = backups.listing();
    List<Backup> all = listing.backups();
    Map<String, String> foreign = new TreeMap<>(listing.foreign());
    Map<String, PointJson> points = new TreeMap<>();
    listing.newestPoints().forEach((name, point) -> points.put(name, PointJson.of(point)));
    if (output.json) {
      output.printJson(
          Facts.json(
              new TreeMap<>(
                  Map.of(
                      "backups",
                      all.stream().map(Json::of).toList(),
                      "foreign",
                      foreign,
                      "newestPoints",
                      points))));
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
        PointJson end = points.get(backup.name());
        if (end != null) {
          output.out().printf("  restores %s to %s%n", backup.time(), end.time());
          Optional.ofNullable(end.gap())
              .ifPresent(gap -> output.out().println(Facts.wrapped("  ", gap.found(), "  ")));
        }
        String place = foreign.get(backup.name());
        if (place != null) {
          output.out().println(Facts.wrapped("  another history, taken on ", place, "    "));
        }
      }
    }
    return 0;
  }
}

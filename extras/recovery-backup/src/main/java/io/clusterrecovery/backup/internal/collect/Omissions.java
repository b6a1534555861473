package io.clusterrecovery.backup.internal.collect;

import io.clusterrecovery.backup.internal.archive.Contents;
import io.clusterrecovery.backup.internal.archive.Manifest;
import io.clusterrecovery.backup.internal.archive.MasterFile;
import io.clusterrecovery.internal.shared.master.MasterPaths;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the files that a backup's own units and manifests need, and that it neither holds nor lists
 * as gaps. Earlier releases left such files out.
 */
public final class Omissions {
  private Omissions() {}

  /** {@return the gaps that the backup's manifest does not have} */
  public static List<String> gaps(Contents backup) {
    List<String> gaps = new ArrayList<>();
    for (Manifest.Host host : backup.manifest().hosts()) {
      omitted(backup, host)
          .forEach(path ->
              gaps.add(
                  "The backup lacks %s, which the control plane uses on %s. Take a new backup."
                      .formatted(path, host.name())));
      units(backup, host)
          .map(Manifest.Unit::file)
          .filter(path -> isOmitted(backup, host, path))
          .forEach(path ->
              gaps.add(
                  "The backup lacks the unit %s of %s, and may lack files that it names. Take a new backup."
                      .formatted(path, host.name())));
    }
    return gaps;
  }

  /** {@return the files of a master that a restore must get elsewhere} */
  public static List<String> lacking(Contents backup, Manifest.Host host) {
    return Stream.concat(host.lacking().stream(), omitted(backup, host)).toList();
  }

  private static Stream<String> omitted(Contents backup, Manifest.Host host) {
    List<MasterFile> files = backup.of(host.name());
    Stream<String> required =
        Stream.concat(
                Components.pods(files).stream(),
                units(backup, host).map(unit -> Components.unit(unit, files)))
            .flatMap(one -> one.requiredFiles().stream());
    return Stream.concat(required, host.etcdClient().stream())
        .filter(path -> isOmitted(backup, host, path))
        .distinct();
  }

  /** A restore starts etcd and the enabled units. */
  private static Stream<Manifest.Unit> units(Contents backup, Manifest.Host host) {
    return host.units().stream()
        .filter(unit -> unit.enabled() || (unit.name() + unit.program()).contains("etcd"))
        .filter(unit -> !BackupPlatform.named(backup.manifest().platform()).installs(unit.name()));
  }

  private static boolean isOmitted(Contents backup, Manifest.Host host, String path) {
    return MasterPaths.isWanted(path)
        && backup.file(host.name(), path).isEmpty()
        && !host.lacking().contains(path)
        && !host.layout().absent().contains(path);
  }
}

package io.clusterrecovery.backup.internal.setup;

import io.clusterrecovery.backup.internal.archive.Contents;
import io.clusterrecovery.backup.internal.archive.Manifest;
import io.clusterrecovery.backup.internal.archive.MasterFile;
import io.clusterrecovery.backup.internal.collect.Components;
import io.clusterrecovery.etcd.HostComponent;
import io.clusterrecovery.internal.shared.master.MasterPaths;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The modes and owners that a backup's files and folders get on a new host: pure functions. */
record Permissions(Contents backup) {
  private static final int OTHERS = 0007;
  private static final Pattern SECRET =
      Pattern.compile(
          "PRIVATE KEY-----|client-key-data|EncryptionConfig|(?m:^\\h*(token|password):)");

  /** {@return the recorded folders above these files, parents first} */
  List<Manifest.Folder> foldersOf(List<MasterFile> files) {
    Map<String, Manifest.Folder> folders = new TreeMap<>();
    for (MasterFile file : files) {
      List<String> above = MasterPaths.foldersAbove(file.path()).toList();
      hostOf(file)
          .flatMap(host -> host.layout().folders().stream())
          .filter(folder -> above.contains(folder.path()))
          .forEach(folder -> folders.putIfAbsent(folder.path(), folder));
    }
    return List.copyOf(folders.values());
  }

  /**
   * {@return the file, closed to others if an unknown folder may have protected its secret} A
   * unit's user that needs it becomes its owner, and a second one gets it by the group of its name.
   */
  MasterFile protect(MasterFile file) {
    if (!isExposed(file)) {
      return file;
    }
    String[] owner = file.owner().split(":", 2);
    List<String> readers = readersOf(file);
    String user = readers.isEmpty() || readers.contains(owner[0]) ? owner[0] : readers.get(0);
    String group =
        readers.stream().filter(other -> !other.equals(user)).findFirst().orElse(owner[1]);
    return new MasterFile(
        file.host(), file.path(), file.mode() & ~OTHERS, user + ":" + group, file.content());
  }

  /** {@return the warning of the files that {@link #protect} changes} */
  Optional<String> warning(List<MasterFile> files) {
    return Optional.of(
            files.stream()
                .filter(this::isExposed)
                .map(MasterFile::path)
                .collect(Collectors.joining(", ")))
        .filter(paths -> !paths.isEmpty())
        .map(
            "The backup does not show which folders protected these secrets, so other users lose their access: %s."
                ::formatted);
  }

  private boolean isExposed(MasterFile file) {
    return (file.mode() & OTHERS) != 0
        && hostOf(file)
            .map(Manifest.Host::layout)
            .allMatch(layout ->
                layout.equals(Manifest.Layout.UNKNOWN) || layout.linked().contains(file.path()))
        && isSecret(file);
  }

  private static boolean isSecret(MasterFile file) {
    return file.name().matches(".*\\.(key|csv|p12)") || SECRET.matcher(file.text()).find();
  }

  /**
   * A unit may read any file if the backup does not show all its paths, as with a script or a
   * specifier.
   */
  private List<String> readersOf(MasterFile file) {
    return hostOf(file)
        .flatMap(host -> host.units().stream())
        .filter(unit -> !unit.user().isEmpty() && !unit.user().equals("root"))
        .filter(unit -> {
          HostComponent defined = Components.unit(unit, backup.of(file.host()));
          return defined.paths().contains(file.path())
              || backup.of(file.host()).stream()
                  .noneMatch(held -> defined.paths().contains(held.path()) && isSecret(held))
              || !defined.unknownSettings().isEmpty()
              || defined.paths().stream().anyMatch(path -> path.contains("%"));
        })
        .map(Manifest.Unit::user)
        .distinct()
        .toList();
  }

  private Stream<Manifest.Host> hostOf(MasterFile file) {
    return backup.manifest().hosts().stream().filter(host -> host.name().equals(file.host()));
  }
}

package io.clusterrecovery.backup.internal.collect;

import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;
import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;

import io.clusterrecovery.Command;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.backup.internal.archive.Manifest;
import io.clusterrecovery.backup.internal.archive.MasterFile;
import io.clusterrecovery.backup.internal.archive.Places;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.master.MasterPaths;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files of a master that a backup wants, with their modes and owners.
 *
 * @param files those that the control plane uses come first, so that no others take their room
 * @param linked the paths of those behind a link
 */
record Listing(List<Entry> files, List<String> linked) {
  private static final String SCRIPT = HostScripts.load(Listing.class, "list-files.sh");
  private static final Pattern LISTED = Pattern.compile("([0-7]+) ([^/]+) (\\d+) (/.*)");
  private static final String LINK = "link ";

  record Entry(String mode, String owner, long length, String path) {}

  static Listing read(RemoteHost host, Set<String> used, Places places) {
    String printed =
        runScript(
                host,
                "listing the control plane's files",
                SCRIPT,
                Stream.of(used, List.of("--"), places.paths())
                    .flatMap(Collection::stream)
                    .toArray(String[]::new))
            .wholeOut();
    Map<String, Entry> files = new LinkedHashMap<>();
    parse(printed)
        .filter(file -> used.contains(file.path()) || places.contain(file.path()))
        .forEach(file -> files.putIfAbsent(file.path(), file));
    return new Listing(
        List.copyOf(files.values()),
        printed
            .lines()
            .filter(line -> line.startsWith(LINK))
            .map(line -> line.substring(LINK.length()))
            .distinct()
            .toList());
  }

  static List<Manifest.Folder> readFolders(RemoteHost host, List<String> files) {
    List<String> folders =
        files.stream().flatMap(MasterPaths::foldersAbove).distinct().sorted().toList();
    return folders.isEmpty()
        ? List.of()
        : parse(runChecked(host, "reading the modes of folders", stat(folders)).wholeOut())
            .map(one -> new Manifest.Folder(one.path(), one.mode(), one.owner()))
            .toList();
  }

  /** {@return the owner of a path; root if it is absent} */
  static String readOwner(RemoteHost host, String path) {
    return HostCommands.read(host, "reading the owner of " + path, stat(List.of(path)), 1)
        .orRefuse()
        .stream()
        .flatMap(Listing::parse)
        .map(Entry::owner)
        .findFirst()
        .orElse("root:root");
  }

  /** {@return the files that fit into so many bytes and entries} */
  List<Entry> within(long bytes, int most) {
    List<Entry> fitting = new ArrayList<>();
    long room = bytes;
    for (Entry file : files) {
      if (file.length() <= Math.min(room, MasterFile.LARGEST) && fitting.size() < most) {
        fitting.add(file);
        room -= file.length();
      }
    }
    return fitting;
  }

  private static Command stat(List<String> paths) {
    return Command.of(
            "stat",
            Stream.concat(Stream.of("-L", "-c", "%a %U:%G %s %n", "--"), paths.stream())
                .toArray(String[]::new))
        .asRoot();
  }

  private static Stream<Entry> parse(String printed) {
    return printed
        .lines()
        .map(LISTED::matcher)
        .filter(Matcher::matches)
        .map(row ->
            new Entry(
                row.group(1), owner(row.group(2)), Long.parseLong(row.group(3)), row.group(4)));
  }

  /** stat prints UNKNOWN for an id without a name. */
  private static String owner(String printed) {
    return MasterFile.isOwner(printed) ? printed.replace("UNKNOWN", "root") : "root:root";
  }
}

package io.clusterrecovery.etcd.internal.mounts;

import static io.clusterrecovery.internal.shared.host.HostAnswers.after;
import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.host.HostScripts;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Looks at what a host mounts and links, without changing anything. */
public final class MountObserver {
  /**
   * Argument: the data directory. What systemctl shows comes last, as it is. {@code systemctl
   * list-unit-files} would look at every unit there is, which takes a second and more.
   */
  private static final String TABLES = HostScripts.load(MountObserver.class, "mount-tables.sh");

  /**
   * Arguments: paths. Prints for each, by its number, every place that it leads through, links
   * followed one by one, and where it ends.
   */
  private static final String WALK = HostScripts.load(MountObserver.class, "follow-links.sh");

  private MountObserver() {}

  public static DataMounts at(RemoteHost host, String dataDirectory) {
    String shown = run(host, TABLES, List.of(dataDirectory));
    List<BootMount> fstab = MountTables.ofFstab(after("fstab ", shown.lines().toList()));
    List<BootMount> configured =
        Stream.concat(fstab.stream(), MountTables.ofUnits(shown, fstab).stream()).toList();
    List<String> paths =
        Stream.concat(Stream.of(dataDirectory), configured.stream().map(BootMount::at)).toList();
    String walked = run(host, WALK, paths);
    List<BootMount> atBoot = new ArrayList<>();
    for (BootMount mount : configured) {
      int number = atBoot.size() + 1;
      List<String> places = after("via %s ".formatted(number), walked.lines().toList());
      atBoot.add(mount.leading(places, end(number, walked)));
    }
    return new DataMounts(
        dataDirectory,
        end(0, walked),
        after("mount ", shown.lines().toList()).stream().map(MountTables::mountPoint).toList(),
        atBoot,
        after("link ", shown.lines().toList()).stream().map(MountObserver::link).toList(),
        MountTables.isReadOnly(end(0, walked), after("mount ", shown.lines().toList())));
  }

  private static String end(int number, String walked) {
    return after("end %s ".formatted(number), walked.lines().toList()).stream()
        .findFirst()
        .orElse("/");
  }

  private static DataMounts.Link link(String printed) {
    int tab = printed.indexOf('\t');
    return new DataMounts.Link(printed.substring(0, tab), printed.substring(tab + 1));
  }

  private static String run(RemoteHost host, String script, List<String> arguments) {

    return runChecked(
            host, "reading the mounts of etcd's data", HostScripts.sh(script, arguments).asRoot())
        .out();
  }
}

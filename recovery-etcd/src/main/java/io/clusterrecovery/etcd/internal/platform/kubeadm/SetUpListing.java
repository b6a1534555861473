package io.clusterrecovery.etcd.internal.platform.kubeadm;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.host.FileInstaller;
import io.clusterrecovery.internal.shared.host.HostAnswers;
import io.clusterrecovery.internal.shared.host.HostScripts;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files and kubelet flags on a host, as far as they belong to a master's set-up.
 *
 * @param entries by their paths, parents first
 * @param installedFlags the lines with flags that outlast {@code kubeadm reset}
 * @param joinedFlags those that kubeadm has written
 */
record SetUpListing(Map<String, Entry> entries, String installedFlags, String joinedFlags) {
  private static final String SCRIPT = HostScripts.load(SetUpListing.class, "list-set-up.sh");
  private static final Pattern LINE = Pattern.compile("([0-9a-f]{1,4}) (\\d+:\\d+) (\\d+) (/.*)");

  /** A file, folder or socket. The bits of its mode are in inode(7). */
  record Entry(int mode, String owner, long length, String path) {
    boolean isFile() {
      return (mode & 0170000) == 0100000;
    }

    boolean isFolder() {
      return (mode & 0170000) == 0040000;
    }

    FileInstaller.Target target() {
      return new FileInstaller.Target(path, Integer.toOctalString(mode & 01777), owner);
    }
  }

  static SetUpListing read(RemoteHost host, Collection<String> paths, List<String> wholeFolders) {
    HostAnswers seen =
        HostAnswers.ask(
            host,
            "listing the control plane's files",
            HostScripts.sh(
                SCRIPT,
                Stream.of(paths, List.of("--"), wholeFolders)
                    .flatMap(Collection::stream)
                    .toList()));
    Map<String, Entry> entries = new TreeMap<>();
    seen.all("entry").stream()
        .map(LINE::matcher)
        .filter(Matcher::matches)
        .forEach(row ->
            entries.put(
                row.group(4),
                new Entry(
                    Integer.parseInt(row.group(1), 16),
                    row.group(2),
                    Long.parseLong(row.group(3)),
                    row.group(4))));
    return new SetUpListing(
        entries, String.join("\n", seen.all("installed")), String.join("\n", seen.all("joined")));
  }

  boolean lacks(String path) {
    return !entries.containsKey(path);
  }

  @Override
  public String toString() {
    return entries.keySet().toString();
  }
}

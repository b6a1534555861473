package io.clusterrecovery.etcd.internal.memberdata;

import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;

import io.clusterrecovery.Command;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.setup.EtcdInstance;
import io.clusterrecovery.etcd.internal.storage.BoltFormatException;
import io.clusterrecovery.etcd.internal.voters.ConfState;
import io.clusterrecovery.etcd.internal.voters.LoggedChanges;
import io.clusterrecovery.etcd.internal.voters.RaftSnapshot;
import io.clusterrecovery.etcd.internal.voters.StoredMembers;
import io.clusterrecovery.etcd.internal.voters.VoterRules;
import io.clusterrecovery.internal.shared.host.HostScripts;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the voters from a host's raft snapshots and write-ahead log when its database does not show
 * them. The log is read only if no other source explains a change, because each of its files,
 * usually 64 MB, must be copied.
 *
 * @param dataDirectory where the host's etcd has its data
 */
record RemoteWal(RemoteHost host, String dataDirectory) {
  private static final long MOST_BYTES = 512L << 20;

  /**
   * Arguments: data directory, the log's folder. Prints size and path of each file, in the order of
   * their names.
   */
  private static final String FILES = HostScripts.load(RemoteWal.class, "log-files.sh");

  /** The name of a file of the log ends with the index of its first entry. */
  private static final Pattern LINE = Pattern.compile("(\\d+) (.*[/-]([0-9a-f]{16})\\.(snap|wal))");

  /** A file of the host, and the raft index in its name. */
  private record LogFile(long size, String path, long index, String kind) {}

  /**
   * Looks who votes.
   *
   * @param stored what the host's database tells
   * @param applied the raft index up to which that was written
   */
  StoredMembers voters(StoredMembers stored, long applied) {
    try {
      List<LogFile> files = files();
      List<LogFile> log = files.stream().filter(f -> f.kind().equals("wal")).toList();
      if (log.isEmpty()) {
        return stored.untold("the host has no etcd log");
      }
      Optional<RaftSnapshot> snapshot =
          newest(files.stream().filter(f -> f.kind().equals("snap")).toList());
      Optional<ConfState> told =
          VoterRules.byRaftSnapshot(
              stored.stored(), stored.named(), snapshot.map(RaftSnapshot::membership));
      return told.isPresent()
          ? stored.told(stored.named(), told.get())
          : replayed(stored, applied, snapshot.orElseThrow(), log);
    } catch (IOException | RecoveryException | BoltFormatException e) {
      return stored.untold("etcd's log could not be read: " + FailureText.of(e));
    }
  }

  private StoredMembers replayed(
      StoredMembers stored, long applied, RaftSnapshot snapshot, List<LogFile> log)
      throws IOException {
    LoggedChanges changes = new LoggedChanges();
    List<LogFile> since = since(snapshot, log);
    for (int i = 0; i < since.size(); i++) {
      boolean last = i == since.size() - 1;
      LogCopy.read(
          host,
          since.get(i).path(),
          content -> {
            changes.read(ByteBuffer.wrap(content), last);
            return changes;
          });
    }
    ConfState membership = changes.since(snapshot, applied, stored);
    List<EtcdMember> named = new ArrayList<>(stored.named());
    changes.members().values().stream()
        .filter(m -> membership.ids().contains(m.id()) && !stored.ids().contains(m.id()))
        .forEach(named::add);
    return stored.told(named, membership);
  }

  private static List<LogFile> since(RaftSnapshot snapshot, List<LogFile> log) throws IOException {
    long before = log.stream().filter(f -> f.index() <= snapshot.index()).count();
    if (before == 0) {
      throw new IOException("the log starts after the last raft snapshot");
    }
    List<LogFile> since = log.subList((int) before - 1, log.size());
    long size = since.stream().mapToLong(LogFile::size).sum();
    if (size > MOST_BYTES) {
      throw new IOException("the SDK would have to read %s bytes of the log".formatted(size));
    }
    return since;
  }

  /** One that is damaged is passed over, as etcd does when it starts. */
  private Optional<RaftSnapshot> newest(List<LogFile> snapshots) throws IOException {
    List<LogFile> newestFirst = new ArrayList<>(snapshots);
    Collections.reverse(newestFirst);
    IOException last = null;
    for (LogFile file : newestFirst) {
      try {
        return Optional.of(LogCopy.read(host, file.path(), RaftSnapshot::of));
      } catch (IOException e) {
        last = e;
      }
    }
    if (last != null) {
      throw last;
    }
    return Optional.empty();
  }

  private List<LogFile> files() {
    Command listing =
        HostScripts.sh(FILES, dataDirectory, EtcdInstance.logDirectoryOrUsual(host, dataDirectory))
            .asRoot();
    List<LogFile> files = new ArrayList<>();
    for (String line :
        runChecked(host, "listing etcd's write-ahead log", listing).text().lines().toList()) {
      Matcher matcher = LINE.matcher(line);
      if (matcher.matches()) {
        long index = Long.parseUnsignedLong(matcher.group(3), 16);
        files.add(
            new LogFile(
                Long.parseLong(matcher.group(1)), matcher.group(2), index, matcher.group(4)));
      }
    }
    return files;
  }
}

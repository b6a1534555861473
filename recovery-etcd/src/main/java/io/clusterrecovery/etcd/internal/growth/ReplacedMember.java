package io.clusterrecovery.etcd.internal.growth;

import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunId;
import io.clusterrecovery.Secret;
import io.clusterrecovery.etcd.internal.host.HostFile;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.host.RunFolder;
import java.util.List;
import java.util.Optional;

/**
 * The record on a new host, from the removal of the replaced member until the new one is on the
 * list: without that, a run after a crash could not tell it from a misspelt name. It stays if both
 * have one name, so that a repeated call can tell the successor from an old member that runs.
 *
 * @param clusterId the cluster's id
 * @param id the failed member's, or {@link #UNKNOWN_ID}
 * @param name the failed member's
 */
record ReplacedMember(String clusterId, String id, String name) {
  /** Stands for a member that somebody else has removed. */
  static final String UNKNOWN_ID = "-";

  private static final String FILE = "/replaced-member";

  private static final String READ = HostScripts.load(ReplacedMember.class, "read-replaced.sh");

  private static final String FORGET = HostScripts.load(ReplacedMember.class, "forget-replaced.sh");

  /** Those that any run has written down on a host. */
  static List<ReplacedMember> on(RemoteHost host) {
    return runScript(host, "reading the record of the replaced member", READ)
        .wholeOut()
        .lines()
        .flatMap(line -> parse(line).stream())
        .toList();
  }

  void writeTo(RemoteHost host, RunId run) {
    String line = "%s %s %s\n".formatted(clusterId, id, name);
    HostFile.write(host, RunFolder.of(run) + FILE, Secret.of(line));
  }

  static void forget(RemoteHost host) {
    runScript(host, "removing the record of the replaced member", FORGET);
  }

  /** Whether a caller means it by that name or id. */
  boolean isCalled(String nameOrId) {
    return id.equals(nameOrId) || name.equals(nameOrId);
  }

  private static Optional<ReplacedMember> parse(String line) {
    String[] words = line.split(" ", 3);
    return words.length == 3
        ? Optional.of(new ReplacedMember(words[0], words[1], words[2]))
        : Optional.empty();
  }
}

package io.clusterrecovery.etcd.internal.host;

import static io.clusterrecovery.internal.shared.net.IpAddresses.isLoopback;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.host.HostAddresses;
import io.clusterrecovery.internal.shared.host.HostAnswers;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.host.ToolFolders;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import java.util.List;
import java.util.Set;

/** A host's data directory, free space, names and tools, read by one command. */
public final class HostFacts {
  /** Arguments: data directory, a host name to resolve, the run's folder. */
  private static final String SCRIPT =
      ToolFolders.IN_PATH
          + HostAddresses.FUNCTION
          + CopyLock.LOOK
          + HostScripts.load(HostFacts.class, "host-facts.sh");

  /** Addresses that the host has without listing them: all of its own, and itself. */
  private static final Set<String> UNLISTED = Set.of("0.0.0.0", "::", "0:0:0:0:0:0:0:1");

  private final HostAnswers answers;

  public HostFacts(HostAnswers answers) {
    this.answers = answers;
  }

  public static HostFacts of(RemoteHost host, String dataDir, String name, String runFolder) {
    return new HostFacts(
        HostAnswers.ask(
            host, "the check of etcd's data", HostScripts.sh(SCRIPT, dataDir, name, runFolder)));
  }

  public boolean hasDataDir() {
    return answers.is("data");
  }

  public boolean hasMember() {
    return answers.is("member");
  }

  /** Whether a script has the {@link CopyLock}: then the data may move at any moment. */
  public boolean isCopying() {
    return answers.is("copying");
  }

  public boolean hasRestoredAside() {
    return answers.is("aside");
  }

  public boolean hasMovedData() {
    return answers.is("moved");
  }

  /**
   * Whether a rename leads from one to the other. It does not from one mount to another, even of
   * the same file system (rename(2), EXDEV). What an earlier attempt has kept in the run's folder
   * stays there.
   */
  public boolean runFolderOnSameDevice() {
    return answers.text("device").equals(answers.text("run_device"));
  }

  public long freeBytes() {
    return answers.number("free");
  }

  /** The room that the data takes. */
  public long usedBytes() {
    return answers.number("used");
  }

  public long databaseBytes() {
    return answers.number("database");
  }

  /** Whether root can run a program without a network. */
  public boolean canIsolate() {
    return answers.is("isolates");
  }

  /** The room that the copy of an interrupted attempt takes, which the next one removes. */
  public long leftBytes() {
    return answers.number("left");
  }

  /** The room where the SDK keeps its copy of the snapshot. */
  public long freeBytesOfRunFolder() {
    return answers.number("run_free");
  }

  public String owner() {
    return answers.text("owner");
  }

  /** The tool that restores; its path is empty if the host has none. */
  public RestoreTool tool() {
    return new RestoreTool(answers.text("tool"), answers.is("bump"));
  }

  /** The obstacles to running a program on this host. */
  public ToolObstacles obstacles() {
    return new ToolObstacles(answers.all("broken"), answers.all("noexec").stream().findFirst());
  }

  List<String> resolved() {
    return answers.words("resolved");
  }

  List<String> addresses() {
    return answers.words("addresses");
  }

  /** Whether a program can listen there; a host may be set to allow that on any address. */
  boolean canListenOn(String address) {
    String wanted = MasterIdentity.normalize(address);
    boolean unlisted = isLoopback(wanted) || wanted.startsWith("fe80:");
    return unlisted
        || UNLISTED.contains(wanted)
        || answers.is("any")
        || HostAddresses.contain(addresses(), wanted);
  }

  /** Whether the name resolves only to this host. Debian maps a host's own name to 127.0.1.1. */
  boolean nameLeadsHere() {
    return !resolved().isEmpty()
        && resolved().stream()
            .allMatch(a -> isLoopback(a) || HostAddresses.contain(addresses(), a));
  }
}

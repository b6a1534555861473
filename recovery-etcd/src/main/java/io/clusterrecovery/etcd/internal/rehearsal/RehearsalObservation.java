package io.clusterrecovery.etcd.internal.rehearsal;

import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;

import io.clusterrecovery.Code;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.internal.host.HostFacts;
import io.clusterrecovery.etcd.internal.host.HostProcess;
import io.clusterrecovery.etcd.internal.host.RestoreTool;
import io.clusterrecovery.etcd.internal.host.ToolObstacles;
import io.clusterrecovery.etcd.internal.serving.DatabaseQuota;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.host.HostAnswers;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.host.ToolFolders;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A host's state before a rehearsal.
 *
 * @param folder what is there where the scratch directory goes
 * @param left what an earlier rehearsal's marker says
 * @param etcd the program of etcd, by a path that root can read; empty if there is none
 * @param tool the program that restores; its path is empty if there is none
 * @param obstacles what keeps programs from running
 * @param freeBytes the room there
 * @param quota the quota of the host's own etcd, under which the rehearsal runs too; empty if the
 *     host has no etcd
 */
public record RehearsalObservation(
    Folder folder,
    String left,
    String etcd,
    RestoreTool tool,
    ToolObstacles obstacles,
    long freeBytes,
    Optional<DatabaseQuota> quota) {
  private static final String OR_ELSEWHERE =
      ", and the SDK uploads it. Or rehearse on another host.";

  /** For etcd's logs of 64 MiB, of which it keeps one ahead, and copies of the programs. */
  private static final long MARGIN = 320L << 20;

  enum Folder {
    NONE,
    /** A rehearsal's, by its marker; or it is empty. */
    LEFT,
    /** Nobody knows whose. */
    FOREIGN
  }

  /**
   * Arguments: the scratch directory, and the program of a running etcd, if any. A program that
   * runs in a container is had by its process, whatever its path means there. The image of etcd has
   * etcdutl in /usr/local/bin, and OpenShift's in /usr/bin.
   */
  private static final String SCRIPT =
      ToolFolders.IN_PATH
          + """
          folder=FOREIGN
          if [ -L "$1" ]; then :
          elif [ ! -e "$1" ]; then folder=NONE
          elif [ -f "$1/rehearsal" ] || [ -z "$(ls -A "$1")" ]; then folder=LEFT
          fi
          echo "folder=$folder"
          [ "$folder" != LEFT ] || echo "left=$(cat "$1/rehearsal" 2>/dev/null)"
          etcd=$(command -v etcd)
          etcd=${etcd:-$2}
          echo "etcd=$etcd"
          case $etcd in /proc/*)
            for tool in "${etcd%/exe}"/root/usr/local/bin/etcdutl "${etcd%/exe}"/root/usr/bin/etcdutl; do
              [ ! -x "$tool" ] || { echo "contained=$tool" && break; }
            done ;;
          esac
          """;

  public static RehearsalObservation at(RemoteHost host) {
    String running =
        HostProcess.on(host).stream()
            .filter(process -> process.program().equals("etcd"))
            .map(process -> "/proc/" + process.pid() + "/exe")
            .findFirst()
            .orElse("");
    CommandResult looked =
        runScript(host, "the search for the etcd program", SCRIPT, RehearsalFolder.PATH, running);
    HostAnswers seen = new HostAnswers(looked.out());
    if (!seen.keys().containsAll(List.of("folder", "etcd"))) {
      throw HostCommands.failed(host, "the search for the etcd program", looked);
    }
    HostFacts facts = HostFacts.of(host, "/nonexistent", "localhost", RehearsalFolder.PATH);
    return new RehearsalObservation(
        Folder.valueOf(seen.text("folder")),
        seen.text("left"),
        seen.text("etcd"),
        facts.tool().path().isEmpty()
            ? new RestoreTool(seen.text("contained"), false)
            : facts.tool(),
        facts.obstacles(),
        facts.freeBytesOfRunFolder(),
        DatabaseQuota.of(host));
  }

  public void tell(BroughtPrograms brought, Plan.Builder plan) {
    plan.fact(
        "restore tool",
        brought.etcdutl().map(f -> f + ", uploaded by the SDK").orElse(tool.path()));
    plan.fact("etcd", brought.etcd().map(f -> f + ", uploaded by the SDK").orElse(etcd));
    if (folder == Folder.LEFT) {
      plan.fact("files of an earlier rehearsal", left.isEmpty() ? "an empty directory" : left);
    }
    if (quota.isEmpty()) {
      plan.note(
          "No etcd is set up on this host, so the rehearsal does not check the quota of etcd on the"
              + " masters.");
    }
  }

  /** Why it cannot be rehearsed there. */
  public List<Refusal> refusals(String host, Snapshot snapshot, BroughtPrograms brought) {
    List<Refusal> refusals = new ArrayList<>();
    if (folder == Folder.FOREIGN) {
      refusals.add(
          new Refusal(
              Code.FILE_UNWRITABLE,
              "%s on %s was not created by a rehearsal.".formatted(RehearsalFolder.PATH, host),
              "Find out who uses it, and move it away."));
    }
    if (tool.path().isEmpty() && brought.etcdutl().isEmpty()) {
      refusals.add(
          obstacles.withoutTool(host, "Give one with %s".formatted(Setting.TOOLS) + OR_ELSEWHERE));
    }
    if (etcd.isEmpty() && brought.etcd().isEmpty()) {
      refusals.add(
          new Refusal(
              Code.TOOL_MISSING,
              "%s has no etcd program, neither in the PATH nor running.".formatted(host),
              "Give one with %s".formatted(Setting.SERVER) + OR_ELSEWHERE));
    }
    obstacles
        .againstCopy(host, "The rehearsal's etcd", "Or rehearse on another host.")
        .ifPresent(refusals::add);
    long needed = 2 * snapshot.size() + MARGIN;
    if (freeBytes < needed) {
      refusals.add(
          new Refusal(
              Code.DISK_FULL,
              "%s has %s MiB free in /var/lib/cluster-recovery, but the rehearsal needs %s MiB."
                  .formatted(host, freeBytes >> 20, needed >> 20),
              "Free some space there, or rehearse on another host."));
    }
    return refusals;
  }
}

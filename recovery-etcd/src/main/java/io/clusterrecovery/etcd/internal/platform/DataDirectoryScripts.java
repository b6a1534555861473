package io.clusterrecovery.etcd.internal.platform;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.Command;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.host.RestorePaths;
import io.clusterrecovery.etcd.internal.host.SelinuxLabels;
import io.clusterrecovery.internal.shared.host.HostScripts;

/**
 * The scripts that change the data directory, each safe to repeat. Arguments, unless it says
 * otherwise: data directory, restored directory, where old data goes.
 *
 * <p>They move {@code member}, not the data directory itself: that can be a mount point, and it
 * keeps its owner, mode and label.
 */
public final class DataDirectoryScripts {
  /** The beginning of each script that moves data which etcd may have run on. */
  public static final String REQUIRE_CLOSED =
      HostScripts.text(DataDirectoryScripts.class, "require-closed.sh");

  /**
   * Proves that there is restored data, and gives it the owner of the data directory and the
   * SELinux label of the old data.
   */
  static final String OWN =
      SelinuxLabels.FUNCTION + HostScripts.load(DataDirectoryScripts.class, "own-data.sh");

  /**
   * Moves data to a new numbered folder with a manifest, unless that was done. Arguments: data
   * directory, where it goes, what it is, and what must be there to take its place, if anything.
   */
  static final String MOVE =
      REQUIRE_CLOSED + HostScripts.load(DataDirectoryScripts.class, "move-aside.sh");

  /**
   * Copies the data to a folder with a manifest, unless that was done. Arguments: data directory,
   * where the copy goes.
   */
  public static final String COPY_ASIDE =
      """
      set -eu
      [ ! -e "$2-1/member" ] || exit 0
      umask 077
      mkdir -p "$2-1"
      rm -rf "$2-1/member.part"
      cp -a "$1/member" "$2-1/member.part"
      { echo "what=copy of the etcd data directory, taken before it was made a cluster of one"
        echo "from=$1/member"
        echo "copied=$(date -u +%Y-%m-%dT%H:%M:%SZ)"; } > "$2-1/manifest"
      sync
      mv -T "$2-1/member.part" "$2-1/member"
      sync "$2-1"
      """;

  /**
   * Moves the restored data in by one rename: either it is there, or nothing is. What was found
   * before is always on record, so that an interrupted attempt knows whose data is in place.
   */
  static final String MOVE_IN =
      REQUIRE_CLOSED + HostScripts.load(DataDirectoryScripts.class, "move-in.sh");

  /** Writes down how a unit is, unless that was done. Arguments: unit, file. */
  private static final String NOTE_UNIT =
      """
      set -eu
      [ ! -e "$2" ] || exit 0
      umask 077
      mkdir -p "$(dirname "$2")"
      systemctl show "$1" --property=ActiveState > "$2.part"
      sync "$2.part"
      mv -T "$2.part" "$2"
      """;

  /** Moves the data of before a restore back, if there was any. */
  static final String MOVE_BACK = HostScripts.load(DataDirectoryScripts.class, "move-back.sh");

  /** Prints what a unit has logged since its latest start. Arguments: unit, phrases by line. */
  public static final String LOGGED =
      """
      started=$(systemctl show "$1" --property=InvocationID --value)
      journalctl "_SYSTEMD_INVOCATION_ID=$started" --output=cat --no-pager | grep -F -- "$2" \\
        | tail -n 50
      true
      """;

  /** Copies the data. Arguments: data directory, the directory for the copy. */
  static final String COPY =
      REQUIRE_CLOSED + HostScripts.load(DataDirectoryScripts.class, "copy-data.sh");

  /** Removes what was restored aside and never moved in, and what is left of half a copy. */
  static final String DROP_ASIDE = HostScripts.load(DataDirectoryScripts.class, "drop-aside.sh");

  private DataDirectoryScripts() {}

  /** Moves the old data aside, if there is something to move in. */
  static Command moveAside(RestorePaths paths) {
    String what = "etcd data directory, moved aside by a restore";
    return move(paths, paths.oldData(), what, paths.restored() + "/member");
  }

  /** Moves what a learner has written aside. */
  public static Command moveLearnerAside(RestorePaths paths) {
    return move(paths, paths.learnerData(), "etcd data of a member that is not one any more", "");
  }

  private static Command move(RestorePaths paths, String to, String what, String wanted) {
    return HostScripts.sh(MOVE, paths.dataDir(), to, what, wanted).asRoot();
  }

  /** The command that writes down how a unit is. */
  public static Command noteUnit(String unit, String file) {
    return HostScripts.sh(NOTE_UNIT, unit, file).asRoot();
  }

  /** Whether that file says that the unit ran. */
  public static boolean ranBefore(RemoteHost host, String file) {
    return host.read(file)
        .map(bytes -> new String(bytes, UTF_8))
        .filter(was -> was.contains("=active") || was.contains("=activating"))
        .isPresent();
  }

  /** The command that runs one of those for data and restored data. */
  static Command command(String script, RestorePaths paths) {
    return HostScripts.sh(script, paths.dataDir(), paths.restored(), paths.oldData()).asRoot();
  }
}

package io.clusterrecovery.etcd.internal.platform.openshift4;

import io.clusterrecovery.etcd.internal.platform.DataDirectoryScripts;
import io.clusterrecovery.internal.shared.host.ToolFolders;

/**
 * The scripts that run on a master of OpenShift 4 around its recovery scripts, each safe to repeat.
 */
final class OpenShift4HostScripts {
  /**
   * Stops the kubelet, so that nobody starts a container again, and ends all containers of some
   * namespaces. Prints those that still run. Arguments: the namespaces.
   *
   * <p>{@code crictl stop} waits for nothing by default. The API server would take minutes to say
   * goodbye to clients that it cannot serve.
   *
   * <p>Linux remembers a closed connection for a minute, and the usual pod of etcd waits until none
   * of its ports is in use in that way ({@code bindata/etcd/pod.gotpl.yaml}).
   */
  static final String END =
      ToolFolders.IN_PATH
          + """
          set -eu
          systemctl stop kubelet.service
          left() { crictl ps --label "io.kubernetes.pod.namespace=$1" -q; }
          for space in "$@"; do left "$space" | xargs -r -n 1 -P 8 crictl stop > /dev/null 2>&1 || true; done
          for space in "$@"; do left "$space"; done
          """;

  /** Prints the containers that run. Arguments: namespace, name. */
  static final String RUNNING =
      ToolFolders.IN_PATH
          + """
          exec crictl ps --label "io.kubernetes.pod.namespace=$1" \\
            --label "io.kubernetes.container.name=$2" -q
          """;

  /** Gets an image by the runtime, which knows the cluster's proxy, mirrors and pull secret. */
  static final String PULL = ToolFolders.IN_PATH + "exec crictl pull \"$1\"\n";

  /** Whether a rename leads from one place to the other. */
  private static final String SAME_MOUNT =
      """
      mount_id() { exec 3< "$1"; sed -n 's/^mnt_id:[[:space:]]*//p' /proc/self/fdinfo/3; exec 3<&-; }
      same() { [ "$(mount_id "$1")" = "$(mount_id "$2")" ]; }
      """;

  /**
   * Moves the old data to the run's folder, also if that is on another file system: the release's
   * scripts want nothing of it left in the data directory. Arguments: data directory, where it
   * goes.
   */
  static final String MOVE_DATA =
      DataDirectoryScripts.REQUIRE_CLOSED
          + SAME_MOUNT
          + """
          set -eu
          [ ! -e "$2/member" ] && [ ! -e "$2/none" ] || exit 0
          require_closed "$1"
          umask 077
          mkdir -p "$2"
          if [ ! -e "$1/member" ]; then
            echo "what=there was no etcd data before the restore" > "$2/none"
            exit 0
          fi
          { echo "what=etcd data directory, moved aside by a restore"
            echo "from=$1/member"
            echo "moved=$(date -u +%Y-%m-%dT%H:%M:%SZ)"; } > "$2/manifest"
          [ ! -e "$1/revision.json" ] || cp -p "$1/revision.json" "$2/revision.json"
          if same "$1" "$2"; then
            mv -T "$1/member" "$2/member"
          else
            rm -rf -- "$2/member.part"
            cp -a "$1/member" "$2/member.part"
            sync
            mv -T "$2/member.part" "$2/member"
            rm -rf -- "$1/member"
          fi
          sync "$2"
          """;

  /**
   * Moves away what the script would stumble over in the data directory, and what it would delete
   * beside it. Arguments: data directory, folder of earlier backups, the run's folder, and what
   * stays.
   */
  static final String TIDY =
      DataDirectoryScripts.REQUIRE_CLOSED
          + """
          set -eu
          require_closed "$1"
          n=1
          while [ -e "$3/leftovers-$n" ]; do n=$((n + 1)); done
          umask 077
          mkdir -p "$3"
          put() {
            [ -d "$1" ] && [ -n "$(find "$1" -mindepth 1 -maxdepth 1 ! -name "$3")" ] || return 0
            mkdir -p "$2"
            find "$1" -mindepth 1 -maxdepth 1 ! -name "$3" -exec mv -t "$2" {} +
          }
          put "$1" "$3/leftovers-$n/etcd" "$4"
          put "$2" "$3/leftovers-$n/etcd-backup" ""
          : > "$3/tidied"
          """;

  /**
   * Moves the old data back, if there was any, and with it the file that tells whose cluster it is.
   * Arguments: data directory, where the old data is.
   */
  static final String MOVE_BACK =
      SAME_MOUNT
          + """
          set -eu
          [ -d "$2" ] || exit 0
          if [ -e "$2/member" ]; then
            [ ! -e "$1/member" ] || { echo "other data came in between" >&2; exit 1; }
            if same "$1" "$2"; then
              mv -T "$2/member" "$1/member"
            else
              rm -rf -- "$1/.member.part"
              cp -a "$2/member" "$1/.member.part"
              sync
              mv -T "$2/member" "$2/member.back"
            fi
          fi
          if [ -e "$2/member.back" ] && [ ! -e "$1/member" ]; then
            mv -T "$1/.member.part" "$1/member"
          fi
          rm -f -- "$1/revision.json"
          [ ! -e "$2/revision.json" ] || cp -p "$2/revision.json" "$1/revision.json"
          sync "$1"
          rm -rf -- "$2"
          """;

  /** Makes a backup in an empty folder. Argument: the folder. */
  static final String SAVE =
      ToolFolders.IN_PATH
          + """
          rm -rf -- "$1"
          umask 077
          mkdir -p "$1"
          exec /usr/local/bin/cluster-backup.sh --force "$1"
          """;

  /**
   * Runs a script of the release. Arguments: its name, a variable for it or an empty word, and its
   * own arguments.
   */
  static final String RUN =
      ToolFolders.IN_PATH
          + """
          script=/usr/local/bin/$1 variable=$2
          shift 2
          cd / && exec env ${variable:+"$variable"} "$script" "$@"
          """;

  /** Marks a backup as whole. Argument: its folder. */
  static final String MARK = "set -eu; umask 077; : > \"$1/complete\"; sync \"$1\"\n";

  /** Puts a copy of a file in the place of another by one rename. Arguments: from, to. */
  static final String PLACE =
      """
      set -eu
      mkdir -p "$(dirname "$2")"
      part=$(dirname "$2")/.${2##*/}.part
      cp "$1" "$part"
      sync "$part"
      mv -T "$part" "$2"
      """;

  /**
   * Removes copies of the backup, which hold secrets of the cluster, and what else the script has
   * made. Beside the data directory, that is so only where the run has tidied before. Argument: the
   * run's folder.
   */
  static final String CLEAN =
      """
      set -eu
      rm -rf -- "$1/backup"
      if [ -e "$1/tidied" ]; then
        rm -f -- /var/lib/etcd-backup/snapshot.db /var/lib/etcd-backup/revision.json
        rmdir /var/lib/etcd-backup 2> /dev/null || true
        rm -f -- "$1/tidied"
      fi
      rmdir /home/core/assets/manifests-stopped /home/core/assets 2> /dev/null || true
      """;

  private OpenShift4HostScripts() {}
}

package io.clusterrecovery.etcd.internal.hold;

/** The scripts that hold and release the controllers; each is safe to repeat. */
final class HoldScripts {

  /**
   * Keeps a unit from starting while the record is there, and ends it: it has no state that could
   * be lost. Arguments: unit, drop-in, record.
   */
  static final String HOLD_UNIT =
      """
      set -eu
      umask 022
      mkdir -p "$(dirname "$2")"
      printf '# Waits until it is released after a restore of etcd.\\n[Unit]\\nConditionPathExists=!%s\\n' \
        "$3" > "$2.part"
      sync "$2.part"
      mv -T "$2.part" "$2"
      systemctl daemon-reload
      systemctl kill --signal=SIGKILL "$1" 2>/dev/null || true
      systemctl stop --no-block "$1"
      """;

  /** Lets a unit start again, and starts it. Arguments: unit, drop-in. */
  static final String RELEASE_UNIT =
      """
      rm -f -- "$2" || exit 1
      rmdir -- "$(dirname "$2")" 2>/dev/null
      systemctl daemon-reload || exit 1
      systemctl reset-failed "$1" 2>/dev/null
      exec systemctl start --no-block "$1"
      """;

  private HoldScripts() {}
}

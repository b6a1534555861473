package io.clusterrecovery.etcd.internal.platform.staticpod;

/** The scripts that change manifests and containers on a host, each safe to repeat. */
final class StaticPodScripts {
  /** Writes a manifest from standard input, by one rename. Arguments: their folder, file name. */
  static final String PLACE =
      """
      set -eu
      umask 077
      cat > "$1/.$2.part"
      sync "$1/.$2.part"
      mv -T "$1/.$2.part" "$1/$2"
      sync "$1"
      """;

  /**
   * Stops the kubelet, so that nobody starts a container again, and ends the processes given, if
   * they still are what they were. A kubelet that is stopped while it starts leaves its unit
   * failed, which would read as a crash. Arguments: process ids.
   */
  static final String END =
      """
      set -eu
      systemctl stop kubelet
      systemctl reset-failed kubelet 2>/dev/null || true
      for process in "$@"; do
        program=$(readlink "/proc/$process/exe" 2>/dev/null) || continue
        program=${program% (deleted)}
        case ${program##*/} in
          etcd | kube-apiserver | kube-controller-manager | kube-scheduler)
            kill -KILL "$process" 2>/dev/null || true ;;
        esac
      done
      """;

  /**
   * Prints what a container has logged, from where the kubelet links each container's log to, be
   * its runtime which it may. Arguments: container id, phrases by line.
   */
  static final String LOGGED =
      """
      grep -hF -- "$2" /var/log/containers/*-"$1".log 2>/dev/null | tail -n 50
      true
      """;

  private StaticPodScripts() {}
}

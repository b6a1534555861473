package io.clusterrecovery.site;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.HostScripts;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What the API server of a master says of its connection to etcd, and where a kubeconfig is. Read
 * from manifests, units and processes, so the API server need not run.
 *
 * @param found what was found, by name
 * @param hasUsualCertificate whether the platform knows where etcd's client certificate is
 */
record MasterLook(Map<String, String> found, boolean hasUsualCertificate) {
  private static final String LOOK =
      """
      text=$({
        cat /etc/kubernetes/manifests/kube-apiserver* /var/lib/cluster-recovery/*/manifests/kube-apiserver*
        systemctl cat 'kube-apiserver*'
        grep -lE kube-apiserver /proc/[0-9]*/cmdline | xargs -r cat | tr '\\000' '\\n'
      } 2> /dev/null | tr -d '\\000')
      for flag in etcd-cafile etcd-certfile etcd-keyfile secure-port; do
        value=$(printf '%s' "$text" |
          grep -aoE -- "--$flag[= ][^ \\"'\\\\]+" | head -n 1 | sed -E 's/^[^= ]*[= ]//')
        # A pod can have paths that its host does not have.
        case $value in /*) [ -e "$value" ] || value= ;; esac
        printf '%s=%s\\n' "$flag" "$value"
      done
      for file in "$1" /etc/kubernetes/admin.conf /root/.kube/config /home/*/.kube/config; do
        [ ! -s "$file" ] || { echo "kubeconfig=$file"; break; }
      done
      """;

  MasterLook {
    found = Map.copyOf(found);
  }

  /** Looks at a master. */
  static MasterLook at(RemoteHost host, PlatformType platform) {
    Map<String, String> found = new HashMap<>();
    host.run(HostScripts.sh(LOOK, platform.kubeconfig()).asRoot())
        .wholeOut()
        .lines()
        .map(line -> line.split("=", 2))
        .filter(parts -> parts.length == 2 && !parts[1].isBlank())
        .forEach(parts -> found.putIfAbsent(parts[0], parts[1].strip()));
    return new MasterLook(found, platform.certificate(host).isPresent());
  }

  Optional<String> get(String name) {
    return Optional.ofNullable(found.get(name));
  }
}

package io.clusterrecovery.drill;

import io.clusterrecovery.testkit.LabHost;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Lists a host's files before the SDK comes, to find the files that the SDK leaves behind. */
final class HostTraces {
  /**
   * Where an SDK could leave something. What the hosts' own services make there themselves is left
   * out: containerd, kubelet, etcd in its data directory.
   */
  private static final String FILES =
      "find /etc /home /opt /root /srv /tmp /usr /var/tmp /var/lib /run/systemd/system"
          + " -maxdepth 6 -not -path '/opt/containerd*' -not -path '/usr/libexec/kubernetes*'"
          + " -not -path /etc/kubernetes/kubelet.conf -not -path '/var/lib/kubelet*'"
          + " -not -path '/var/lib/containerd*' -not -path '/var/lib/systemd*'"
          + " -not -path /var/lib/etcd -not -path '/var/lib/etcd/member*'"
          + " -not -path '/var/lib/cluster-recovery*'";

  /** Processes of the login's user, and whatever runs from the SDK's folder. */
  private static final String PROCESSES =
      "pgrep -u core -a | grep -v -e '^[0-9]* sshd' -e 'systemd --user' -e '(sd-pam)';"
          + " pgrep -f -a /var/lib/cluster-recovery; true";

  private final DrillPlatform platform;
  private final Map<LabHost, Set<String>> before = new LinkedHashMap<>();

  HostTraces(DrillPlatform platform) {
    this.platform = platform;
  }

  /** Remembers what lies on a host now. */
  void remember(LabHost host) {
    before.put(host, files(host));
  }

  /** Remembers what lies on a new host now, if it can be compared later. */
  void rememberNew(LabHost host) {
    if (!platform.writesToNewHosts()) {
      remember(host);
    }
  }

  /** Compares with what was remembered. */
  Check check() {
    List<String> found = new ArrayList<>();
    before.forEach((host, files) -> leftOn(host, files).forEach(found::add));
    return new Check(
        "hosts-clean",
        found.isEmpty(),
        found.isEmpty()
            ? "nothing left on %d hosts".formatted(before.size())
            : String.join("\n  ", found));
  }

  private List<String> leftOn(LabHost host, Set<String> before) {
    Set<String> now = new TreeSet<>(files(host));
    now.removeAll(before);
    List<String> left = new ArrayList<>();
    now.forEach(file -> left.add(host.name() + ": file " + file));
    host.script(PROCESSES)
        .orThrow()
        .lines()
        .forEach(process -> left.add(host.name() + ": process " + process));
    return left;
  }

  private Set<String> files(LabHost host) {
    String script =
        platform.writtenPaths().stream()
            .map(" -not -path '%s'"::formatted)
            .collect(Collectors.joining("", FILES, " 2>/dev/null | sort"));
    return new HashSet<>(host.script(script).orThrow().lines().toList());
  }
}

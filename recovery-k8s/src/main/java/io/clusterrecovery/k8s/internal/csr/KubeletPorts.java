package io.clusterrecovery.k8s.internal.csr;

import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds out on which Nodes a kubelet runs. A kubelet listens also without certificates, and a
 * master must reach that port for {@code kubectl logs}.
 */
public final class KubeletPorts {
  private static final String SCRIPT = HostScripts.load(KubeletPorts.class, "kubelet-ports.sh");
  private static final int AT_ONCE = 100;

  private KubeletPorts() {}

  /** {@return those of the IP addresses at which a master reaches a kubelet} */
  public static Set<String> findOpen(RemoteHost master, List<String> addresses) {
    List<String> valid =
        addresses.stream().filter(address -> IpAddresses.parse(address).isPresent()).toList();
    Set<String> open = new HashSet<>();
    for (int first = 0; first < valid.size(); first += AT_ONCE) {
      List<String> some = valid.subList(first, Math.min(first + AT_ONCE, valid.size()));
      List<String> lines =
          runChecked(master, "trying the kubelets' ports", HostScripts.bash(SCRIPT, some))
              .wholeOut()
              .lines()
              .toList();
      some.stream().filter(address -> lines.contains("open " + address)).forEach(open::add);
    }
    return open;
  }
}

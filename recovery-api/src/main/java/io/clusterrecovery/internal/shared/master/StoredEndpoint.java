package io.clusterrecovery.internal.shared.master;

import io.clusterrecovery.Command;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Secret;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.host.Reading;
import io.clusterrecovery.internal.shared.host.ToolFolders;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The endpoint in the ConfigMaps of a cluster that kubeadm has made.
 *
 * @param master runs {@code kubectl}
 * @param options lead {@code kubectl} to another server than that of {@code admin.conf}
 */
public record StoredEndpoint(RemoteHost master, List<String> options) {
  /** {@code cluster-info} comes last, so that it shows an unfinished move. */
  private static final List<List<String>> CONFIG_MAPS =
      List.of(
          List.of("kube-system", "kube-proxy"),
          List.of("kube-system", "kubeadm-config"),
          List.of("kube-public", "cluster-info"));

  private static final Pattern SERVER =
      Pattern.compile("server: https://(?:\\[([\\w:]+)]|([\\w.-]+))");
  private static final int NO_KUBECTL = 127;

  /** {@return the endpoint's name or address; absent on a master without {@code kubectl}} */
  public Reading<String> readHost() {
    return Reading.find(() ->
        HostCommands.read(
                master, "reading the ConfigMap cluster-info", get(CONFIG_MAPS.get(2)), NO_KUBECTL)
            .orRefuse()
            .map(SERVER::matcher)
            .filter(Matcher::find)
            .map(server -> Objects.requireNonNullElse(server.group(1), server.group(2))));
  }

  /** Replaces one address by another. Safe to repeat. */
  public void move(String from, String to) {
    for (List<String> map : CONFIG_MAPS) {
      String was =
          HostCommands.runChecked(master, "reading the ConfigMap " + map.get(1), get(map)).out();
      String now = IpAddresses.replaceIn(was, from, to);
      if (!now.equals(was)) {
        HostCommands.runChecked(
            master,
            "changing the ConfigMap " + map.get(1),
            kubectl("replace", "-f", "-").stdin(Secret.of(now)));
      }
    }
  }

  private Command get(List<String> map) {
    return kubectl(
        "get", "configmap", "--ignore-not-found", "-o=json", "-n", map.get(0), map.get(1));
  }

  /**
   * {@return a call of the master's {@code kubectl}, as the administrator} It leaves no cache. An
   * empty cache folder would mean the default one (toDiscoveryClient in cli-runtime's
   * config_flags.go).
   */
  public Command kubectl(String... words) {
    return HostScripts.sh(
            ToolFolders.IN_PATH
                + "exec kubectl --kubeconfig=/etc/kubernetes/admin.conf --cache-dir=/dev/null --request-timeout=10s \"$@\"",
            Stream.concat(options.stream(), Stream.of(words)).toList())
        .asRoot();
  }

  /** {@return the work that a move leaves to a person} */
  public static String taskAfterMove(String from, String to) {
    return "On each worker, replace %s by %s in /etc/kubernetes/kubelet.conf, and restart the kubelet. Then restart the pods of kube-proxy, and correct the kubeconfigs of your users. Cilium or Calico without kube-proxy have that address in their settings too."
        .formatted(from, to);
  }
}

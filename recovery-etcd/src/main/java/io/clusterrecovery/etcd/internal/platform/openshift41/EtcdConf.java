package io.clusterrecovery.etcd.internal.platform.openshift41;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The settings of a join as text: in {@code etcd.conf}, or from 4.2 on in the pod's environment
 * file.
 */
final class EtcdConf {
  static final String FILE = "/etc/etcd/etcd.conf";
  static final String MARK = "#[recover]";

  private static final Pattern APPENDED = Pattern.compile("ETCD_(NAME|INITIAL_[A-Z_]+)=.*");

  private static final Pattern MEMBERS =
      Pattern.compile("(?m)^(?:export )?ETCD_INITIAL_CLUSTER=\"?([^\"\n]*)");

  private EtcdConf() {}

  /** {@return whether the last list of members in the text is this one} */
  static boolean lists(String text, List<String> initialCluster) {
    return MEMBERS
        .matcher(text)
        .results()
        .reduce((earlier, later) -> later)
        .filter(last ->
            Set.copyOf(List.of(last.group(1).split(",", -1))).equals(Set.copyOf(initialCluster)))
        .isPresent();
  }

  /**
   * {@return the environment file as the pod's discovery writes it for a join} The discovery keeps
   * these two variables (setBootstrapEnv in cmd/setup-etcd-environment/run.go of
   * github.com/openshift/machine-config-operator).
   */
  static String withExports(String environment, List<String> initialCluster) {
    return withoutExports(environment)
        + "export ETCD_INITIAL_CLUSTER=%s\nexport ETCD_INITIAL_CLUSTER_STATE=existing\n"
            .formatted(String.join(",", initialCluster));
  }

  /** {@return the environment file without any way to find the cluster} */
  static String withoutExports(String environment) {
    return withoutBlocks(environment)
        .replaceAll("(?m)^export ETCD_(DISCOVERY_SRV|INITIAL_CLUSTER\\w*)=.*\n", "");
  }

  /** The text without what recoveries have appended; lines that others wrote behind it stay. */
  static String withoutBlocks(String conf) {
    List<String> kept = new ArrayList<>();
    boolean inBlock = false;
    for (String line : conf.lines().toList()) {
      if (isMark(line)) {
        inBlock = true;
        while (!kept.isEmpty() && kept.getLast().isBlank()) {
          kept.remove(kept.size() - 1);
        }
      } else if (!inBlock || !APPENDED.matcher(line.strip()).matches()) {
        inBlock = false;
        kept.add(line);
      }
    }
    return kept.isEmpty() ? "" : String.join("\n", kept) + "\n";
  }

  /** The text with the one block that a new member needs for its first start. */
  static String withBlock(String conf, String name, String peerUrl, List<String> initialCluster) {
    return withoutBlocks(conf)
        + """


        %s
        ETCD_NAME="%s"
        ETCD_INITIAL_CLUSTER="%s"
        ETCD_INITIAL_ADVERTISE_PEER_URLS="%s"
        ETCD_INITIAL_CLUSTER_STATE="existing"
        """
            .formatted(MARK, name, String.join(",", initialCluster), peerUrl);
  }

  private static boolean isMark(String line) {
    return line.strip().equals(MARK);
  }
}

package io.clusterrecovery.etcd.internal.platform.staticpod;

import io.clusterrecovery.etcd.internal.host.PodManifest;
import java.util.Optional;
import java.util.regex.Matcher;

/** Gives etcd's manifest the flags with which a member joins a cluster. */
final class JoinManifest {
  private static final String MEMBERS = "--initial-cluster=";
  private static final String EXISTING = "--initial-cluster-state=existing";

  private JoinManifest() {}

  /** {@return the manifest with these members} A manifest as kubeadm writes it keeps its layout. */
  static String of(String original, String initialCluster) {
    String flags = "$1" + Matcher.quoteReplacement(MEMBERS + initialCluster) + "\n$1" + EXISTING;
    String edited =
        original
            .replaceAll("(?m)^ *- --initial-cluster-state=\\S+\\R", "")
            .replaceFirst("(?m)^( *- )--initial-cluster=\\S+", flags);
    boolean works =
        PodManifest.parse(edited)
            .filter(pod -> pod.flag("--initial-cluster").equals(Optional.of(initialCluster)))
            .filter(pod -> pod.flag("--initial-cluster-state").equals(Optional.of("existing")))
            .isPresent();
    // Of two flags with one name, the later one counts (Go's package flag).
    return works ? edited : with(with(original, MEMBERS + initialCluster), EXISTING);
  }

  private static String with(String manifest, String flag) {
    return PodManifest.parse(manifest).orElseThrow().with(flag);
  }
}

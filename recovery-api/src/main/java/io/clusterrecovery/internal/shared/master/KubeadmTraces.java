package io.clusterrecovery.internal.shared.master;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.host.HostAnswers;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.host.RunFolder;
import io.clusterrecovery.internal.shared.text.ShortList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The files that kubeadm has left on a host. They do not say whether the host is a master. Beside
 * those of a working master, they say whether etcd alone can join there again.
 *
 * @param authorities the certificates in Kubernetes' {@code ca.crt}
 * @param hasData whether etcd's usual folder has data
 * @param takeover the run that has taken the host over, and has not made a whole master of it yet
 */
public record KubeadmTraces(
    List<String> files, List<String> authorities, boolean hasData, Optional<String> takeover) {
  /** Holds the id of that run. A join may reset a host that has this file. */
  public static final String TAKEOVER = RunFolder.ROOT + "/takeover";

  /** Holds the old and the new address of a master that has moved, for a resumed run. */
  public static final String MOVE = RunFolder.ROOT + "/moved";

  private static final String SCRIPT = HostScripts.load(KubeadmTraces.class, "kubeadm-files.sh");

  public static KubeadmTraces read(RemoteHost host) {
    HostAnswers seen =
        new HostAnswers(
            HostCommands.runScript(host, "looking for kubeadm's files", SCRIPT, TAKEOVER).out());
    return new KubeadmTraces(
        seen.all("has").stream().distinct().toList(),
        seen.all("authority"),
        seen.is("data"),
        seen.all("takeover").stream().findFirst());
  }

  /** {@return why only a whole join makes a master of this host, as a clause} */
  public Optional<String> whyHalfMadeBeside(KubeadmTraces master) {
    List<String> lacking =
        master.files.stream()
            .filter(file -> !files.contains(file) && !file.equals("bootstrap-kubelet.conf"))
            .toList();
    if (isForeignTo(master)) {
      return Optional.of("it has another cluster's certificate authority");
    }
    if (!lacking.isEmpty()) {
      return Optional.of(
          hasLeftovers() ? "it lacks " + ShortList.of(lacking, 3) : "kubeadm has not set it up");
    }
    return takeover.map("run %s has not finished its join"::formatted);
  }

  public boolean isForeignTo(KubeadmTraces master) {
    return !authorities.isEmpty()
        && !master.authorities.isEmpty()
        && Collections.disjoint(authorities, master.authorities);
  }

  /**
   * {@return whether kubeadm has begun any work here} People copy the shared keys to a host before
   * its join.
   */
  public boolean hasLeftovers() {
    return hasData || files.stream().anyMatch(file -> !file.equals("pki/sa.key"));
  }

  /** {@return whether the kubelet has got a login to a cluster} */
  public boolean isNode() {
    return files.contains("kubelet.conf");
  }

  public boolean hasControlPlane() {
    return files.contains("pki/apiserver.crt") || files.contains("kube-apiserver.yaml");
  }
}

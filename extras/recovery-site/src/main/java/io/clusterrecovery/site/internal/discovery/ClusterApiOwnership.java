package io.clusterrecovery.site.internal.discovery;

import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;

import io.clusterrecovery.Code;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.Situation;
import io.clusterrecovery.etcd.internal.ranking.Findings;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.site.internal.cluster.Cluster;
import java.util.List;
import java.util.Optional;

/**
 * Cluster API as the owner of kubeadm's masters. Its controller removes each member of etcd that
 * has no Machine ({@code reconcileEtcdMembers} in controlplane/kubeadm of
 * github.com/kubernetes-sigs/cluster-api).
 */
public final class ClusterApiOwnership {
  private static final String SCRIPT =
      HostScripts.load(ClusterApiOwnership.class, "cluster-api.sh");
  private static final String OWNS = "Cluster API owns this control plane";

  private ClusterApiOwnership() {}

  /** {@return whether it has made a master} Changes nothing. */
  public static boolean owns(RemoteHost master, RestoreMethod method) {
    return method.allowsClusterApi()
        && runScript(
                master,
                "looking for Cluster API",
                SCRIPT,
                method.dataDirectory(master).orElse("/var/lib/etcd"))
            .text()
            .equals("yes");
  }

  public static String growthTask(String lost) {
    return OWNS
        + ", so its controller adds the new masters. In the management cluster, delete the Machines of %s. Do not use 'recover add'."
            .formatted(lost);
  }

  public static String joinWarning(List<String> fresh) {
    return OWNS
        + ". Its controller will remove each etcd member that has no Machine, and the SDK makes none for %s. Give no new masters here. Delete the lost masters' Machines in the management cluster instead."
            .formatted(String.join(", ", fresh));
  }

  /** {@return a note for a diagnosis that misses a member, if Cluster API owns the masters} */
  public static Optional<String> findNote(Cluster cluster, Findings found) {
    try {
      return found.members().stream()
          .filter(member ->
              found.situation() != Situation.HEALTHY && member.host() == MemberHealth.Host.ANSWERS)
          .findFirst()
          .filter(member -> owns(cluster.connect(member.name()), cluster.platform().method()))
          .map(any ->
              OWNS
                  + ", and removes members that have no Machine. So add no new host with 'recover'. Once etcd has quorum, delete each lost master's Machine in the management cluster.");
    } catch (RecoveryException e) {
      if (e.code() == Code.INTERRUPTED) {
        throw e;
      }
      return Optional.of(
          "The SDK cannot tell whether Cluster API owns this control plane. " + e.found());
    }
  }
}

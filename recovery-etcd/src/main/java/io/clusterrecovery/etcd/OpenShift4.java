package io.clusterrecovery.etcd;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.platform.openshift4.MemberReset;
import java.net.URI;

/** etcd as OpenShift 4.12 and later run it: a static pod that etcd's operator looks after. */
public final class OpenShift4 {
  private OpenShift4() {}

  /** {@return the way to restore etcd by the scripts that the release puts on each master} */
  public static OpenShift4Scripts scripts() {
    return OpenShift4Scripts.usual();
  }

  /**
   * {@return a step that empties the member of a master that lives, so that etcd's operator adds it
   * again} The step stops etcd there, moves the data aside, removes the member, and starts etcd's
   * pod. It does not wait for the operator. It refuses unless the other voters have quorum. {@code
   * MasterChange} in {@code recovery-site} has the whole procedure.
   *
   * @param cluster endpoints of the members that stay
   * @param name the member's name
   * @param peerUrl its peer URL
   * @param host its host, which the caller closes
   */
  public static RecoveryStep<Membership> memberReset(
      EtcdCluster cluster, String name, URI peerUrl, RemoteHost host) {
    return memberReset(cluster, name, peerUrl, host, HistoryCheck.by(scripts()).build());
  }

  /**
   * {@return the same step}
   *
   * @param others the other hosts, and the cluster to keep if there are two
   */
  public static RecoveryStep<Membership> memberReset(
      EtcdCluster cluster, String name, URI peerUrl, RemoteHost host, HistoryCheck others) {
    return new MemberReset(
        EtcdEndpoints.of(requireNonNull(cluster, "cluster")),
        scripts(),
        MemberName.require(name),
        Urls.requireWithPort(peerUrl),
        requireNonNull(host, "host"),
        others.guard());
  }
}

package io.clusterrecovery.etcd.internal.shared;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.MemberExpander;
import io.clusterrecovery.etcd.Membership;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.growth.MemberRemoval;

/**
 * Removes one failed member from etcd while the others have quorum, for clusters on which somebody
 * else adds the new member, such as OpenShift's operator. Where nobody does, use {@link
 * MemberExpander.Builder#replace} instead.
 *
 * <p>Refuses if the failed member still answers, or if another voter is not healthy. Immutable and
 * thread-safe; safe to run again: a member that is not listed any more counts as removed.
 */
public final class MemberRemover implements RecoveryStep<Membership> {
  private static final String OPERATION = "remove a failed member";

  private final EtcdCluster cluster;
  private final String failed;

  private MemberRemover(EtcdCluster cluster, String failed) {
    this.cluster = cluster;
    this.failed = failed;
  }

  /**
   * {@return a remover of that member}
   *
   * @param cluster endpoints of the members that work
   * @param failed the failed member's name, or its id as etcd prints it
   */
  public static MemberRemover of(EtcdCluster cluster, String failed) {
    return new MemberRemover(requireNonNull(cluster, "cluster"), requireNonNull(failed, "failed"));
  }

  @Override
  public String operation() {
    return OPERATION;
  }

  @Override
  public Prepared<Membership> prepare(RunContext run) {
    return new MemberRemoval(EtcdEndpoints.of(cluster), failed, OPERATION).prepared();
  }

  @Override
  public String toString() {
    return OPERATION + ": " + failed + " of " + cluster;
  }
}

package io.clusterrecovery.etcd.internal.shared;

import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.internal.space.SpaceMember;
import io.clusterrecovery.etcd.internal.space.SpacePlanner;
import java.util.List;
import java.util.function.Function;

/**
 * Ends etcd's alarm NOSPACE: compacts, defragments one member at a time with the leader last,
 * disarms, and proves a write on each member.
 *
 * <p>It refuses if the present keys alone exceed the quota, if a disk has no room for a copy of
 * them, or if a voter is down and the pause of another would take quorum away. It does the same
 * without an alarm. Immutable and thread-safe; safe to run again.
 */
public final class Defragmentation implements RecoveryStep<Boolean> {
  private final RestoreMethod method;
  private final List<SpaceMember> masters;

  private Defragmentation(RestoreMethod method, List<SpaceMember> masters) {
    this.method = method;
    this.masters = masters;
  }

  /**
   * {@return the step for the masters that answer}
   *
   * @param method tells where etcd has its data
   * @param etcd gives the endpoint of a master's own etcd
   */
  public static Defragmentation on(
      RestoreMethod method,
      List<String> masters,
      Function<String, RemoteHost> hosts,
      Function<String, EtcdCluster> etcd) {
    return new Defragmentation(
        method,
        masters.stream()
            .map(name -> new SpaceMember(name, hosts.apply(name), etcd.apply(name)))
            .toList());
  }

  @Override
  public String operation() {
    return "free etcd's space";
  }

  @Override
  public List<RemoteHost> hosts() {
    return masters.stream().map(SpaceMember::host).toList();
  }

  @Override
  public Prepared<Boolean> prepare(RunContext run) {
    return new SpacePlanner(operation(), method, masters).prepare();
  }

  @Override
  public String toString() {
    return operation() + " on " + masters.stream().map(SpaceMember::name).toList();
  }
}

package io.clusterrecovery.etcd;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Master;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.growth.MemberRetirement;
import io.clusterrecovery.etcd.internal.growth.MemberRetirement.Leaving;
import io.clusterrecovery.etcd.internal.history.HistoryGuard;
import io.clusterrecovery.etcd.internal.history.KnownHost;
import io.clusterrecovery.etcd.internal.members.VoterReport;
import io.clusterrecovery.etcd.internal.platform.InventoryMethod;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.internal.shared.settings.SetOnce;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Takes members out of a cluster that has quorum, whether they work or not.
 *
 * <ol>
 *   <li>Compares the data on the given hosts with the cluster, as {@link HistoryCheck} does.
 *   <li>Refuses unless the healthy voters that stay are a majority of the voters that stay.
 *   <li>Removes each member, dead ones first, and disarms its alarms.
 *   <li>Fences its host, if that was given and answers. The data stays there.
 * </ol>
 *
 * <p>{@link MemberExpander} can then let the same host join again. Immutable and thread-safe. A
 * resumed run leaves such a successor alone; a new run would remove it too.
 */
public final class MemberRetirer implements RecoveryStep<Membership> {
  private static final String OPERATION = "remove members";

  private final MemberRetirement retirement;

  private MemberRetirer(MemberRetirement retirement) {
    this.retirement = retirement;
  }

  /**
   * {@return a builder}
   *
   * @param cluster endpoints of members that stay
   * @param method how etcd runs on the hosts
   */
  public static Builder on(EtcdCluster cluster, RestoreMethod method) {
    return new Builder(requireNonNull(cluster, "cluster"), requireNonNull(method, "method"));
  }

  /**
   * Removes the members now, without a journal.
   *
   * @return the members that are left
   * @throws RecoveryException if the plan refuses, or if etcd does not remove a member
   */
  public Membership retire() {
    return RunContext.standalone().carryOut(this);
  }

  List<VoterReport> forecast(List<VoterReport> now) {
    return retirement.forecast(now);
  }

  @Override
  public String operation() {
    return OPERATION;
  }

  @Override
  public List<RemoteHost> hosts() {
    return Stream.concat(
            retirement.leaving().stream().flatMap(each -> each.host().stream()),
            retirement.guard().stream()
                .flatMap(guard -> guard.known().stream())
                .map(KnownHost::host))
        .toList();
  }

  @Override
  public Prepared<Membership> prepare(RunContext run) {
    return retirement.prepared(run);
  }

  @Override
  public String toString() {
    return OPERATION
        + ": "
        + retirement.leaving().stream().map(Leaving::name).toList()
        + " of "
        + retirement.cluster();
  }

  /** Collects the members. A member is found by its name or by its peer URL. Not thread-safe. */
  public static final class Builder {
    private final EtcdCluster cluster;
    private final RestoreMethod method;
    private final List<Leaving> leaving = new ArrayList<>();
    private final List<KnownHost> staying = new ArrayList<>();
    private final List<MasterIdentity> masters = new ArrayList<>();
    private @Nullable String keep;

    private Builder(EtcdCluster cluster, RestoreMethod method) {
      this.cluster = cluster;
      this.method = method;
    }

    /** Removes a member, and leaves its host untouched. */
    public Builder remove(String name, URI peerUrl) {
      return add(name, peerUrl, Optional.empty(), true);
    }

    /** Removes a member, and fences its host if that answers. The caller closes the host. */
    public Builder remove(String name, URI peerUrl, RemoteHost host) {
      return add(name, peerUrl, Optional.of(host), true);
    }

    /** Fences a host, unless the cluster lists its member. The caller closes the host. */
    public Builder fenceIfUnlisted(String name, URI peerUrl, RemoteHost host) {
      return add(name, peerUrl, Optional.of(host), false);
    }

    private Builder add(String name, URI peerUrl, Optional<RemoteHost> host, boolean removing) {
      leaving.add(
          new Leaving(MemberName.require(name), Urls.requireWithPort(peerUrl), host, removing));
      return this;
    }

    /**
     * Gives the host of a member that stays. The SDK reads its data and its records of restores,
     * and locks the host, so that no other run removes a member meanwhile.
     */
    public Builder hostOf(String member, RemoteHost host) {
      staying.add(
          KnownHost.of(
              MemberName.require(member), KnownHost.Part.STAYS, requireNonNull(host, "host")));
      return this;
    }

    /** Says where a member of the cluster is or was; see {@link HistoryCheck.Builder#memberAt}. */
    public Builder memberAt(String member, Master master) {
      masters.add(HistoryGuard.placeOf(member, master));
      return this;
    }

    /**
     * Keeps this member's cluster, and gives up any other cluster whose data is on the given hosts.
     * Name the member at the first endpoint, or one of {@link #hostOf}. Shown in plan and report,
     * if it decides. If that member is alone, and a restore by hand has left it a wrong peer URL,
     * the step corrects that.
     */
    public Builder keepClusterOf(String member) {
      this.keep = SetOnce.value("keepClusterOf", this.keep, MemberName.require(member));
      return this;
    }

    /** {@return the operation} Does no I/O. */
    public MemberRetirer build() {
      return new MemberRetirer(
          new MemberRetirement(
              EtcdEndpoints.of(cluster),
              method,
              List.copyOf(leaving),
              SupervisedEtcd.inventoryMethodOf(method)
                  .map(InventoryMethod::movedMembers)
                  .orElse(Map.of()),
              Optional.of(
                  new HistoryGuard(
                      SupervisedEtcd.historiesOf(method),
                      List.copyOf(staying),
                      Optional.ofNullable(keep),
                      List.copyOf(masters))),
              OPERATION));
    }

    @Override
    public String toString() {
      return "MemberRetirer of " + cluster + ", not built yet";
    }
  }
}

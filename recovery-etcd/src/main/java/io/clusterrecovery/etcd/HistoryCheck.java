package io.clusterrecovery.etcd;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.EventListener;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.growth.ClusterDiscard;
import io.clusterrecovery.etcd.internal.history.HistoryGuard;
import io.clusterrecovery.etcd.internal.history.HistoryRules;
import io.clusterrecovery.etcd.internal.history.InUseRules;
import io.clusterrecovery.etcd.internal.history.KnownHost;
import io.clusterrecovery.etcd.internal.history.MemberHistory;
import io.clusterrecovery.etcd.internal.memberdata.SurvivorData;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.internal.shared.plan.ForwardingStep;
import io.clusterrecovery.internal.shared.plan.Permissions;
import io.clusterrecovery.internal.shared.settings.SetOnce;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares the data on all hosts of a change, and changes nothing. Its plan refuses if a host is
 * another member than the caller says, or if the hosts have the data of two clusters and nothing
 * shows which one to keep.
 *
 * <p>Each operation makes this check on the hosts that it was given. Use this class where several
 * operations form one change, as {@code MasterChange} in {@code recovery-site} does. Immutable and
 * thread-safe.
 *
 * <p>The check asks each running etcd, and reads the files of the others. Each of these signs shows
 * two clusters:
 *
 * <ul>
 *   <li>The cluster ids differ, or the UIDs of the namespace {@code kube-system}.
 *   <li>A cluster does not list a member that has quorum itself, or has a higher revision.
 *   <li>A cluster has dropped a majority of voters that do not know of their removal. If only one
 *       of them answers, the caller must confirm before that one is emptied.
 *   <li>The database of a cluster's only voter has never known the other member.
 *   <li>A stopped member has a higher revision than a cluster with quorum.
 *   <li>Two machines have data with the same member id, and each serves or is its cluster's only
 *       voter. That happens if one snapshot is restored on each host without the cluster's flags.
 *       One host with two names does not count, nor does a load balancer.
 * </ul>
 */
public final class HistoryCheck implements RecoveryStep<List<String>> {
  private final HistoryGuard guard;
  private final List<String> silent;

  private HistoryCheck(HistoryGuard guard, List<String> silent) {
    this.silent = silent;
    this.guard = guard;
  }

  /**
   * {@return a builder}
   *
   * @param method how etcd runs on the hosts
   */
  public static Builder by(RestoreMethod method) {
    return new Builder(requireNonNull(method, "method"));
  }

  /**
   * {@return the staying members through which the change may work, those with quorum first}
   *
   * @throws RefusedException if the plan refuses
   */
  public List<String> check() {
    return RunContext.builder().listener(EventListener.NONE).build().carryOut(this);
  }

  /**
   * {@return the same as {@link #check}, for a caller who builds a run with this step in it} That
   * run may be a resume which has removed the leaving members already, and only the step can tell.
   *
   * @throws RefusedException if the step would refuse in any run
   */
  public List<String> checkBeforeRun() {
    Set<String> leaving = Set.copyOf(names(host -> host.part() == KnownHost.Part.LEAVES));
    return RunContext.builder()
        .listener(EventListener.NONE)
        .build()
        .carryOut(new ForwardingStep<>(this, _ -> prepare(leaving)));
  }

  /**
   * {@return the members of the cluster that has provably taken the place of all others on the
   * hosts} Each other one was superseded by a restore, or founded empty. The list is empty if there
   * is only one cluster, or no such proof.
   */
  public List<String> findPrevailing() {
    return guard.observe(List.of()).prevailing();
  }

  /**
   * {@return the newest member list on the hosts} It is empty if none was read, or if the hosts
   * have the data of several clusters.
   *
   * @param retired takes each given member that was removed and fenced while the cluster served
   */
  public List<EtcdMember> findMembers(Consumer<String> retired) {
    return Lineage.findMembers(List.copyOf(findLineages().values()), retired);
  }

  /** {@return the origin of the data on each host that shows any, by the given member names} */
  public Map<String, Lineage> findLineages() {
    Map<String, Lineage> found = new LinkedHashMap<>();
    Concurrently.map(
            guard.observe(List.of()).histories(),
            data -> Map.entry(data.name(), new Lineage(data, readRemoved(data))))
        .forEach(one -> found.put(one.getKey(), one.getValue()));
    return found;
  }

  /** An etcd that serves does not tell its removed members, so its database is read. */
  private Optional<Set<String>> readRemoved(MemberHistory data) {
    if (data.removed().isPresent()) {
      return data.removed();
    }
    RemoteHost host = guard.known().get(names(any -> true).indexOf(data.name())).host();
    return SurvivorData.of(host, guard.observer().members().method())
            instanceof SurvivorData.Read read
        ? Optional.of(read.data().stored().removed())
        : Optional.empty();
  }

  /**
   * Checks a change that gives no data up, and only restarts these members.
   *
   * @throws RefusedException if their start could bring a second cluster to life, or their data was
   *     not read
   */
  public void checkRestartOf(List<String> members) {
    if (guard.hasAnythingToCompare(List.of())) {
      Optional<Refusal> refusal = guard.observe(List.of()).againstRestartOf(members);
      if (refusal.isPresent()) {
        throw new RefusedException(List.of(refusal.get()));
      }
    }
  }

  /**
   * {@return the step that stops the control plane on these members' hosts, and moves their data
   * aside} It needs no quorum. It refuses unless that data is of another cluster than the one of
   * {@link Builder#keepClusterOf}; without that setting, unless it is of an empty cluster. A
   * cluster that only differs from the snapshot has to be stopped first.
   *
   * @param snapshot one of the real cluster, by which a cluster in its place is recognized
   * @throws IllegalArgumentException if a member's host was not given
   */
  public RecoveryStep<List<String>> discarding(List<String> members, Optional<Path> snapshot) {
    if (members.isEmpty() || !names(host -> true).containsAll(members)) {
      throw new IllegalArgumentException(
          "name some of the members %s, not %s".formatted(names(host -> true), members));
    }
    return new ClusterDiscard(
        guard,
        SupervisedEtcd.inventoryMethodOf(guard.observer().members().method()),
        List.copyOf(members),
        requireNonNull(snapshot, "snapshot"));
  }

  @Override
  public String operation() {
    return "compare the members' data";
  }

  @Override
  public Prepared<List<String>> prepare(RunContext run) {
    return prepare(Permissions.of(run).givenUpClusters());
  }

  private Prepared<List<String>> prepare(Set<String> givenUp) {
    Plan.Builder plan = Plan.of(operation(), String.join(", ", names(host -> true)));
    List<String> staying = names(host -> host.part() == KnownHost.Part.STAYS);
    if (silent.isEmpty() && !guard.hasAnythingToCompare(List.of())) {
      return new Prepared<>(plan.build(), acting -> staying);
    }
    HistoryRules rules = guard.observe(List.of());
    List<Refusal> inUse = new InUseRules(rules.hosts(), guard.masters()).besideOnly();
    if (!inUse.isEmpty()) {
      inUse.forEach(plan::refuse);
      return new Prepared<>(plan.build(), acting -> List.of());
    }
    if (rules.candidates().isEmpty()) {
      // Nothing can be compared, so a failed look must not pass for a host without data.
      rules.hosts().forEach(host -> host.failure().ifPresent(plan::refuse));
    }

    List<MemberHistory> usable =
        rules.candidates().stream()
            .filter(one -> rules.decide(one, givenUp).refusals().isEmpty())
            .toList();
    Stream.concat(usable.stream(), rules.candidates().stream())
        .findFirst()
        .map(one -> rules.decide(one, givenUp))
        .ifPresent(plan::addAll);
    usable.stream()
        .findFirst()
        .flatMap(through -> rules.besideSilent(silent, through))
        .ifPresent(plan::refuse);
    return new Prepared<>(
        plan.build(), acting -> usable.stream().map(MemberHistory::name).toList());
  }

  private List<String> names(Predicate<KnownHost> which) {
    return guard.known().stream().filter(which).flatMap(host -> host.member().stream()).toList();
  }

  HistoryGuard guard() {
    return guard;
  }

  @Override
  public String toString() {
    return "HistoryCheck" + names(host -> true);
  }

  /** Collects the hosts by the names of their members; the caller closes them. Not thread-safe. */
  public static final class Builder {
    private final RestoreMethod method;
    private final List<KnownHost> hosts = new ArrayList<>();
    private final List<String> silent = new ArrayList<>();
    private final List<MasterIdentity> masters = new ArrayList<>();
    private @Nullable String keep;

    private Builder(RestoreMethod method) {
      this.method = method;
    }

    /**
     * Adds a member that stays as it is.
     *
     * @param etcd gives the way to that member's own etcd; called only if the host answers
     */
    public Builder staying(String member, RemoteHost host, Supplier<EtcdCluster> etcd) {
      return add(member, KnownHost.Part.STAYS, host, Optional.of(etcd));
    }

    /** Adds a member that a person has named for removal or replacement. */
    public Builder leaving(String member, RemoteHost host) {
      return add(member, KnownHost.Part.LEAVES, host, Optional.empty());
    }

    /** Adds a host that joins again as the same member, with empty data. */
    public Builder rejoining(String member, RemoteHost host) {
      return add(member, KnownHost.Part.IS_EMPTIED, host, Optional.empty());
    }

    /** Adds a host that joins as a new member. */
    public Builder joining(String member, RemoteHost host) {
      return add(member, KnownHost.Part.IS_NEW, host, Optional.empty());
    }

    /** Adds a member whose host does not answer. */
    public Builder silent(String member) {
      silent.add(MemberName.require(member));
      return this;
    }

    /**
     * Says where a member of the cluster is or was. This tells a former master from another
     * cluster's, if its peers are silent or empty.
     */
    public Builder memberAt(String member, Master master) {
      masters.add(HistoryGuard.placeOf(member, master));
      return this;
    }

    private Builder add(
        String member, KnownHost.Part part, RemoteHost host, Optional<Supplier<EtcdCluster>> etcd) {
      hosts.add(
          new KnownHost(
              Optional.of(MemberName.require(member)), part, requireNonNull(host, "host"), etcd));
      return this;
    }

    /**
     * Keeps this member's cluster, and gives up any other cluster whose data is on the hosts. Shown
     * in plan and report, if it decides.
     */
    public Builder keepClusterOf(String member) {
      keep = SetOnce.value("keepClusterOf", keep, MemberName.require(member));
      return this;
    }

    /** {@return the check} Does no I/O. */
    public HistoryCheck build() {
      return new HistoryCheck(
          new HistoryGuard(
              SupervisedEtcd.historiesOf(method),
              List.copyOf(hosts),
              Optional.ofNullable(keep),
              List.copyOf(masters)),
          List.copyOf(silent));
    }

    @Override
    public String toString() {
      return "HistoryCheck for " + method + ", not built yet";
    }
  }
}
